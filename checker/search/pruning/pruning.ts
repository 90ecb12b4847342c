import type { Outlook } from '../../models/hints.ts';
import type { Model } from '../../models/model.ts';
import type { Configuration } from '../configuration.ts';
import type { States } from '../states.ts';
import { NONE, type Timeline } from '../timeline.ts';
import { RequiredValues } from './required-values.ts';

/** The estimated memory that pruning needs per operation. */
export const PRUNING_BYTES_PER_OPERATION = 200;

/**
 * Prunes a search that takes long. It uses two facts: identical operations are interchangeable, and
 * the model may know what the remaining operations require. An order is dropped only if it is a
 * dead end, or if another order is at least as good.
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

  /** How far pruning has looked ahead: the return time of the latest answer that it relied on. */
  get refusedForAt(): number {
    const never = Number.NEGATIVE_INFINITY;
    return Math.max(
      this.#requiredValues?.refusedForAt ?? never,
      this.#outlook?.refusedForAt ?? never,
    );
  }

  /** True if the model has proven that no linearization exists. */
  get isHopeless(): boolean {
    return this.#outlook?.isHopeless === true;
  }

  /**
   * Updates the counts of the operations that remain to be linearized.
   *
   * @param linearized 1 if the search has linearized the operation, -1 if it has undone that
   */
  count(position: number, linearized: 1 | -1): void {
    this.#requiredValues?.count(position, linearized);
    this.#outlook?.count(position, linearized);
  }

  /** True if the operation can wait, because an identical pending operation returns earlier. */
  canPostpone(position: number, current: Configuration): boolean {
    return this.#identical.canPostpone(position, current);
  }

  /**
   * True if a step is worth taking; false if it is known to be a dead end. In this step, the
   * operation at `position` changes `state` to `next`.
   */
  allows(state: number, next: number, position: number): boolean {
    if (next !== state && this.#requiredValues?.canReplace(state, position) === false) return false;
    return this.#outlook?.allows(this.#states.at(next), position) ?? true;
  }

  /**
   * Linearizes the pending writes whose values nobody reads. The write at `position` comes next and
   * overwrites them, so they do no harm. Does nothing if that operation is not a write.
   */
  insertUnreadWrites(state: number, position: number, next: number, current: Configuration): void {
    this.#requiredValues?.insertUnreadWrites(state, position, next, current);
  }
}

/**
 * Identical pending operations are interchangeable, so the search tries only the one that returns
 * first. This loses nothing: the others return later, so they can wait.
 */
class IdenticalOperations {
  readonly #timeline: Timeline;
  /** For each operation, the last identical operation that returns before it, or NONE. */
  readonly #earlier: readonly number[];
  /** For each operation, its index in the order of returns. */
  readonly #eventOf: readonly number[];

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
    const { operations, returnOrder, kindOf, kinds, sequences } = timeline;
    const earlier = new Array<number>(operations.length).fill(NONE);
    const eventOf = new Array<number>(operations.length).fill(NONE);
    const last = new Array<number>(kinds.examples.length).fill(NONE);
    for (const [event, position] of returnOrder.entries()) {
      const kind = kindOf[position] as number;
      eventOf[position] = event;
      // Sub-operations must keep their order, so they are not interchangeable even if identical.
      if (sequences?.isOrdered(position) === true) continue;
      earlier[position] = last[kind] as number;
      last[kind] = position;
    }
    this.#earlier = earlier;
    this.#eventOf = eventOf;
  }

  /** Whether another pending operation of the same kind returns before this one. */
  canPostpone(position: number, current: Configuration): boolean {
    const called = this.#timeline.calledBefore[current.event] as number;
    for (let other = this.#earlier[position] as number; other !== NONE; ) {
      if ((this.#eventOf[other] as number) < current.event) return false;
      if (other < called && !current.isLinearized(other)) return true;
      other = this.#earlier[other] as number;
    }
    return false;
  }
}
