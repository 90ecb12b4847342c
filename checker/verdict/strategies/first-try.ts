import type { Json } from '../../core/history/event.ts';
import type { JsonKey } from '../../core/history/json.ts';
import type { Operation } from '../../core/history/operation.ts';
import type { Rows } from '../../core/history/table/rows.ts';
import { isBuiltIn } from '../../core/models/index.ts';
import { type Model, REFUSED } from '../../core/models/model.ts';
import type { Task, Work } from './strategy.ts';

/** The try cannot be interrupted, so it must stay short. */
const MAX_OPERATIONS = 2_000;
/**
 * It gives up after so many steps, plus some for each operation of its longest order. The steps
 * of a register are cheap, so it gets `extra` for each. Every info operation multiplies the dead
 * ends, and halves `extra`.
 */
const STEPS = { first: 400, perOperation: 20, extra: 160 };
/** A dead end counts as so many steps. An easy object has hardly any. */
const STEPS_PER_DEAD_END = 25;
const BYTES_PER_OPERATION = 200;
const NEVER = Number.POSITIVE_INFINITY;

/** An operation in the list of those that have not taken effect, which is sorted by call. */
interface Entry {
  readonly operation: Operation;
  readonly callAt: number;
  readonly returnAt: number;
  readonly isPure: boolean;
  /** A set of operations is known by the XOR of their hashes. */
  readonly hash: number;
  previous: Entry;
  next: Entry | null;
  stateBefore: Json;
}

/**
 * Finds the order of an easy object with the plain loop of Wing and Gong, which needs no
 * preparation. It never refutes, so a collision of hashes only leaves the object to the search.
 */
export function* tryFirst({ subject: { rows }, context: { model, memory } }: Task): Work {
  if (rows === undefined || rows.length > MAX_OPERATIONS || !isBuiltIn(model)) return null;
  const bytes = rows.length * BYTES_PER_OPERATION;
  if (bytes === 0 || !memory.take(bytes)) return null;
  const head = link(rows, model);
  const order = head && findOrder(head, model);
  memory.giveBack(bytes);
  if (order !== null) return { kind: 'order', engine: 'search', order };
  yield STEPS.first;
  return null;
}

/** Returns an entry before the first operation, or null if there are sub-operations. */
function link(rows: Rows, model: Model): Entry | null {
  const head = createEntry(rows.at(0), true, 0);
  for (let position = 0, last = head; position < rows.length; position++) {
    const operation = rows.at(position);
    if (operation.partOf !== undefined) return null;
    last.next = createEntry(operation, model.isPure(operation), position + 1, last);
    last = last.next;
  }
  return head;
}

function createEntry(operation: Operation, isPure: boolean, seed: number, last?: Entry): Entry {
  const { callAt, returnAt } = operation;
  const mixed = Math.imul(seed, 0x9e3779b1);
  const hash = Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b) >> 2;
  const previous = last as Entry;
  return { operation, callAt, returnAt, isPure, hash, previous, next: null, stateBefore: null };
}

function findOrder(head: Entry, model: Model): number[] | null {
  const order: Entry[] = [];
  const deadEnds = new Map<number, JsonKey[]>();
  let state = model.init();
  let hash = 0;
  let longest = 0;
  let extra = model.holding !== undefined && model.growth === undefined ? STEPS.extra : 0;
  for (let entry = head.next; entry !== null; entry = entry.next)
    if (entry.returnAt === NEVER) extra >>= 1;
  /** The last write that was tried after `order`. */
  let tried: Entry | null = null;
  for (let steps = 0; steps < STEPS.first + (STEPS.perOperation + extra) * longest; ) {
    // A read that fits goes first. Writes are tried in the order of their returns.
    let best: Entry | null = null;
    let until = NEVER;
    for (
      let entry = head.next;
      entry !== null && entry.callAt <= until;
      entry = entry.next, steps++
    ) {
      if (entry.returnAt < until) until = entry.returnAt;
      if (!entry.isPure) {
        if ((tried === null || isBefore(tried, entry)) && (best === null || isBefore(entry, best)))
          best = entry;
      } else if (tried === null && model.step(state, entry.operation) !== REFUSED) {
        best = entry;
        break;
      }
    }
    if (until === NEVER) return order.map(({ operation }) => operation.id);
    if (best === null) {
      steps += STEPS_PER_DEAD_END;
      deadEnds.set(hash, [model.keyOf(state), ...(deadEnds.get(hash) ?? [])]);
      do {
        tried = order.pop() ?? null;
        if (tried === null) return null;
        tried.previous.next = tried;
        if (tried.next !== null) tried.next.previous = tried;
        state = tried.stateBefore;
        hash ^= tried.hash;
      } while (tried.isPure);
      continue;
    }
    const next = best.isPure ? state : model.step(state, best.operation);
    tried = best;
    if (next === REFUSED) continue;
    if (!best.isPure && deadEnds.get(hash ^ best.hash)?.includes(model.keyOf(next))) continue;
    best.previous.next = best.next;
    if (best.next !== null) best.next.previous = best.previous;
    best.stateBefore = state;
    state = next;
    hash ^= best.hash;
    tried = null;
    longest = Math.max(longest, order.push(best));
  }
  return null;
}

function isBefore(a: Entry, b: Entry): boolean {
  return a.returnAt < b.returnAt || (a.returnAt === b.returnAt && a.hash < b.hash);
}
