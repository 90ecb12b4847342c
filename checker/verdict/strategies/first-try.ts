import type { Json } from '../../core/history/event.ts';
import type { JsonKey } from '../../core/history/json.ts';
import type { Operation } from '../../core/history/operation.ts';
import type { Rows } from '../../core/history/table/rows.ts';
import { type Model, REFUSED } from '../../core/models/model.ts';
import type { Memory } from '../../memory.ts';
import { STEPS_PER_YIELD, type Task, type Work } from './strategy.ts';

/**
 * The try begins with `first` steps, earns more for each operation of its longest order, and gives
 * up when all are spent. It can save at most `max`, so a violation late in a long history does not
 * keep it for long.
 */
const STEPS = { first: 200, perOrdered: 20, max: 200_000 };
/**
 * Steps from a number or a text are cheap, so there are more of them: at once for each operation
 * of the object, and later for each that is ordered. Every pending info operation multiplies the
 * dead ends, and halves the latter.
 */
const CHEAP_STEPS = { perOperation: 5, perOrdered: 160 };
/** A dead end counts as so many steps. An easy object has hardly any. */
const STEPS_PER_DEAD_END = 25;
/**
 * How many operations the try can take back. It also assumes that an info operation never took
 * effect if so many later ones did not need it. A power of two.
 */
const WINDOW = 256;
/** How many operations after a write are searched for a read. */
const MAX_LOOK_AHEAD = 32;
const BYTES_PER_STATE = 200;
const NEVER = Number.POSITIVE_INFINITY;

/** An operation in the list of those that have not taken effect, which is sorted by call. */
interface Entry {
  readonly operation: Operation;
  readonly position: number;
  readonly callAt: number;
  readonly returnAt: number;
  readonly isPure: boolean;
  /** A set of operations is known by the XOR of their hashes. */
  readonly hash: number;
  previous: Entry;
  /** Null until the next entry is needed. */
  next: Entry | null;
  stateBefore: Json;
}

/**
 * Finds the order of an easy object with the plain loop of Wing and Gong, which needs no
 * preparation. It never refutes, so a collision of hashes only leaves the object to the search.
 */
export function* tryFirst({ subject: { rows }, context: { model, memory } }: Task): Work {
  if (rows === undefined || rows.length === 0) return null;
  const attempt = new FirstTry(rows, model, memory);
  try {
    while (attempt.run(STEPS_PER_YIELD)) yield STEPS_PER_YIELD;
  } finally {
    attempt.freeMemory();
  }
  return attempt.isDone ? { kind: 'order', engine: 'search', order: attempt.order } : null;
}

/** A depth-first search that forgets all but the last `WINDOW` operations of its order. */
class FirstTry {
  /** The ids of the operations that have taken effect. */
  readonly order: number[] = [];
  isDone = false;
  readonly #rows: Rows;
  readonly #model: Model;
  readonly #memory: Memory;
  readonly #head: Entry;
  /** A ring of the entries that were last taken out of the list, by their depth. */
  readonly #taken: Entry[] = [];
  readonly #deadEnds = new Map<number, JsonKey[]>();
  #created = 0;
  /** How many info operations are in the list. */
  #infos = 0;
  #state: Json;
  #hash = 0;
  /** How many entries are out of the list, and the most that ever were. */
  #depth = 0;
  #maxDepth = 0;
  /** The last write that was tried at this depth. */
  #tried: Entry | null = null;
  #stepsLeft: number;
  #bytes = 0;

