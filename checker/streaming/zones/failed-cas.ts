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
  /** The end of the order when the cas returned; null if the cas fits into every order. */
  readonly uncertainFrom: Position | null;
}

/**
 * The failed cas operations that have returned but are not in the order yet. A cas is uncertain if
 * it may not fit into the order being built. While one is, everything appended since its return may
 * have to be reordered.
 */
export class FailedCas {
  /** In the order of their returns. */
  readonly #waiting = new Map<Operation, WaitingCas>();

  get count(): number {
    return this.#waiting.size;
  }

  /** The position from which the order may have to change; null if no cas is uncertain. */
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
   * Appends each waiting cas that can come next. The register must hold a different value than the
   * cas expected, and all operations that precede the cas must be in the order already.
   *
   * @param append adds the cas to the order
   * @param oldestReturn the earliest return of an operation that is not in the order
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

  /** True if an uncertain cas returned before this operation was called, and so must come first. */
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
