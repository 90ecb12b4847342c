import { describeWait } from '../../base/waits.ts';
import type { RunProgress } from '../../run/orders.ts';
import type { RunRequest } from '../../run/run.ts';

/**
 * The status is refreshed at this interval, because a wait continues even while the run reports
 * nothing, such as during its start.
 */
const INTERVAL_MS = 1000;

/** What a run is doing now. Plain data, so that a thread can send it. */
export interface RunStatus {
  /** Missing until its clients begin. */
  readonly progress?: RunProgress;
  /** What the run is doing while it starts, or what it is waiting for. */
  readonly delay?: string | undefined;
}

/** Gives a run the callbacks that keep its status up to date, until it ends. */
export async function reportStatus<T>(
  onStatus: (status: RunStatus) => void,
  run: (callbacks: Pick<RunRequest, 'onProgress' | 'onDelay'>) => Promise<T>,
): Promise<T> {
  let last: RunStatus = {};
  const report = (status = last) => {
    last = status;
    onStatus({ ...status, delay: describeWait() ?? status.delay });
  };
  report();
  const timer = setInterval(report, INTERVAL_MS).unref();
  try {
    return await run({
      onProgress: (progress) => report({ progress }),
      onDelay: (delay) => report({ delay }),
    });
  } finally {
    clearInterval(timer);
  }
}
