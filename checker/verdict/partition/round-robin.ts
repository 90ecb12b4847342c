import type { Partition } from './partition.ts';

/**
 * The target duration of a time slice. A slice is long enough that reading the clock costs little,
 * and short enough that a time limit is barely exceeded.
 */
const SLICE_MS = { min: 1, max: 4 };
/** The initial and the maximum number of search steps per slice. */
const FIRST_SLICE_STEPS = 50;
const MAX_SLICE_STEPS = 1_000_000;
/** So many objects that are decided at once share a slice. Each takes less time than ending one. */
const EASY_PER_SLICE = 256;

/** The conditions that stop `RoundRobin` before all objects are decided. */
export interface StopConditions {
  readonly nowMs: () => number;
  /** The deadline, on the clock of `nowMs`. */
  readonly endMs: number;
  /** Whether to stop after the round in which a violation was found. */
  readonly atViolation: boolean;
}

/**
 * Gives each object a short time slice in turn, so that a hard object does not delay an easy one. A
 * round gives one slice to every undecided object. Rounds repeat until all objects are decided or
 * time runs out.
 *
 * The number of search steps per slice adapts to the measured time, because a step can take a
 * thousand times longer in one model than in another.
 */
export class RoundRobin {
  /** True once an object is known to have a violation. */
  hasRefuted = false;
  readonly #partitions: Iterable<Partition>;
  readonly #end: StopConditions;
  /** The objects that get a time slice in this round. Null in the first round, when all do. */
  #round: readonly Partition[] | null = null;
  /** The number of objects that have had their time slice in this round. */
  #served = 0;
  /** The objects for the next round: they had their slice and are still undecided. */
  #next: Partition[] = [];

  /** @param partitions is iterated once: each is taken when the one before it has had its slice */
  constructor(partitions: Iterable<Partition>, end: StopConditions) {
    this.#partitions = partitions;
    this.#end = end;
  }

  /**
   * The objects that are still undecided after their first time slice. The list is empty during the
   * first round, and when the check is about to stop at a violation.
   */
  get hard(): readonly Partition[] {
    if (this.#round === null || this.#isStopping) return [];
    return [...this.#next, ...this.#round.slice(this.#served)];
  }

  /** Runs the rounds. Yields after every slice, so that the caller can do other work or stop. */
  *run(): Generator<void> {
    try {
      yield* this.#runSlices();
    } finally {
      for (const partition of [...this.#next, ...(this.#round ?? [])]) partition.abandon();
    }
  }

  get #isStopping(): boolean {
    return this.#end.atViolation && this.hasRefuted;
  }

  *#runSlices(): Generator<void> {
    const { nowMs, endMs } = this.#end;
    let steps = FIRST_SLICE_STEPS;
    let now = nowMs();
    let easy = 0;
    while (this.#round?.length !== 0 && !this.#isStopping) {
      for (const partition of this.#round ?? this.#partitions) {
        if (now >= endMs) return;
        if (this.#round === null && partition.decideAtOnce() && ++easy % EASY_PER_SLICE !== 0)
          continue;
        if (partition.advance(steps)) this.#next.push(partition);
        else if (partition.isRefuted) this.hasRefuted = true;
        this.#served += 1;
        yield;
        const before = now;
        now = nowMs();
        if (now - before > SLICE_MS.max) steps = Math.max(1, Math.floor(steps / 4));
        else if (now - before < SLICE_MS.min) steps = Math.min(MAX_SLICE_STEPS, steps * 2);
      }
      this.#round = this.#next;
      this.#next = [];
      this.#served = 0;
    }
  }
}
