import type { Json } from '../../history/event.ts';
import { sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';

/** A point in a register's linearization, and the value that the register holds there. */
export interface Position {
  /** The number of operations before this point, counted from the last checkpoint. */
  readonly at: number;
  readonly held: Json;
}

interface WaitingCas {
  /** The value that the cas expected. */
  readonly value: Json;
  /**
   * The end of the linearization at the time this cas returned. Operations after that point may
   * have to be reordered to make room for the cas, so they must not be verified and discarded yet.
   * Null if the cas fits into any order.
   */
  readonly uncertainFrom: Position | null;
}

/** The failed cas operations that have returned but are not linearized yet. */
export class FailedCas {
  /** The failed cas operations that are not linearized yet, sorted by return time. */
  readonly #waiting = new Map<Operation, WaitingCas>();

  get count(): number {
    return this.#waiting.size;
  }

  /**
   * The first position of the linearization that may still change, to make room for a failed cas.
   * Null if every failed cas already fits.
   */
  get uncertainFrom(): Position | null {
    for (const { uncertainFrom } of this.#waiting.values()) {
      if (uncertainFrom !== null) return uncertainFrom;
    }
    return null;
  }

  add(operation: Operation, value: Json, uncertainFrom: Position | null): void {
    this.#waiting.set(operation, { value, uncertainFrom });
  }

  /**
   * @param held the register's current value
   * @param oldestReturn returns the earliest return time of the operations not yet linearized
   */
  appendPossible(
    held: Json,
    append: (operation: Operation) => void,
    oldestReturn: () => number,
  ): void {
    for (const [operation, { value }] of this.#waiting) {
      if (sameJson(held, value) || oldestReturn() < operation.callAt) continue;
      this.#waiting.delete(operation);
      append(operation);
    }
  }

  /**
   * True if a failed cas must be linearized before this operation, because the cas returned before
   * the operation was called. Ignores a cas that fits into any order.
   */
  mustPrecede({ callAt }: Operation): boolean {
    for (const [{ returnAt }, { uncertainFrom }] of this.#waiting) {
      if (uncertainFrom !== null) return returnAt < callAt;
    }
    return false;
  }

  shiftPositions(removed: number): void {
    for (const [operation, { value, uncertainFrom }] of this.#waiting) {
      if (uncertainFrom === null) continue;
      const { at, held } = uncertainFrom;
      this.#waiting.set(operation, { value, uncertainFrom: { at: at - removed, held } });
    }
  }

  clear(): void {
    this.#waiting.clear();
  }
}
