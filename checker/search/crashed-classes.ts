import type { States } from './states.ts';
import { NONE, type Timeline } from './timeline.ts';

const MAX_CACHE_ENTRIES = 2 ** 18;
const NO_CLASSES: readonly number[] = [];
const UNKNOWN = -2;
const VARIOUS = -3;

/** Caches the effects of crashed operations. A class is a group of identical crashed operations. */
export class CrashedClasses {
  readonly states: States;
  readonly #kinds: readonly number[];
  readonly #kindCount: number;
  readonly #neededBy = new Map<number, readonly number[]>();
  /**
   * The resulting state of each class of crashed operations: write(3) always results in 3. VARIOUS
   * marks a class whose result depends on the previous state, such as an append.
   */
  readonly #results: number[];
  /** The classes of crashed operations whose resulting state depends on the previous state. */
  readonly #dependent: number[] = [];
  readonly #compared = new Set<number>();
  readonly #combined = new Set<number>();

  constructor({ crashed, kindOf, kinds }: Timeline, states: States) {
    this.states = states;
    this.#kinds = crashed.map(([first]) => kindOf[first as number] as number);
    this.#kindCount = kinds.examples.length;
    this.#results = this.#kinds.map(() => UNKNOWN);
  }

  get count(): number {
    return this.#kinds.length;
  }

  /**
   * Returns the classes of crashed operations that are worth trying right before an operation of
   * this kind. For example, a read of 3 needs a crashed write(3) if `state` is 1.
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
   * True if a chain of crashed operations may reach a state that no single one reaches. Two appends
   * can do that; two writes cannot.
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
   * Returns the classes of crashed operations whose result depends on the state, such as appends.
   * They are found by testing each class in the two given states, and in those of earlier calls.
   */
  dependentOn(before: number, after: number): readonly number[] {
    this.#compare(before);
    this.#compare(after);
    return this.#dependent;
  }

  /**
   * Applies each class of crashed operations to `state`. A class is added to `#dependent` as soon
   * as it has produced two different results.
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
      const crashed = this.#kinds[number] as number;
      const before = states.after(state, crashed);
      if (before === NONE || before === state) continue;
      const next = states.after(before, kind);
      if (next === NONE || next === alone) continue;
      if (alone !== NONE && states.after(alone, crashed) === next) continue;
      needed ??= [];
      needed.push(number);
    }
    return needed ?? NO_CLASSES;
  }
}
