import { NONE, type PreparedOperations } from '../prepared-operations.ts';
import type { States } from '../states.ts';

const MAX_CACHE_ENTRIES = 2 ** 18;
const NO_CLASSES: readonly number[] = [];
const UNKNOWN = -2;
const VARIOUS = -3;

/**
 * Caches the effects of info operations on the state. Identical info operations are handled
 * as one "class": for example, all info calls of write(3).
 */
export class InfoClasses {
  readonly states: States;
  readonly #kinds: readonly number[];
  readonly #kindCount: number;
  readonly #neededBy = new Map<number, readonly number[]>();
  /**
   * For each group of identical info operations, the state that they produce: write(3) always
   * produces 3. VARIOUS if the result depends on the previous state, as for an append.
   */
  readonly #results: number[];
  /** The info operations, such as appends, whose result depends on the previous state. */
  readonly #dependent: number[] = [];
  readonly #compared = new Set<number>();
  readonly #combined = new Set<number>();

  constructor({ infos, kindOf, kinds }: PreparedOperations, states: States) {
    this.states = states;
    this.#kinds = infos.map(([first]) => kindOf[first as number] as number);
    this.#kindCount = kinds.examples.length;
    this.#results = this.#kinds.map(() => UNKNOWN);
  }

  get count(): number {
    return this.#kinds.length;
  }

  /**
   * Returns the info operations that are worth trying right before a given operation. For
   * example, if the register holds 1 and the operation is a read of 3, an info write(3) is.
   *
   * @param kind the id that the given operation has in `OperationKinds`
   * @returns indexes into `PreparedOperations.infos`
   */
  neededBy(kind: number, state: number): readonly number[] {
    const key = state * this.#kindCount + kind;
    let known = this.#neededBy.get(key);
    if (known === undefined) {
      if (this.#neededBy.size === MAX_CACHE_ENTRIES) this.#neededBy.clear();
      known = this.#findNeeded(kind, state);
      this.#neededBy.set(key, known);
    }
    return known;
  }

  /**
   * True if several info operations in a row may reach a state that none of them reaches alone.
   * For example, append(1) and append(2) together give [1, 2]. But write(1) and write(2) together
   * give the same state as write(2) alone.
   */
  mayCombine(state: number): boolean {
    if (this.#dependent.length > 0 || this.#combined.has(state)) return this.#dependent.length > 0;
    this.#combined.add(state);
    this.#compare(state);
    for (const kind of this.#kinds) {
      const next = this.states.after(state, kind);
      if (next !== NONE) this.#compare(next);
    }
    return this.#dependent.length > 0;
  }

  /**
   * Returns the info operations whose result depends on the previous state, such as appends. To
   * find them, it applies each info operation to `before` and to `after`, and compares the
   * results with each other and with those of earlier calls.
   *
   * @returns indexes into `PreparedOperations.infos`
   */
  dependentOn(before: number, after: number): readonly number[] {
    this.#compare(before);
    this.#compare(after);
    return this.#dependent;
  }

  /**
   * Applies each distinct info operation to `state`. If an operation gave a different result for
   * another state, it is added to `#dependent`.
   */
  #compare(state: number): void {
    if (this.#compared.has(state)) return;
    this.#compared.add(state);
    for (let number = 0; number < this.#kinds.length; number++) {
      const known = this.#results[number] as number;
      if (known === VARIOUS) continue;
      const next = this.states.after(state, this.#kinds[number] as number);
      if (known === UNKNOWN) this.#results[number] = next;
      else if (known !== next) {
        this.#results[number] = VARIOUS;
        this.#dependent.push(number);
      }
    }
  }

  #findNeeded(kind: number, state: number): readonly number[] {
    const { states } = this;
    const alone = states.after(state, kind);
    let needed: number[] | null = null;
    for (let number = 0; number < this.#kinds.length; number++) {
      const info = this.#kinds[number] as number;
      const before = states.after(state, info);
      if (before === NONE || before === state) continue;
      const next = states.after(before, kind);
      if (next === NONE || next === alone) continue;
      if (alone !== NONE && states.after(alone, info) === next) continue;
      needed ??= [];
      needed.push(number);
    }
    return needed ?? NO_CLASSES;
  }
}
