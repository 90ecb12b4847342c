import type { Json } from '../../history/event.ts';
import { sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';

/** A position in an order, and the value that the register holds there. */
export interface Position {
  /** The number of operations before this position. */
  readonly at: number;
  readonly held: Json;
}

interface WaitingCas {
  /** The value that the cas expected. */
  readonly value: Json;
  /**
   * The end of the linearization when this failed cas returned. Operations after this position may
   * have to be reordered so that the cas fits. Null if the cas is sure to fit.
   */
  readonly uncertainFrom: Position | null;
}

/**
 * Holds each failed cas from its return until it is linearized. A failed cas needs a position at
 * which the register does not hold the expected value. The cas is "uncertain" if the linearization
 * may have no such position.
 */
export class FailedCas {
  /** The failed cas operations that are not linearized yet, sorted by return time. */
  readonly #waiting = new Map<Operation, WaitingCas>();

  get count(): number {
    return this.#waiting.size;
  }

  /**
   * Operations after this position may have to be reordered so that a failed cas fits between them.
   * Null if every failed cas is sure to fit.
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
   * Appends a failed cas to the linearization as soon as both conditions hold:
   * - The register's value, `held`, differs from the value that the cas expected.
   * - All operations that returned before the cas was called are linearized.
   *
   * @param oldestReturn gives the earliest return time among the operations not yet linearized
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
   * True if the given operation must wait until a failed cas is linearized. It waits only for a cas
   * that precedes it in real time and might not fit into the linearization.
   */
  mustPrecede({ callAt }: Operation): boolean {
    for (const [{ returnAt }, { uncertainFrom }] of this.#waiting) {
      if (uncertainFrom !== null) return returnAt < callAt;
    }
    return false;
  }

  /** Must be called when operations are removed from the start of the order. */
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
