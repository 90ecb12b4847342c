import type { StopSignal } from '../../nemesis/wait.ts';
import { startWorkers, type Workers } from './simulator-pool.ts';

/** One integer in shared memory. It becomes non-zero when the threads' runs should end. */
export type StopFlag = Int32Array;

export function toStopSignal(flag: StopFlag): StopSignal {
  return {
    get stopped() {
      return Atomics.load(flag, 0) !== 0;
    },
  };
}

/** The seeds of a series, and how to run one. */
interface SeriesRequest<Result> {
  readonly firstSeed: number;
  readonly count: number;
  readonly jobs: number;
  /** `workers` is null if runs take turns, and so need no other thread. */
  readonly run: (seed: number, stop: StopFlag, workers: Workers | null) => Promise<Result>;
  /** Called with the number of runs that have ended, whenever the series waits for another one. */
  readonly onProgress: (ended: number) => void;
  /** Removes what a run has left behind, if the loop ended before it reached that seed. */
  readonly discard?: (result: Result) => void;
}

/**
 * Runs consecutive seeds in parallel. A loop over the series gets their results and errors in seed
 * order, whatever the number of jobs. No run starts while the loop's body is executing. However the
 * loop ends, all runs and threads have ended by then.
 */
export class Series<Result> {
  readonly #request: SeriesRequest<Result>;
  readonly #flag: StopFlag = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  /** The runs that have started but were not yet yielded to the loop, in seed order. */
  readonly #queue: Promise<Result>[] = [];
  readonly #running = new Set<Promise<Result>>();
  #started = 0;

  constructor(request: SeriesRequest<Result>) {
    this.#request = request;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Result> {
    const { count, jobs, onProgress, discard } = this.#request;
    const threads = Math.min(jobs, count);
    const workers = threads > 1 ? startWorkers(threads) : null;
    try {
      for (;;) {
        const [next] = this.#queue;
        if (next !== undefined && !this.#running.has(next)) {
          this.#queue.shift();
          yield await next;
          continue;
        }
        this.#startRuns(workers);
        if (this.#running.size === 0) return;
        onProgress(this.#started - this.#running.size);
        await Promise.race(this.#running).catch(() => {});
      }
    } finally {
      this.stop();
      const unwanted = await Promise.allSettled(this.#queue);
      await workers?.destroy();
      for (const run of unwanted) if (run.status === 'fulfilled') discard?.(run.value);
    }
  }

  /** Ends the runs in progress early, and starts no more. The loop still gets their results. */
  stop(): void {
    Atomics.store(this.#flag, 0, 1);
  }

  /** Waits for the runs in progress, so that the loop's body has the machine to itself. */
  async waitUntilIdle(): Promise<void> {
    await Promise.allSettled(this.#running);
  }

  #startRuns(workers: Workers | null): void {
    const { firstSeed, count, jobs, run } = this.#request;
    if (toStopSignal(this.#flag).stopped) return;
    while (this.#running.size < jobs && this.#started < count) {
      const result = run(firstSeed + this.#started++, this.#flag, workers);
      const end = () => this.#running.delete(result);
      result.then(end, end);
      this.#running.add(result);
      this.#queue.push(result);
    }
  }
}
