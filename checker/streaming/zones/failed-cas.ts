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
  /** The value that the cas compared with. */
  readonly value: Json;
  /**
   * Where the linearization ended at the time the cas returned. From there on, it may have to
   * change to make room for the cas. Null if the cas fits into every linearization.
   */
  readonly uncertainFrom: Position | null;
}

/**
 * The failed cas operations that have returned but are not linearized yet. Each needs a position at
 * which the register does not hold the value that it expected. A cas is "uncertain" if the
 * linearization so far may have no such position. Operations that are appended after an uncertain
 * cas returned may have to be reordered.
 */
export class FailedCas {
  /** In the order of their returns. */
  readonly #waiting = new Map<Operation, WaitingCas>();

  get count(): number {
    return this.#waiting.size;
  }

  /**
   * The position from which the linearization may have to change to make room for a failed cas.
   * Null if every waiting cas is sure to fit.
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
   * Appends each waiting cas that can come next in the linearization. A cas can come next if
   * `held`, the register's value, is not the value that it expected. Also, all operations that
   * returned before its call must be linearized already.
   *
   * @param append adds the cas to the linearization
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
   * True if the given operation must wait for a failed cas: one that returned before the operation
   * was called, and that has no sure position in the linearization yet.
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
