/**
 * One operation of a history can stand for several sub-operations. For example, draining a queue is
 * a series of dequeues. The checker orders the sub-operations, but its results refer to the
 * original, which is called the recorded operation.
 *
 * The first sub-operation keeps the id of the recorded operation. The others get negative ids,
 * which no event has.
 */
import type { Operation } from './operation.ts';

/**
 * The first id for new sub-operations; later ids count down. It is not -1, because
 * `models/state-operations.ts` uses that id.
 */
const FIRST_EXTRA_ID = -2;

/** The ids are unique within one object, such as one queue. */
export class SubOperationIds {
  #nextId = FIRST_EXTRA_ID;

  /**
   * @param parts what it was split into, such as dequeues, in the order in which they take effect
   */
  assign(recorded: Operation, parts: readonly Operation[]): Operation[] {
    return parts.map((part, index) => ({
      ...part,
      id: index === 0 ? recorded.id : this.#nextId--,
      partOf: { id: recorded.id, index },
    }));
  }
}

/**
 * Returns a copy of the operation that must take effect after the original: its `partOf.index` is
 * higher by 1. The copy has a new id, which no operation in `others` uses.
 */
export function createSuccessor(operation: Operation, others: readonly Operation[]): Operation {
  const id = others.reduce((unused, other) => Math.min(unused, other.id - 1), FIRST_EXTRA_ID);
  return {
    ...operation,
    id,
    partOf: { id: recordedId(operation), index: partIndex(operation) + 1 },
  };
}

export function isRecordedId(id: number): boolean {
  return id >= 0;
}

export function recordedId(operation: Operation): number {
  return operation.partOf?.id ?? operation.id;
}

export function partIndex(operation: Operation): number {
  return operation.partOf?.index ?? 0;
}

export function compareRecorded(a: Operation, b: Operation): number {
  return recordedId(a) - recordedId(b) || partIndex(a) - partIndex(b);
}

/** @param operations must include every operation that `ids` refers to */
export function toRecordedIds(
  ids: readonly number[],
  operations: Iterable<Operation>,
): readonly number[] {
  if (ids.every(isRecordedId)) return ids;
  const recorded = new Map<number, number>();
  for (const operation of operations) recorded.set(operation.id, recordedId(operation));
  return [...new Set(ids.map((id) => recorded.get(id) ?? id))];
}
