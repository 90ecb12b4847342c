import { type JsonKey, jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import type { ImpossibleDequeue, QueueItem } from '../../models/fifo-queue/explain.ts';
import { foundEmpty } from '../../models/fifo-queue/facts.ts';
import { findSurplusDequeue, itemsOf, type RepeatedValue } from './repeated-value.ts';

/** An item of the queue, as this engine pairs it. */
export interface Item extends QueueItem {
  /**
   * All operations on the item's value if it is enqueued more than once, else null. Which two of them
   * belong to this item is guessed by `pairRepeated`.
   */
  readonly repeated: RepeatedValue | null;
}

export interface Items {
  readonly items: readonly Item[];
  /** The dequeues that found the queue empty. */
  readonly emptyDequeues: readonly Operation[];
  /** Each of them may have taken an item that no answered dequeue returned. */
  readonly crashedDequeues: readonly Operation[];
}

interface Draft {
  readonly enqueue: Operation;
  dequeue: Operation | null;
  repeated: RepeatedValue | null;
}

/** Pairs each enqueue with the dequeue that returned its value. */
export function findItems(operations: readonly Operation[]): Items | ImpossibleDequeue {
  const drafts = draftsOf(operations);
  const emptyDequeues: Operation[] = [];
  const crashedDequeues: Operation[] = [];
  for (const operation of operations) {
    if (operation.f !== 'dequeue') continue;
    if (operation.outcome === 'info') crashedDequeues.push(operation);
    else if (foundEmpty(operation)) emptyDequeues.push(operation);
    else {
      const impossible = addDequeue(drafts, operation);
      if (impossible !== null) return impossible;
    }
  }
  const items: Item[] = [];
  for (const { enqueue, dequeue, repeated } of drafts.values()) {
    if (repeated !== null) {
      const impossible = findSurplusDequeue(repeated);
      if (impossible !== null) return impossible;
      for (const one of itemsOf(repeated)) items.push(one);
    } else if (dequeue !== null || enqueue.outcome === 'ok') {
      // A crashed enqueue is left out if no dequeue returned its value.
      items.push(itemOf(enqueue, dequeue));
    }
  }
  return { items, emptyDequeues, crashedDequeues };
}

function draftsOf(operations: readonly Operation[]): Map<JsonKey, Draft> {
  const drafts = new Map<JsonKey, Draft>();
  for (const enqueue of operations) {
    if (enqueue.f !== 'enqueue') continue;
    const value = jsonKey(enqueue.input ?? null);
    const known = drafts.get(value);
    if (known === undefined) drafts.set(value, { enqueue, dequeue: null, repeated: null });
    else {
      known.repeated ??= { enqueues: [known.enqueue], dequeues: [] };
      known.repeated.enqueues.push(enqueue);
    }
  }
  return drafts;
}

/** Adds an answered dequeue to the draft of its value; returns what is wrong if that is impossible. */
function addDequeue(
  drafts: ReadonlyMap<JsonKey, Draft>,
  operation: Operation,
): ImpossibleDequeue | null {
  const value = operation.output ?? null;
  const draft = drafts.get(jsonKey(value));
  if (draft === undefined) return { kind: 'never enqueued', value, culprits: [operation] };
  if (draft.repeated !== null) {
    draft.repeated.dequeues.push(operation);
    return null;
  }
  const { enqueue, dequeue } = draft;
  const culprits = [enqueue, operation];
  if (dequeue !== null) return { kind: 'too often', value, culprits: [...culprits, dequeue] };
  if (operation.returnAt < enqueue.callAt) return { kind: 'too early', value, culprits };
  draft.dequeue = operation;
  return null;
}

export function itemOf(enqueue: Operation, dequeue: Operation | null): Item {
  const dequeueTo = dequeue?.returnAt ?? Number.POSITIVE_INFINITY;
  return {
    enqueue,
    dequeue,
    enqueueFrom: enqueue.callAt,
    enqueueTo: Math.min(enqueue.returnAt, dequeueTo),
    dequeueFrom: Math.max(dequeue?.callAt ?? Number.POSITIVE_INFINITY, enqueue.callAt),
    dequeueTo,
    repeated: null,
  };
}
