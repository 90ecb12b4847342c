import type { Operation } from '../history/operation.ts';
import { isRecordedId, recordedId } from '../history/sub-operations.ts';
import { NONE } from './short-code.ts';

/**
 * The sub-operations of one recorded operation form a sequence: they overlap, but must take effect
 * in their order. Operations are identified by their positions.
 */
export class Sequences {
  readonly #next = new Map<number, number>();
  readonly #followers = new Set<number>();

  constructor(operations: readonly Operation[]) {
    const last = new Map<number, number>();
    for (const [position, operation] of operations.entries()) {
      const recorded = recordedId(operation);
      const previous = last.get(recorded);
      last.set(recorded, position);
      if (previous === undefined) continue;
      this.#next.set(previous, position);
      this.#followers.add(position);
    }
  }

  /** The operation that comes right after this one in its sequence, or NONE. */
  next(position: number): number {
    return this.#next.get(position) ?? NONE;
  }

  /** Whether another operation must take effect before this one. */
  follows(position: number): boolean {
    return this.#followers.has(position);
  }

  /** Whether the operation belongs to a sequence. */
  isOrdered(position: number): boolean {
    return this.#followers.has(position) || this.#next.has(position);
  }
}

/** @returns null if there is none */
export function findSequences(operations: readonly Operation[]): Sequences | null {
  // This is called for every search, and a loop is faster than `every`.
  for (const { id } of operations) if (!isRecordedId(id)) return new Sequences(operations);
  return null;
}
