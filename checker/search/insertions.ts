import type { Configuration } from './configuration.ts';
import type { CrashedClasses } from './crashed-classes.ts';
import { NONE, type Timeline } from './timeline.ts';

/** The enumeration pauses after this many steps, so that the search can check its budget. */
const STEPS_PER_PAUSE = 500;

/**
 * Enumerates the crashed operations worth trying in a configuration.
 *
 * A crashed operation never returns, so it can be postponed until an answered operation needs it.
 * For example, a read of 3 needs a crashed write(3) if the register holds 1. An operation also
 * needs a crashed one if the resulting state depends on their order, as with two appends.
 *
 * Each result is an "insertion": a chain of crashed operations, followed by an answered operation
 * that needs all of them. If that operation is read-only, it is omitted, because the search
 * linearizes it automatically.
 */
export class Insertions {
  /** True if chains of several crashed operations may exist but were skipped. */
  isCut = false;
  readonly #current: Configuration;
  readonly #timeline: Timeline;
  readonly #classes: CrashedClasses;
  /** The positions of the read-only operations that can be linearized next. */
  readonly #pure: number[] = [];
  /** The positions of the state-changing operations that can be linearized next. */
  readonly #other: number[] = [];
  /** The chain being built: the positions of crashed operations to linearize in a row. */
  readonly #chain: number[] = [];
  /** For each operation in the chain, its class (its group of identical crashed operations). */
  readonly #taken: number[] = [];
  /** The state before the chain, followed by the state after each of its operations. */
  readonly #along: number[];
  /** The length of the longest chain of crashed operations built so far. */
  #longest = 1;
  #steps = 0;
  #all: Generator<readonly number[] | null, undefined> | null = null;

  constructor(current: Configuration, timeline: Timeline, classes: CrashedClasses, state: number) {
    this.#current = current;
    this.#timeline = timeline;
    this.#classes = classes;
    this.#along = [state];
    const { slots, pureSlots } = timeline;
    for (let slot = current.nextOpen(0); slot < slots; slot = current.nextOpen(slot + 1)) {
      (slot < pureSlots ? this.#pure : this.#other).push(current.openIn(slot));
    }
  }

  /**
   * Returns the next operations to try: a chain of crashed operations, then the answered operation
   * that needs them. A read-only operation is left out. The search must be in the configuration
   * that was passed to the constructor.
   *
   * @param several true to allow several crashed operations in a row; must not change between calls
   * @returns indexes into `Timeline.operations`; undefined if nothing is left to try; null if the
   *   search should check its budget and call again
   */
  next(several: boolean): readonly number[] | null | undefined {
    this.#all ??= this.#insertions(several);
    const { done, value } = this.#all.next();
    return done === true ? undefined : value;
  }

  *#insertions(several: boolean): Generator<readonly number[] | null, undefined> {
    yield* this.#single();
    if (!this.#current.hasCrashed(1) && this.#current.crashedCandidate(0, 1) === NONE) return;
    if (!this.#classes.mayCombine(this.#last)) return;
    this.isCut = !several;
    for (let length = 2; several && this.#longest === length - 1; length++) {
      yield* this.#extend(length);
    }
  }

  /** Yields each single crashed operation that a pending operation needs. */
  *#single(): Generator<readonly number[], void> {
    for (const reader of this.#pure) {
      for (const number of this.#classes.neededBy(this.#getKind(reader), this.#last)) {
        const position = this.#current.crashedCandidate(number);
        if (position !== NONE) yield [position];
      }
    }
    for (const other of this.#other) {
      for (const number of this.#classes.neededBy(this.#getKind(other), this.#last)) {
        const position = this.#current.crashedCandidate(number);
        if (position !== NONE) yield [position, other];
      }
    }
  }

  /**
   * Extends the chain of crashed operations in every useful way, and yields the results.
   *
   * @param missing how many crashed operations to add
   */
  *#extend(missing: number): Generator<readonly number[] | null, void> {
    const before = this.#along.at(-2);
    const among = before === undefined ? null : this.#classes.dependentOn(before, this.#last);
    const end = among?.length ?? this.#classes.count;
    for (let index = 0; index < end; index++) {
      this.#steps += 1;
      if (this.#steps % STEPS_PER_PAUSE === 0) yield null;
      const number = among === null ? index : (among[index] as number);
      const taken = this.#taken.filter((one) => one === number).length;
      const position = this.#current.crashedCandidate(number, taken);
      if (position === NONE) continue;
      const next = this.#after(this.#last, position);
      // A chain that returns to an earlier state contains a useless loop.
      if (next === NONE || this.#along.includes(next)) continue;
      if (this.#isRedundant(number, position, next)) continue;
      this.#chain.push(position);
      this.#taken.push(number);
      this.#along.push(next);
      this.#longest = Math.max(this.#longest, this.#chain.length);
      const reader = this.#pure.find((one) => this.#after(next, one) === next);
      if (reader === undefined)
        yield* missing > 1 ? this.#extend(missing - 1) : this.#completions();
      else if (missing === 1 && this.#needsAll(reader, next)) yield [...this.#chain];
      this.#chain.pop();
      this.#taken.pop();
      this.#along.pop();
    }
  }

  /** Yields the chain plus one pending write, for each write that needs the whole chain. */
  *#completions(): Generator<readonly number[], void> {
    for (const position of this.#other) {
      this.#steps += 1;
      const next = this.#after(this.#last, position);
      if (next !== NONE && this.#needsAll(position, next)) yield [...this.#chain, position];
    }
  }

  /**
   * True if there is no need to extend `#chain` with the crashed operation B at `position`. If the
   * chain ends with A, the order "A, B" is redundant in two cases:
   *
   * - B alone leads to the same state.
   * - "B, A" leads to the same state, and the search tries that order instead.
   */
  #isRedundant(number: number, position: number, next: number): boolean {
    const last = this.#chain.at(-1);
    if (last === undefined) return false;
    const without = this.#after(this.#along.at(-2) as number, position);
    if (without === NONE) return false;
    if (without === next) return true;
    return number < (this.#taken.at(-1) as number) && this.#after(without, last) === next;
  }

  /**
   * True if the operation at `position` needs the whole chain of crashed operations. False if one
   * of them can be dropped or postponed, and the final state is still `end`.
   */
  #needsAll(position: number, end: number): boolean {
    return !this.#chain.some((one, index) => {
      let state = this.#along[index] as number;
      for (let i = index + 1; i < this.#chain.length && state !== NONE; i++) {
        state = this.#after(state, this.#chain[i] as number);
      }
      if (state !== NONE) state = this.#after(state, position);
      return state !== NONE && (state === end || this.#after(state, one) === end);
    });
  }

  get #last(): number {
    return this.#along[this.#along.length - 1] as number;
  }

  #after(state: number, position: number): number {
    return this.#classes.states.after(state, this.#getKind(position));
  }

  #getKind(position: number): number {
    return this.#timeline.kindOf[position] as number;
  }
}
