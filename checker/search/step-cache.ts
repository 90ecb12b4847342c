import type { Operation } from '../history/operation.ts';
import { Memory } from '../memory.ts';
import type { Model } from '../models/model.ts';
import { Kinds } from './operation-kinds.ts';
import { States } from './states.ts';

/**
 * Shares states and transitions between searches over subsets of the same operations, so that the
 * model computes each transition only once.
 */
export class StepCache {
  readonly #model: Model;
  readonly #operations: readonly Operation[];
  readonly #memoryLimitBytes: number;
  #kinds: Kinds | null = null;
  #states: States | null = null;

  /** @param operations every operation that any search with this cache may use */
  constructor(model: Model, operations: readonly Operation[], memoryLimitBytes: number) {
    this.#model = model;
    this.#memoryLimitBytes = memoryLimitBytes;
    this.#operations = operations;
  }

  get kinds(): Kinds {
    if (this.#kinds === null) {
      this.#kinds = new Kinds(this.#model.onlyValuesCount !== true);
      this.#kinds.cache(this.#operations);
    }
    return this.#kinds;
  }

  /** The cached states and transitions. A full cache is replaced with an empty one. */
  get states(): States {
    if (this.#states === null || this.#states.isFull) {
      this.#states = new States(this.#model, this.kinds, new Memory(this.#memoryLimitBytes));
    }
    return this.#states;
  }
}
