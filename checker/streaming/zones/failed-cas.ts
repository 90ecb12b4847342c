import type { Json } from '../../history/event.ts';
import { sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';

/** A point in a register's linearization, and the value that the register holds there. */
export interface Position {
  /** An index into the unverified part of the linearization. */
  readonly at: number;
  readonly held: Json;
}

interface WaitingCas {
  /** The value that the cas expected. */
  readonly value: Json;
  /**
   * How far the linearization had been built when this cas returned. Operations beyond that point
   * may need reordering to explain why it failed. Null if the cas is sure to be linearizable.
   */
  readonly uncertainFrom: Position | null;
}

/**
 * The failed cas operations that have returned but are not linearized yet. For example, a failed
 * cas(1, 2) waits here until the register holds a value other than 1.
 */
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
   * Passes to `append` each failed cas that can be linearized now. A cas qualifies if its expected
   * value differs from `held`, and all operations that precede it are linearized.
   *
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
   * True if the operation must wait for a failed cas that precedes it in real time. Only a cas that
   * may turn out not to be linearizable makes operations wait.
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
