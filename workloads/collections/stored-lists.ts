import type { Json } from '../../checker/core/history/event.ts';
import { nameOf } from '../../checker/core/history/json.ts';
import type { Completion, Invocation, Session } from '../workload.ts';

/** How often a change is attempted if others change the list at the same time. */
const MAX_ATTEMPTS = 10;

/** What an operation makes of a list, and what it answers. Without `next`, it only reads. */
type Change = (list: readonly Json[], value: Json) => { next?: readonly Json[]; answer: Json };

const append: Change = (list, value) => ({ next: [...list, value], answer: value });

const CHANGES: Readonly<Record<string, Change>> = {
  add: append,
  enqueue: append,
  read: (list) => ({ answer: list }),
  dequeue: ([first, ...next]) => (first === undefined ? { answer: null } : { next, answer: first }),
  drain: (list) => (list.length === 0 ? { answer: [] } : { next: [], answer: list }),
};

/**
 * Implements sets and queues with reads and compare-and-set. A list is stored as a text like
 * `list 1 2`, which every store can compare.
 */
export function useStoredLists(store: Session): Session {
  return { invoke: (operation) => change(store, operation) };
}

async function change(store: Session, { f, key = '', value }: Invocation): Promise<Completion> {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const before = await store.invoke({ f: 'read', key, value: null });
    if (before.type !== 'ok') return { ...before, type: 'fail', value };
    const { next, answer } = (CHANGES[f] as Change)(parseList(before.value), value);
    if (next === undefined) return { ...before, value: answer };
    const text = ['list', ...next].join(' ');
    const swap = await store.invoke({ f: 'cas', key, value: [before.value, text] });
    if (swap.error !== 'mismatch') return { ...swap, value: swap.type === 'ok' ? answer : value };
  }
  return { type: 'fail', value, error: 'other clients changed the key during each attempt' };
}

/** Anything that no client wrote becomes an element, so that the check reports it as made up. */
function parseList(stored: Json): readonly Json[] {
  if (stored === null) return [];
  const words = nameOf(stored).split(' ');
  if (words[0] !== 'list') return [nameOf(stored)];
  return words.slice(1).map((word) => (/^\d+$/.test(word) ? Number(word) : word));
}
