import type { Partition } from './partition.ts';

/**
 * The target duration of a time slice. It is much longer than reading the clock takes, and much
 * shorter than any time limit.
 */
const SLICE_MS = { min: 1, max: 4 };
/** The initial and the maximum number of search steps per slice. */
const FIRST_SLICE_STEPS = 50;
const MAX_SLICE_STEPS = 1_000_000;

/** The conditions on which the rounds stop. */
export interface StopConditions {
  readonly nowMs: () => number;
  /** The deadline, on the clock of `nowMs`. */
  readonly endMs: number;
  /** Whether to stop after the round in which a violation was found. */
  readonly atViolation: boolean;
}

/**
 * Gives every partition a slice of work in turn, until all are decided or time runs out. So a hard
 * object does not delay an easy one. The steps per slice adapt to the measured time, because a step
 * of one model may take a thousand times as long as a step of another.
 *
 * A slice touches only its own partition, so the overhead is linear in the number of partitions.
 */
export class RoundRobin {
  /** True once a partition is known to have a violation. */
  hasRefuted = false;
  readonly #partitions: readonly Partition[];
  readonly #end: StopConditions;
  /** The partitions of this round, and how many of them had their slice. */
  #round: readonly Partition[];
  #served = 0;
  /** The partitions for the next round: they had their slice and are still undecided. */
  #next: Partition[] = [];

  constructor(partitions: readonly Partition[], end: StopConditions) {
    this.#partitions = partitions;
    this.#round = partitions;
    this.#end = end;
  }

  /**
   * The partitions that are still undecided. Empty during the first round, and when the rounds are
   * about to stop at a violation.
   */
  get hard(): readonly Partition[] {
    const isFirstRound = this.#round === this.#partitions;
    if (isFirstRound || this.#isStopping) return [];
    return [...this.#next, ...this.#round.slice(this.#served)];
  }

  /** Runs the rounds. Yields after every slice, so that the caller can do other work or stop. */
  *run(): Generator<void> {
    try {
      yield* this.#runSlices();
    } finally {
      for (const partition of this.#partitions) partition.abandon();
    }
  }

  get #isStopping(): boolean {
    return this.#end.atViolation && this.hasRefuted;
  }

  *#runSlices(): Generator<void> {
    const { nowMs, endMs } = this.#end;
    let steps = FIRST_SLICE_STEPS;
    let now = nowMs();
    while (this.#round.length > 0 && !this.#isStopping) {
      for (const partition of this.#round) {
        if (now >= endMs) return;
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
