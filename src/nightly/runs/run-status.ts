import { describeWait } from '../../base/waits.ts';
import type { RunProgress } from '../../run/orders.ts';
import type { RunRequest } from '../../run/run.ts';

/** A wait goes on also while its run reports nothing, as during the start. */
const INTERVAL_MS = 1000;

/** What a run is doing now. Plain data, so that a thread can send it. */
export interface RunStatus {
  /** Missing until its clients begin. */
  readonly progress?: RunProgress;
  /** What its start is busy with, or what it waits for. */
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
