import { HarnessError } from '../../../base/errors.ts';

const PERIOD_MS = 1000;
/**
 * Failed checks in a row before Toxiproxy counts as dead. On a busy machine, a single check may
 * fail.
 */
const MAX_MISSES = 3;

/**
 * Checks regularly that Toxiproxy still answers. Without it every link is cut, and the run would
 * record a partition that no fault explains.
 */
export class ToxiproxyWatch {
  /** Resolves with an error if Toxiproxy stops answering. */
  readonly failure: Promise<HarnessError>;
  readonly #ask: () => Promise<unknown>;
  readonly #why: () => Promise<string>;
  #report: (error: HarnessError) => void = () => {};
  #timer: NodeJS.Timeout | null = null;
  #misses = 0;
  #isStopped = false;
  #error: HarnessError | null = null;

  /**
   * @param ask rejects if Toxiproxy does not answer
   * @param why returns the state of its container
   */
  constructor(ask: () => Promise<unknown>, why: () => Promise<string>) {
    this.#ask = ask;
    this.#why = why;
    this.failure = new Promise((resolve) => {
      this.#report = resolve;
    });
  }

  start(): void {
    this.#timer = setTimeout(() => void this.#check(), PERIOD_MS);
    // The timer must not keep the process alive.
    this.#timer.unref();
  }

  stop(): void {
    this.#isStopped = true;
    if (this.#timer !== null) clearTimeout(this.#timer);
  }

  /** @throws HarnessError if Toxiproxy has stopped answering */
  assertRunning(): void {
    if (this.#error !== null) throw this.#error;
  }

  async #check(): Promise<void> {
    try {
      await this.#ask();
      this.#misses = 0;
    } catch {
      this.#misses += 1;
    }
    if (this.#isStopped) return;
    if (this.#misses < MAX_MISSES) return this.start();
    const why = await this.#why();
    this.#error = new HarnessError(
      `Toxiproxy stopped during the run, or is stuck (${why}). Start the run again.`,
    );
    this.#report(this.#error);
  }
}
