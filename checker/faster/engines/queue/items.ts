import { type JsonKey, jsonKey } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import type { ImpossibleDequeue, QueueItem } from '../../../core/models/fifo-queue/explain.ts';
import { foundEmpty } from '../../../core/models/fifo-queue/facts.ts';

import { countLeading } from '../../../count-leading.ts';

/** An enqueue paired with its dequeue. */
export interface Item extends QueueItem {
  /**
   * All enqueues and dequeues of this item's value, if that value was enqueued more than once. Null
   * if the value is unique.
   */
  readonly repeated: RepeatedValue | null;
}

/** A queue's history, arranged by the items that went through it. */
export interface Items {
  readonly items: readonly Item[];
  /** The dequeues that found the queue empty. */
  readonly emptyDequeues: readonly Operation[];
  /** The dequeues with an unknown outcome. Each may have removed an item. */
  readonly infoDequeues: readonly Operation[];
}

/** An item while its dequeue is still being looked for. */
interface Draft {
  readonly enqueue: Operation;
  dequeue: Operation | null;
  repeated: RepeatedValue | null;
}

/** The operations on a value that is enqueued more than once. Both lists are in call order. */
interface RepeatedValue {
  readonly enqueues: Operation[];
  /** The dequeues that returned the value. */
  readonly dequeues: Operation[];
}

/** Pairs each enqueue with the dequeue that returned its value. */
export function findItems(operations: readonly Operation[]): Items | ImpossibleDequeue {
  const drafts = draftItems(operations);
  const emptyDequeues: Operation[] = [];
  const infoDequeues: Operation[] = [];
  for (const operation of operations) {
    if (operation.f !== 'dequeue') continue;
    if (operation.outcome === 'info') infoDequeues.push(operation);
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
      for (const item of createRepeatedItems(repeated)) items.push(item);
    } else if (dequeue !== null || enqueue.outcome === 'ok') {
      // An info enqueue is left out if no dequeue returned its value.
      items.push(createItem(enqueue, dequeue));
    }
  }
  return { items, emptyDequeues, infoDequeues };
}

function draftItems(operations: readonly Operation[]): Map<JsonKey, Draft> {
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

/**
 * Records an answered dequeue under the value that it returned. Returns a conflict if the dequeue
 * is impossible.
 */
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

function createItem(enqueue: Operation, dequeue: Operation | null): Item {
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

/**
 * Returns one item for each copy of a value that was enqueued more than once. For example, the 2nd
 * copy of 7 enters the queue after enqueue(7) has been called twice, and before it has returned
 * twice.
 *
 * That call and that return may belong to different operations. So these items can prove a
 * violation, but cannot be used to build a linearization.
 */
function createRepeatedItems(repeated: RepeatedValue): Item[] {
  const { enqueues, dequeues } = repeated;
  const answered = enqueues.filter(({ outcome }) => outcome === 'ok');
  const enqueueReturns = sortReturns(answered);
  const dequeueReturns = sortReturns(dequeues);
  const items: Item[] = [];
  for (let n = 0; n < Math.max(answered.length, dequeues.length); n++) {
    const enqueue = enqueues[n] as Operation;
    const dequeue = dequeues[n] ?? null;
    const dequeueTo = dequeueReturns[n] ?? Number.POSITIVE_INFINITY;
    items.push({
      enqueue,
      dequeue,
      enqueueFrom: enqueue.callAt,
      enqueueTo: Math.min(enqueueReturns[n] ?? Number.POSITIVE_INFINITY, dequeueTo),
      dequeueFrom: Math.max(dequeue?.callAt ?? Number.POSITIVE_INFINITY, enqueue.callAt),
      dequeueTo,
      repeated,
    });
  }
  return items;
}

/** Returns a violation if the dequeues of a value ever outnumber its enqueues; otherwise null. */
function findSurplusDequeue({ enqueues, dequeues }: RepeatedValue): ImpossibleDequeue | null {
  const byReturn = dequeues.toSorted((a, b) => a.returnAt - b.returnAt);
  for (const [n, { returnAt, output: value = null }] of byReturn.entries()) {
    const enqueue = enqueues[n];
    if (enqueue !== undefined && enqueue.callAt <= returnAt) continue;
    const kind = enqueue === undefined ? 'too often' : 'too early';
    const culprits = [...enqueues.slice(0, n + 1), ...byReturn.slice(0, n + 1)];
    return { kind, value, culprits };
  }
  return null;
}

function sortReturns(operations: readonly Operation[]): number[] {
  return operations.map(({ returnAt }) => returnAt).sort((a, b) => a - b);
}

/**
 * For each value that was enqueued more than once, guesses which enqueue belongs to which dequeue.
 * Unique values guide the guess. If 7 was dequeued between the unique values 1 and 2, its enqueue
 * must fit between enqueue(1) and enqueue(2).
 *
 * @returns the items, each with its own operations; null if a dequeue has no matching enqueue
 */
export function pairRepeated(items: readonly Item[]): Item[] | null {
  const paired = items.filter(({ repeated }) => repeated === null);
  const findWindow = indexEnqueueWindows(paired.filter(({ dequeue }) => dequeue !== null));
  const values = new Set<RepeatedValue>();
  for (const { repeated } of items) if (repeated !== null) values.add(repeated);
  for (const { enqueues, dequeues } of values) {
    const left = new Set(enqueues.toSorted((a, b) => a.returnAt - b.returnAt));
    const last = dequeues.map((dequeue) => ({ dequeue, ...findWindow(dequeue) }));
    for (const { dequeue, from, to } of last.sort((a, b) => a.to - b.to)) {
      const enqueue = [...left].find(({ callAt, returnAt }) => callAt <= to && returnAt >= from);
      if (enqueue === undefined) return null;
      left.delete(enqueue);
      paired.push(createItem(enqueue, dequeue));
    }
    for (const enqueue of left)
      if (enqueue.outcome === 'ok') paired.push(createItem(enqueue, null));
  }
  return paired;
}

/**
 * Returns a function that tells, for a dequeue, when its item must have entered the queue. For
 * example, if the items were dequeued in the order 1, 7, 2, then 7 entered after 1 and before 2.
 */
function indexEnqueueWindows(
  items: readonly Item[],
): (dequeue: Operation) => { from: number; to: number } {
  const byEnd = items.toSorted((a, b) => a.dequeueTo - b.dequeueTo);
  const latest: number[] = [];
  for (const { enqueueFrom } of byEnd) {
    latest.push(Math.max(latest.at(-1) ?? Number.NEGATIVE_INFINITY, enqueueFrom));
  }
  const byBegin = items.toSorted((a, b) => b.dequeueFrom - a.dequeueFrom);
  const earliest: number[] = [];
  for (const { enqueueTo } of byBegin) {
    earliest.push(Math.min(earliest.at(-1) ?? Number.POSITIVE_INFINITY, enqueueTo));
  }
  return ({ callAt, returnAt }) => {
    const before = countLeading(
      byEnd.length,
      (position) => (byEnd[position] as Item).dequeueTo < callAt,
    );
    const after = countLeading(
      byBegin.length,
      (position) => (byBegin[position] as Item).dequeueFrom > returnAt,
    );
    return {
      from: latest[before - 1] ?? Number.NEGATIVE_INFINITY,
      to: Math.min(earliest[after - 1] ?? Number.POSITIVE_INFINITY, returnAt),
    };
  };
}
