import { NodeThread, type ThreadCode } from './node-thread.ts';

/** How long a thread waits for its next program, in real time. */
const MAX_IDLE_MS = 5_000;

/**
 * The threads that run one program. Starting a thread and warming up its compiler takes as long as
 * a short run, so machines and runs share them.
 */
export class ThreadPool {
  readonly code: ThreadCode;
  readonly #idle: NodeThread[] = [];
  #cleanup: NodeJS.Timeout | undefined;

  constructor(code: ThreadCode) {
    this.code = code;
  }

  /** A thread that is ready to start the program. */
  take(): NodeThread {
    for (let thread = this.#idle.pop(); thread !== undefined; thread = this.#idle.pop()) {
      if (thread.becomesIdle()) return thread;
      void thread.end();
    }
    return new NodeThread(this.code);
  }

  /** @param thread its program has ended, or was instructed to stop */
  giveBack(thread: NodeThread): void {
    this.#idle.push(thread);
    clearTimeout(this.#cleanup);
    this.#cleanup = setTimeout(() => {
      for (const idle of this.#idle.splice(0)) void idle.end();
    }, MAX_IDLE_MS).unref();
  }

  /** Ends the idle threads, after their programs have cleaned up. */
  async close(): Promise<void> {
    clearTimeout(this.#cleanup);
    const threads = this.#idle.splice(0);
    for (const thread of threads) thread.becomesIdle();
    await Promise.all(threads.map((thread) => thread.end()));
  }
}
