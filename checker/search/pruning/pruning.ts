import type { Outlook } from '../../models/hints.ts';
import type { Model } from '../../models/model.ts';
import type { Configuration } from '../configuration.ts';
import type { States } from '../states.ts';
import type { Timeline } from '../timeline.ts';
import { IdenticalOperations } from './identical-operations.ts';
import { RequiredValues } from './required-values.ts';

/** An estimate. */
export const PRUNING_BYTES_PER_OPERATION = 200;

/**
 * Reduces what a hard search has to try: operations of the same kind are interchangeable, and the model may
 * know what the remaining operations require. This drops an order only if it is a dead end or another order
 * is as good.
 */
export class Pruning {
  readonly #identical: IdenticalOperations;
  readonly #requiredValues: RequiredValues | null;
  readonly #outlook: Outlook | null;
  readonly #states: States;

  constructor(model: Model, timeline: Timeline, states: States) {
    const { operations } = timeline;
    const holding = model.holding?.(operations) ?? null;
    this.#identical = new IdenticalOperations(timeline);
    this.#requiredValues = holding === null ? null : new RequiredValues(holding, timeline, states);
    this.#outlook = model.outlook?.(operations) ?? null;
    this.#states = states;
  }

  /** The latest return among the answers because of which orders were dropped. */
  get refusedForAt(): number {
    const never = Number.NEGATIVE_INFINITY;
    return Math.max(
      this.#requiredValues?.refusedForAt ?? never,
      this.#outlook?.refusedForAt ?? never,
    );
  }

  /** Whether it is known that no order exists. */
  get isHopeless(): boolean {
    return this.#outlook?.isHopeless === true;
  }

  /** Must be called when an operation is linearized (1), and when that is undone (-1). */
  count(position: number, linearized: 1 | -1): void {
    this.#requiredValues?.count(position, linearized);
    this.#outlook?.count(position, linearized);
  }

  /** Whether it is enough to try another pending operation instead of this one. */
  canPostpone(position: number, at: Configuration): boolean {
    return this.#identical.canPostpone(position, at);
  }

  /** Whether the remaining operations may have an order after this step. */
  allows(state: number, next: number, position: number): boolean {
    if (next !== state && this.#requiredValues?.canReplace(state, position) === false) return false;
    return this.#outlook?.allows(this.#states.at(next), position) ?? true;
  }

  /** Linearizes pending writes that nobody reads, if this operation overwrites them. */
  insertUnreadWrites(state: number, position: number, next: number, at: Configuration): void {
    this.#requiredValues?.insertUnreadWrites(state, position, next, at);
  }
}