  constructor(rows: Rows, model: Model, memory: Memory) {
    this.#rows = rows;
    this.#model = model;
    this.#memory = memory;
    this.#state = model.init();
    const extra = isCheap(this.#state) ? CHEAP_STEPS.perOperation * rows.length : 0;
    this.#stepsLeft = Math.min(STEPS.max, STEPS.first + extra);
    this.#head = createEntry(rows.at(0), -1, true);
    this.#reserve(Math.min(rows.length, WINDOW) * estimateBytes(model.keyOf(this.#state)));
  }

  /** Takes about this many turns of the loop. Returns false when it is done, or has given up. */
  run(turns: number): boolean {
    const model = this.#model;
    for (let turn = 0; turn < turns; turn++) {
      if (this.#stepsLeft <= 0) return false;
      const entry = this.#choose();
      if (this.isDone) return false;
      if (entry === null) this.#backtrack();
      else if (entry.isPure || this.#isTooOld(entry)) this.#take(entry, this.#state);
      else {
        this.#tried = entry;
        const next = model.step(this.#state, entry.operation);
        if (next === REFUSED || !this.#mayLeadToRead(next, entry)) continue;
        if (!this.#deadEnds.get(this.#hash ^ entry.hash)?.includes(model.keyOf(next)))
          this.#take(entry, next);
      }
    }
    return true;
  }

  freeMemory(): void {
    this.#memory.giveBack(this.#bytes);
    this.#bytes = 0;
  }

  /** A read that fits goes first. Writes are tried in the order of their returns. */
  #choose(): Entry | null {
    const tried = this.#tried;
    let best: Entry | null = null;
    let until = NEVER;
    for (
      let entry = this.#findNext(this.#head);
      entry !== null && entry.callAt <= until;
      entry = this.#findNext(entry)
    ) {
      if (entry.returnAt < until) until = entry.returnAt;
      if (this.#isTooOld(entry)) return entry;
      if (!entry.isPure) {
        if ((tried === null || isBefore(tried, entry)) && (best === null || isBefore(entry, best)))
          best = entry;
      } else if (tried === null && this.#model.step(this.#state, entry.operation) !== REFUSED)
        return entry;
      this.#stepsLeft -= 1;
    }
    this.isDone = until === NEVER;
    return best;
  }

  /**
   * A list or a text must be a beginning of the next read's answer, unless a write can replace it
   * first. Without this rule, a wrong order of appends would show only at that read.
   */
  #mayLeadToRead(state: Json, write: Entry): boolean {
    const { growth } = this.#model;
    if (growth === undefined) return true;
    let read = this.#findNext(this.#head);
    for (; read !== null && !read.isPure; read = this.#findNext(read))
      if (read.position > write.position + MAX_LOOK_AHEAD) return true;
    if (read === null || growth.leadsTo(state, read.operation)) return true;
    let other = this.#findNext(this.#head);
    for (; other !== null && other.callAt <= read.returnAt; other = this.#findNext(other)) {
      const { operation } = other;
      this.#stepsLeft -= 1;
      if (other === write || !growth.replaces(operation)) continue;
      if (growth.leadsTo(growth.becomes(operation), read.operation)) return true;
    }
    return false;
  }

  #isTooOld({ returnAt, position }: Entry): boolean {
    return position + WINDOW < this.#depth && returnAt === NEVER;
  }

  #findNext(entry: Entry): Entry | null {
    if (entry.next !== null) return entry.next;
    if (this.#created === this.#rows.length) return null;
    const operation = this.#rows.at(this.#created);
    // The sub-operations of a drain must keep their order, which this loop does not know.
    if (operation.partOf !== undefined) this.#giveUp();
    entry.next = createEntry(operation, this.#created++, this.#model.isPure(operation), entry);
    if (entry.next.returnAt === NEVER) this.#infos += 1;
    return entry.next;
  }

  #take(entry: Entry, state: Json): void {
    const next = this.#findNext(entry);
    entry.previous.next = next;
    if (next !== null) next.previous = entry.previous;
    if (entry.returnAt === NEVER) this.#infos -= 1;
    if (!this.#isTooOld(entry)) this.order.push(entry.operation.id);
    entry.stateBefore = this.#state;
    this.#state = state;
    this.#hash ^= entry.hash;
    this.#tried = null;
    this.#taken[this.#depth++ & (WINDOW - 1)] = entry;
    if (this.#depth <= this.#maxDepth) return;
    this.#maxDepth = this.#depth;
    const extra = isCheap(state) ? CHEAP_STEPS.perOrdered >> Math.min(this.#infos, 31) : 0;
    this.#stepsLeft = Math.min(STEPS.max, this.#stepsLeft + STEPS.perOrdered + extra);
    if (this.#depth % WINDOW !== 0) return;
    this.#deadEnds.clear();
    this.freeMemory();
    this.#reserve(WINDOW * estimateBytes(this.#model.keyOf(state)));
  }

  /** Remembers a dead end, and takes back all operations up to the last write. */
  #backtrack(): void {
    const key = this.#model.keyOf(this.#state);
    this.#stepsLeft -= STEPS_PER_DEAD_END;
    this.#reserve(estimateBytes(key));
    if (this.#deadEnds.get(this.#hash)?.push(key) === undefined)
      this.#deadEnds.set(this.#hash, [key]);
    for (;;) {
      if (this.#depth === Math.max(0, this.#maxDepth - WINDOW)) return this.#giveUp();
      const entry = this.#taken[--this.#depth & (WINDOW - 1)] as Entry;
      entry.previous.next = entry;
      if (entry.next !== null) entry.next.previous = entry;
      if (entry.returnAt === NEVER) this.#infos += 1;
      this.#state = entry.stateBefore;
      this.#hash ^= entry.hash;
      this.#tried = entry;
      if (this.#isTooOld(entry)) continue;
      this.order.pop();
      if (!entry.isPure) return;
    }
  }

  #reserve(bytes: number): void {
    if (this.#memory.take(bytes)) this.#bytes += bytes;
    else this.#giveUp();
  }

  #giveUp(): void {
    this.#stepsLeft = Number.NEGATIVE_INFINITY;
  }
}

function createEntry(operation: Operation, position: number, isPure: boolean, last?: Entry): Entry {
  const { callAt, returnAt } = operation;
  const mixed = Math.imul(position + 1, 0x9e3779b1);
  const hash = Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b) >> 2;
  const previous = last as Entry;
  return {
    operation,
    position,
    callAt,
    returnAt,
    isPure,
    hash,
    previous,
    next: null,
    stateBefore: null,
  };
}

function isCheap(state: Json): boolean {
  return typeof state !== 'object' || state === null;
}

function isBefore(a: Entry, b: Entry): boolean {
  return a.returnAt < b.returnAt || (a.returnAt === b.returnAt && a.position < b.position);
}

/** A character takes two bytes, in the key and in the state. */
function estimateBytes(key: JsonKey): number {
  return BYTES_PER_STATE + (typeof key === 'string' ? 4 * key.length : 0);
}
