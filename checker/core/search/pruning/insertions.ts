import type { SearchConfiguration } from '../configuration.ts';
import { NONE, type PreparedOperations } from '../prepared-operations.ts';
import type { InfoClasses } from './info-classes.ts';

/** The enumeration pauses after this many steps, so that the search can check its budget. */
const STEPS_PER_PAUSE = 500;

/**
 * Enumerates the info operations that are worth linearizing at one point of the search.
 *
 * An info operation never returns, so it can be postponed until an answered operation needs it.
 * For example, a read of 3 needs an info write(3) if the register holds 1. An answered append
 * counts as needing an info append, because the resulting list depends on which of them goes
 * first.
 *
 * Each result is a "chain" of one or more info operations, followed by the answered operation
 * that needs them all. For example: info append(1), info append(2), answered append(3). If
 * the answered operation is read-only, it is omitted: the search linearizes it automatically.
 */
export class Insertions {
  /** True if only single info operations were tried, although several in a row might help. */
  hasSkippedOrders = false;
  readonly #current: SearchConfiguration;
  readonly #prepared: PreparedOperations;
  readonly #classes: InfoClasses;
  /** The positions of the read-only operations that can be linearized next. */
  readonly #pure: number[] = [];
  /** The positions of the state-changing operations that can be linearized next. */
  readonly #other: number[] = [];
  /**
   * The sequence of info operations being built, as indexes into `PreparedOperations.operations`.
   */
  readonly #chain: number[] = [];
  /** For each operation in `#chain`, the index of its group in `PreparedOperations.infos`. */
  readonly #taken: number[] = [];
  /** The states along `#chain`. For append(1), append(2) on an empty list: [], [1], [1, 2]. */
  readonly #along: number[];
  /** The greatest length that `#chain` has had so far. */
  #longest = 1;
  #steps = 0;
  #all: Generator<readonly number[] | null, undefined> | null = null;

  constructor(
    current: SearchConfiguration,
    prepared: PreparedOperations,
    classes: InfoClasses,
    state: number,
  ) {
    this.#current = current;
    this.#prepared = prepared;
    this.#classes = classes;
    this.#along = [state];
    const { slots, pureSlots } = prepared;
    for (let slot = current.nextOpen(0); slot < slots; slot = current.nextOpen(slot + 1)) {
      (slot < pureSlots ? this.#pure : this.#other).push(current.openIn(slot));
    }
  }

  /**
   * Returns the next operations to try: one or more info operations, then the answered operation
   * that needs them (left out if it is read-only). Before each call, the search must have
   * backtracked to where it was when it created this instance.
   *
   * @param several true to allow several info operations in a row; must not change between calls
   * @returns indexes into `PreparedOperations.operations`; undefined if nothing is left to try;
   *   null if the search should check its budget and call again
   */
  next(several: boolean): readonly number[] | null | undefined {
    this.#all ??= this.#insertions(several);
    const { done, value } = this.#all.next();
    return done === true ? undefined : value;
  }

  *#insertions(several: boolean): Generator<readonly number[] | null, undefined> {
    yield* this.#single();
    if (!this.#current.hasInfo(1) && this.#current.infoCandidate(0, 1) === NONE) return;
    if (!this.#classes.mayCombine(this.#last)) return;
    this.hasSkippedOrders = !several;
    for (let length = 2; several && this.#longest === length - 1; length++) {
      yield* this.#extend(length);
    }
  }

  /** Yields each single info operation that a pending operation needs. */
  *#single(): Generator<readonly number[], void> {
    for (const reader of this.#pure) {
      for (const number of this.#classes.neededBy(this.#getKind(reader), this.#last)) {
        const position = this.#current.infoCandidate(number);
        if (position !== NONE) yield [position];
      }
    }
    for (const other of this.#other) {
      for (const number of this.#classes.neededBy(this.#getKind(other), this.#last)) {
        const position = this.#current.infoCandidate(number);
        if (position !== NONE) yield [position, other];
      }
    }
  }

  /**
   * Appends `missing` more info operations to `#chain` in every useful way, and yields each
   * result.
   */
  *#extend(missing: number): Generator<readonly number[] | null, void> {
    const before = this.#along.at(-2);
    const among = before === undefined ? null : this.#classes.dependentOn(before, this.#last);
    const end = among?.length ?? this.#classes.count;
    for (let index = 0; index < end; index++) {
      this.#steps += 1;
      if (this.#steps % STEPS_PER_PAUSE === 0) yield null;
      const number = among === null ? index : (among[index] as number);
      const taken = this.#taken.filter((taken) => taken === number).length;
      const position = this.#current.infoCandidate(number, taken);
      if (position === NONE) continue;
      const next = this.#after(this.#last, position);
      // Skip loops: after cas(1, 2), a cas(2, 1) only leads back to a state that we already had.
      if (next === NONE || this.#along.includes(next)) continue;
      if (this.#isRedundant(number, position, next)) continue;
      this.#chain.push(position);
      this.#taken.push(number);
      this.#along.push(next);
      this.#longest = Math.max(this.#longest, this.#chain.length);
      const reader = this.#pure.find((read) => this.#after(next, read) === next);
      if (reader === undefined)
        yield* missing > 1 ? this.#extend(missing - 1) : this.#completions();
      else if (missing === 1 && this.#needsAll(reader, next)) yield [...this.#chain];
      this.#chain.pop();
      this.#taken.pop();
      this.#along.pop();
    }
  }

  /** Yields `#chain` plus a pending write, if the write needs every info operation in it. */
  *#completions(): Generator<readonly number[], void> {
    for (const position of this.#other) {
      this.#steps += 1;
      const next = this.#after(this.#last, position);
      if (next !== NONE && this.#needsAll(position, next)) yield [...this.#chain, position];
    }
  }

  /**
   * True if appending an info operation to `#chain` gives nothing new. Call that operation B, and
   * the last one in `#chain` A. "A, then B" gives nothing new in two cases:
   *
   * - B alone leads to the same state, as with write(1), write(2).
   * - "B, then A" leads to the same state, and the search tries that order instead.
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
   * True if every info operation in `#chain` must come before the operation at `position` to
   * reach the state `end`. False if we still reach `end` after dropping one info operation, or
   * after moving it to the very end.
   */
  #needsAll(position: number, end: number): boolean {
    return !this.#chain.some((inserted, index) => {
      let state = this.#along[index] as number;
      for (let i = index + 1; i < this.#chain.length && state !== NONE; i++) {
        state = this.#after(state, this.#chain[i] as number);
      }
      if (state !== NONE) state = this.#after(state, position);
      return state !== NONE && (state === end || this.#after(state, inserted) === end);
    });
  }

  get #last(): number {
    return this.#along[this.#along.length - 1] as number;
  }

  #after(state: number, position: number): number {
    return this.#classes.states.after(state, this.#getKind(position));
  }

  #getKind(position: number): number {
    return this.#prepared.kindOf[position] as number;
  }
}
