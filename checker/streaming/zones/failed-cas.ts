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
   * The position from which the linearization may need reordering to make this cas fit. Null if the
   * cas is sure to fit.
   */
  readonly uncertainFrom: Position | null;
}

/**
 * The failed cas operations that have returned but are not linearized yet. Each waits for a moment
 * when the register differs from its expected value, which explains why it failed.
 */
export class FailedCas {
  /** The failed cas operations that are not linearized yet, sorted by return time. */
  readonly #waiting = new Map<Operation, WaitingCas>();

  get count(): number {
    return this.#waiting.size;
  }

  /**
   * The position from which the linearization may need reordering to make a failed cas fit. Null if
   * every failed cas is sure to fit.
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
   * Calls `append` for each failed cas that can come next in the linearization. Such a cas expected
   * a value other than `held`, and all operations that precede it are already linearized.
   *
   * @param held the register's current value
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
   * True if a failed cas has to be linearized before the given operation, because it returned
   * before that operation was called. Ignores each cas that is sure to fit.
   */
  mustPrecede({ callAt }: Operation): boolean {
    for (const [{ returnAt }, { uncertainFrom }] of this.#waiting) {
      if (uncertainFrom !== null) return returnAt < callAt;
    }
    return false;
  }

  /** Adjusts the stored positions after the linearization drops its first `removed` operations. */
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
