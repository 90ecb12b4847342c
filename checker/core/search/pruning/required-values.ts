import { type JsonKey, jsonKey } from '../../history/json.ts';
import type { Holding } from '../../models/hints.ts';
import type { SearchConfiguration } from '../configuration.ts';
import { NONE, type PreparedOperations } from '../prepared-operations.ts';
import type { States } from '../states.ts';

/**
 * Prunes the search when the object holds a single value, as a register does. For each value, it
 * counts the remaining operations that require it (such as reads) and those that write it. If most
 * writes are unique, two rules leave very few orders to try:
 *
 * - The register holds 1, a read of 1 remains, and no write of 1 remains. Then 1 must not be
 *   overwritten yet.
 * - write(2) is pending, and no remaining operation requires 2. Then write(2) is linearized right
 *   before the next write, which hides it. This rule is off if any cas reported a mismatch, because
 *   that cas may have seen the 2.
 */
export class RequiredValues {
  /** The latest return time of any answer that has ruled out a step of the search. */
  refusedForAt: number = Number.NEGATIVE_INFINITY;
  readonly #prepared: PreparedOperations;
  readonly #states: States;
  readonly #kindOf: readonly number[];
  readonly #numbers = new Map<JsonKey, number>();
  /**
   * For each kind of operation, the id of the value that it requires, or NONE.
   * For example, cas(1, 2) requires the value 1.
   */
  readonly #required: readonly number[];
  /**
   * For each kind of operation, the id of the value that it writes, or NONE.
   * For example, cas(1, 2) writes the value 2.
   */
  readonly #set: readonly number[];
  /** For each kind of operation, true if it completed with `ok` and so must be linearized. */
  readonly #hasAnswer: readonly boolean[];
  readonly #mayInsert: boolean;
  /**
   * For each kind of operation, true if the value that it writes matters even if nobody reads it.
   * For example, an append may extend a list that was written.
   */
  readonly #isNeeded: readonly boolean[];
  /** For each value, how many remaining `ok` operations require it, such as reads that saw it. */
  readonly #readers: number[];
  /** For each value, how many remaining info operations require it in order to take effect. */
  readonly #possibleReaders: number[];
  /** How many remaining operations can set each value. */
  readonly #setters: number[];
  /** For each value, the latest return time of an answered operation that requires it. */
  readonly #lastReturnAt: number[];
  readonly #valueOfState: number[] = [];

  constructor(holding: Holding, prepared: PreparedOperations, states: States) {
    const { kinds, kindOf, operations } = prepared;
    const { examples } = kinds;
    this.#prepared = prepared;
    this.#states = states;
    this.#kindOf = kindOf;
    this.#required = examples.map((example) => this.#intern(holding.asksFor(example)));
    this.#set = examples.map((example) => this.#intern(holding.sets(example)));
    this.#hasAnswer = examples.map(({ outcome }) => outcome === 'ok');
    this.#isNeeded = examples.map(
      (example) => holding.isNeeded?.(holding.sets(example) ?? null) === true,
    );
    this.#mayInsert = !examples.some(({ outcome }) => outcome === 'mismatch');
    const perValue = (first: number) => new Array<number>(this.#numbers.size).fill(first);
    this.#readers = perValue(0);
    this.#possibleReaders = perValue(0);
    this.#setters = perValue(0);
    this.#lastReturnAt = perValue(Number.NEGATIVE_INFINITY);
    for (let position = 0; position < operations.length; position++) {
      this.count(position, -1);
      const kind = kindOf[position] as number;
      const value = this.#required[kind] as number;
      if (value === NONE || this.#hasAnswer[kind] === false) continue;
      const returnAt = operations[position]?.returnAt as number;
      this.#lastReturnAt[value] = Math.max(this.#lastReturnAt[value] as number, returnAt);
    }
  }

  /**
   * Updates how many remaining operations require and write each value.
   *
   * @param linearized 1 if the search has linearized the operation, -1 if it has undone that
   */
  count(position: number, linearized: 1 | -1): void {
    const kind = this.#kindOf[position] as number;
    const required = this.#required[kind] as number;
    const set = this.#set[kind] as number;
    if (set !== NONE) this.#setters[set] = (this.#setters[set] as number) - linearized;
    if (required === NONE) return;
    const readers = this.#hasAnswer[kind] === true ? this.#readers : this.#possibleReaders;
    readers[required] = (readers[required] as number) - linearized;
  }

  /**
   * True if the operation at `position` may overwrite the current value: either no other answer
   * requires the value, or a remaining operation can write it again.
   */
  canReplace(state: number, position: number): boolean {
    const value = this.#findValue(state);
    if (value === NONE || (this.#setters[value] as number) > 0) return true;
    const kind = this.#kindOf[position] as number;
    const isReader = this.#required[kind] === value && this.#hasAnswer[kind] === true;
    if ((this.#readers[value] as number) <= (isReader ? 1 : 0)) return true;
    this.refusedForAt = Math.max(this.refusedForAt, this.#lastReturnAt[value] as number);
    return false;
  }

  /**
   * Call this right before linearizing the operation at `position`. If that operation is a write,
   * this first linearizes all pending writes whose values nobody reads. They are overwritten at
   * once, so they do no harm.
   *
   * @param next the state after the operation at `position`
   */
  insertUnreadWrites(
    state: number,
    position: number,
    next: number,
    current: SearchConfiguration,
  ): void {
    if (!this.#mayInsert || !this.#isWrite(position)) return;
    const { pureSlots, slots } = this.#prepared;
    let before = state;
    for (let slot = current.nextOpen(pureSlots); slot < slots; slot = current.nextOpen(slot + 1)) {
      const other = current.openIn(slot);
      if (other === position || !this.#canInsert(other)) continue;
      const after = this.#states.after(before, this.#kindOf[other] as number);
      if (after === NONE || this.#states.after(after, this.#kindOf[position] as number) !== next)
        continue;
      before = after;
      current.linearize(other);
    }
  }

  /** True for a plain write, false for a read or a cas. */
  #isWrite(position: number): boolean {
    const kind = this.#kindOf[position] as number;
    return this.#required[kind] === NONE && this.#set[kind] !== NONE;
  }

  /** True if the operation is an unread write: no remaining operation requires its value. */
  #canInsert(position: number): boolean {
    const kind = this.#kindOf[position] as number;
    if (!this.#isWrite(position) || this.#isNeeded[kind] === true) return false;
    const value = this.#set[kind] as number;
    return this.#readers[value] === 0 && this.#possibleReaders[value] === 0;
  }

  /** Returns the id of the register's value, or NONE if no operation expects or writes it. */
  #findValue(state: number): number {
    let value = this.#valueOfState[state];
    if (value === undefined) {
      value = this.#numbers.get(jsonKey(this.#states.at(state))) ?? NONE;
      this.#valueOfState[state] = value;
    }
    return value;
  }

  #intern(value: ReturnType<Holding['sets']>): number {
    if (value === undefined) return NONE;
    const key = jsonKey(value);
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    this.#numbers.set(key, this.#numbers.size);
    return this.#numbers.size - 1;
  }
}
