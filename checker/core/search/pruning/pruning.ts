import type { Outlook } from '../../models/hints.ts';
import type { Model } from '../../models/model.ts';
import type { SearchConfiguration } from '../configuration.ts';
import { NONE, type PreparedOperations } from '../prepared-operations.ts';
import type { States } from '../states.ts';
import { RequiredValues } from './required-values.ts';

/** The estimated memory that pruning needs per operation. */
export const PRUNING_BYTES_PER_OPERATION = 200;

/**
 * Skips useless steps in a search that takes long. A step is skipped only if it leads to a dead
 * end, or if another step is at least as good. Pruning relies on two things:
 *
 * - Identical operations are interchangeable: of two pending write(3), only one needs to be tried.
 * - The model may know what later operations require, such as a value that is still to be read.
 *   It may also know that no later operation can tell two appends apart.
 */
export class Pruning {
  readonly #identical: IdenticalOperations;
  readonly #requiredValues: RequiredValues | null;
  readonly #outlook: Outlook | null;
  readonly #states: States;
  readonly #prepared: PreparedOperations;

  constructor(model: Model, prepared: PreparedOperations, states: States) {
    const { operations } = prepared;
    const holding = model.holding?.(operations) ?? null;
    this.#identical = new IdenticalOperations(prepared);
    this.#requiredValues = holding === null ? null : new RequiredValues(holding, prepared, states);
    this.#outlook = model.outlook?.(operations) ?? null;
    this.#states = states;
    this.#prepared = prepared;
  }

  /** The latest return time of any answer that has ruled out a step of the search. */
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
  canPostpone(position: number, current: SearchConfiguration): boolean {
    return this.#identical.canPostpone(position, current);
  }

  /**
   * True if an append can wait, because nobody can see its value, and the same holds for a pending
   * append that returns earlier. In any order that goes on from here, the two can swap places.
   *
   * @param next the state that the operation produces from `state`
   */
  canPostponeUnread(
    state: number,
    next: number,
    position: number,
    current: SearchConfiguration,
  ): boolean {
    const outlook = this.#outlook;
    if (outlook?.isUnread === undefined || !this.#states.isUnread(next)) return false;
    if (!outlook.isUnread(position)) return false;
    const { pureSlots, slots, kindOf } = this.#prepared;
    for (let slot = current.nextOpen(pureSlots); slot < slots; slot = current.nextOpen(slot + 1)) {
      const other = current.openIn(slot);
      if (!this.#identical.returnsBefore(other, position) || !outlook.isUnread(other)) continue;
      if (this.#states.after(state, kindOf[other] as number) === next) return true;
    }
    return false;
  }

  /**
   * False if linearizing the operation at `position` now is known to lead to a dead end.
   *
   * @param next the state that the operation produces from `state`
   */
  allows(state: number, next: number, position: number): boolean {
    if (next !== state && this.#requiredValues?.canReplace(state, position) === false) return false;
    return this.#outlook?.allows(this.#states.at(next), position) ?? true;
  }

  /**
   * Call this right before linearizing the operation at `position`. If that operation is a write,
   * this first linearizes all pending writes whose values nobody reads. They are overwritten at
   * once, so they do no harm.
   */
  insertUnreadWrites(
    state: number,
    position: number,
    next: number,
    current: SearchConfiguration,
  ): void {
    this.#requiredValues?.insertUnreadWrites(state, position, next, current);
  }
}

/**
 * Identical pending operations are interchangeable. If two calls of write(3) are pending, the
 * search tries only the call that returns first. This loses nothing, because the other can wait.
 */
class IdenticalOperations {
  readonly #prepared: PreparedOperations;
  /** For each operation, the last identical operation that returns before it, or NONE. */
  readonly #earlier: readonly number[];
  /** For each operation, its index in the order of returns. */
  readonly #eventOf: readonly number[];

  constructor(prepared: PreparedOperations) {
    this.#prepared = prepared;
    const { operations, returnOrder, kindOf, kinds, sequences } = prepared;
    const earlier = new Array<number>(operations.length).fill(NONE);
    const eventOf = new Array<number>(operations.length).fill(NONE);
    const last = new Array<number>(kinds.examples.length).fill(NONE);
    for (const [event, position] of returnOrder.entries()) {
      const kind = kindOf[position] as number;
      eventOf[position] = event;
      // Sub-operations, such as the dequeues of a drain, have a fixed order and cannot be swapped.
      if (sequences?.isOrdered(position) === true) continue;
      earlier[position] = last[kind] as number;
      last[kind] = position;
    }
    this.#earlier = earlier;
    this.#eventOf = eventOf;
  }

  /** True if both operations have answers, and that of `position` comes first. */
  returnsBefore(position: number, other: number): boolean {
    const event = this.#eventOf[position] as number;
    return event !== NONE && event < (this.#eventOf[other] as number);
  }

  /** True if an identical operation can be linearized instead, and returns before this one. */
  canPostpone(position: number, current: SearchConfiguration): boolean {
    const called = this.#prepared.calledBefore[current.event] as number;
    for (let other = this.#earlier[position] as number; other !== NONE; ) {
      if ((this.#eventOf[other] as number) < current.event) return false;
      if (other < called && !current.isLinearized(other)) return true;
      other = this.#earlier[other] as number;
    }
    return false;
  }
}
