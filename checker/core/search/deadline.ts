/**
 * The time limit of one check. Some of its work happens on demand, after it has returned: wording
 * an explanation, or finding the states for a page. That work shares the time that the check left
 * over.
 */
export class Deadline {
  readonly #nowMs: () => number;
  #endMs: number;
  #pausedAtMs: number | null = null;

  /** @param endMs on the clock of `nowMs` */
  constructor(endMs: number, nowMs: () => number) {
    this.#endMs = endMs;
    this.#nowMs = nowMs;
  }

  readonly hasTime = (): boolean => this.#readClock() < this.#endMs;

  /** Stops the clock, so that an explanation does not depend on when the caller asks for it. */
  pause(): void {
    this.#pausedAtMs = this.#readClock();
  }

  /** Lets the clock run during `work`. */
  spend<Result>(work: (hasTime: () => boolean) => Result): Result {
    if (this.#pausedAtMs === null) return work(this.hasTime);
    this.#endMs += this.#nowMs() - this.#pausedAtMs;
    this.#pausedAtMs = null;
    try {
      return work(this.hasTime);
    } finally {
      this.pause();
    }
  }

  /** Leaves at most this much time, because other checks have used the same limit meanwhile. */
  shortenTo(leftMs: number): void {
    this.#endMs = Math.min(this.#endMs, this.#readClock() + leftMs);
  }

  #readClock(): number {
    return this.#pausedAtMs ?? this.#nowMs();
  }
}

/** Results must stay plain data, for threads and JSON, so their deadlines are kept beside them. */
const deadlines = new WeakMap<object, Deadline>();

/** @param result the `results` of a check, one of its counterexamples, or its summary */
export function rememberDeadline(result: object, deadline: Deadline): void {
  deadlines.set(result, deadline);
}

/** A copy of a result has no time limit. Only budgets of steps bound the work on it. */
export function recallDeadline(result: object): Deadline {
  return deadlines.get(result) ?? new Deadline(Number.POSITIVE_INFINITY, () => 0);
}
