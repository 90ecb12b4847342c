import { type JsonKey, jsonKey } from '../../history/json.ts';
import type { Holding } from '../../models/hints.ts';
import type { Configuration } from '../configuration.ts';
import type { States } from '../states.ts';
import { NONE, type Timeline } from '../timeline.ts';

/**
 * Prunes the search of an object with a single value, such as a register. It counts which of the
 * remaining operations require and set each value. If most writes have values of their own, this
 * leaves hardly anything to try.
 *
 * - If a remaining operation requires the current value, and no remaining operation can set it again, the
 *   value must stay until then.
 * - If no remaining operation requires the value of a write, the write can go right before any other write.
 *   If it is pending there, the search tries it only there. This is not possible if a cas failed its
 *   comparison, because that depends on every value.
 */
export class RequiredValues {
  /** The latest return among the answers because of which orders were dropped. */
  refusedForAt: number = Number.NEGATIVE_INFINITY;
  readonly #timeline: Timeline;
  readonly #states: States;
  readonly #kindOf: readonly number[];
  readonly #numbers = new Map<JsonKey, number>();
  /** The values that operations of each kind require and set, or NONE. */
  readonly #required: readonly number[];
  readonly #set: readonly number[];
  /** Whether operations of each kind have an answer, so they must happen. */
  readonly #hasAnswer: readonly boolean[];
  readonly #mayInsert: boolean;
  /** Whether operations of each kind set a value that others may need without asking for it. */
  readonly #isNeeded: readonly boolean[];
  /**
   * How many remaining operations require each value: those that must happen, and those that may.
   */
  readonly #readers: number[];
  readonly #possibleReaders: number[];
  /** How many remaining operations can set each value. */
  readonly #setters: number[];
  /** The latest return among the operations that require each value. */
  readonly #lastReturnAt: number[];
  readonly #valueOfState: number[] = [];

  constructor(holding: Holding, timeline: Timeline, states: States) {
    const { kinds, kindOf, operations } = timeline;
    const { examples } = kinds;
    this.#timeline = timeline;
    this.#states = states;
    this.#kindOf = kindOf;
    this.#required = examples.map((one) => this.#numberOf(holding.asksFor(one)));
    this.#set = examples.map((one) => this.#numberOf(holding.sets(one)));
    this.#hasAnswer = examples.map(({ outcome }) => outcome === 'ok');
    this.#isNeeded = examples.map((one) => holding.isNeeded?.(holding.sets(one) ?? null) === true);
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

  /** Must be called when an operation is linearized (1), and when that is undone (-1). */
  count(position: number, linearized: 1 | -1): void {
    const kind = this.#kindOf[position] as number;
    const [required, set] = [this.#required[kind] as number, this.#set[kind] as number];
    if (set !== NONE) this.#setters[set] = (this.#setters[set] as number) - linearized;
    if (required === NONE) return;
    const readers = this.#hasAnswer[kind] === true ? this.#readers : this.#possibleReaders;
    readers[required] = (readers[required] as number) - linearized;
  }

  /** Whether this operation may change the state. */
  canReplace(state: number, position: number): boolean {
    const value = this.#valueOf(state);
    if (value === NONE || (this.#setters[value] as number) > 0) return true;
    const kind = this.#kindOf[position] as number;
    const isReader = this.#required[kind] === value && this.#hasAnswer[kind] === true;
    if ((this.#readers[value] as number) <= (isReader ? 1 : 0)) return true;
    this.refusedForAt = Math.max(this.refusedForAt, this.#lastReturnAt[value] as number);
    return false;
  }

  /**
   * Linearizes pending writes that nobody reads, if this operation overwrites them.
   *
   * @param next the state after the operation
   */
  insertUnreadWrites(state: number, position: number, next: number, at: Configuration): void {
    if (!this.#mayInsert || !this.#isWrite(position)) return;
    const { pureSlots, slots } = this.#timeline;
    let before = state;
    for (let slot = at.nextOpen(pureSlots); slot < slots; slot = at.nextOpen(slot + 1)) {
      const other = at.openIn(slot);
      if (other === position || !this.#canInsert(other)) continue;
      const after = this.#states.after(before, this.#kindOf[other] as number);
      if (after === NONE || this.#states.after(after, this.#kindOf[position] as number) !== next)
        continue;
      before = after;
      at.linearize(other);
    }
  }

  /** Whether the operation sets a value and requires none. */
  #isWrite(position: number): boolean {
    const kind = this.#kindOf[position] as number;
    return this.#required[kind] === NONE && this.#set[kind] !== NONE;
  }

  /** Whether the operation writes a value that no remaining operation requires. */
  #canInsert(position: number): boolean {
    const kind = this.#kindOf[position] as number;
    if (!this.#isWrite(position) || this.#isNeeded[kind] === true) return false;
    const value = this.#set[kind] as number;
    return this.#readers[value] === 0 && this.#possibleReaders[value] === 0;
  }

  /** The number of the state's value, or NONE if no operation requires or sets it. */
  #valueOf(state: number): number {
    let value = this.#valueOfState[state];
    if (value === undefined) {
      value = this.#numbers.get(jsonKey(this.#states.at(state))) ?? NONE;
      this.#valueOfState[state] = value;
    }
    return value;
  }

  #numberOf(value: ReturnType<Holding['sets']>): number {
    if (value === undefined) return NONE;
    const key = jsonKey(value);
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    this.#numbers.set(key, this.#numbers.size);
    return this.#numbers.size - 1;
  }
}
