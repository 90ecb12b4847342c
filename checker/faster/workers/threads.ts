import { Tinypool } from 'tinypool';
import type { TaskResult, WorkerTask } from './task.ts';

/** How long to wait for a thread's results after time runs out or the threads are told to stop. */
const GRACE_MS = 1_000;

/** What the threads of one check share. */
export interface Threads {
  /** The module whose default export the threads run. */
  readonly worker: URL;
  readonly timeLimitMs: number;
  /** A flag that all threads share: one 32-bit integer, non-zero once they should stop. */
  readonly stop: SharedArrayBuffer;
  readonly signal?: AbortSignal;
}

/**
 * Runs every task in its own thread. All threads have ended when this returns, also after a
 * violation, a timeout, an error or an abort.
 *
 * @returns the results; null for a task that did not stop in time
 * @throws the error of a task, or the signal's reason
 */
export async function runInThreads(
  tasks: readonly WorkerTask[],
  { worker, timeLimitMs, stop, signal }: Threads,
): Promise<(TaskResult | null)[]> {
  const pool = new Tinypool({
    filename: worker.href,
    runtime: 'worker_threads',
    minThreads: tasks.length,
    maxThreads: tasks.length,
    idleTimeout: 0,
  });
  const results: (TaskResult | null)[] = tasks.map(() => null);
  const deadline = new Deadline(timeLimitMs + GRACE_MS);
  const onAbort = () => deadline.fail(signal?.reason);
  signal?.addEventListener('abort', onAbort, { once: true });
  if (signal?.aborted === true) onAbort();
  const running = tasks.map(async (task, number) => {
    results[number] = (await pool.run(task)) as TaskResult;
    if (Atomics.load(new Int32Array(stop), 0) !== 0) deadline.moveTo(GRACE_MS);
  });
  try {
    await Promise.race([Promise.all(running), deadline.reached]);
    return results;
  } finally {
    deadline.clear();
    signal?.removeEventListener('abort', onAbort);
    // `destroy` rejects the unfinished tasks, which would otherwise be unhandled rejections.
    for (const task of running) task.catch(() => undefined);
    await pool.destroy();
  }
}

/** A timer that limits how long the calling thread waits for the workers. */
class Deadline {
  readonly reached: Promise<void>;
  #resolve: () => void = () => undefined;
  #reject: (reason: unknown) => void = () => undefined;
  #timer: NodeJS.Timeout;

  constructor(afterMs: number) {
    this.reached = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    this.#timer = setTimeout(this.#resolve, afterMs);
  }

  moveTo(afterMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(this.#resolve, afterMs);
  }

  fail(reason: unknown): void {
    this.#reject(reason);
  }

  clear(): void {
    clearTimeout(this.#timer);
  }
}
