import type { Json } from '../../history/event.ts';
import { type JsonKey, jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import type { Outlook } from '../hints.ts';
import { foundEmpty } from './facts.ts';

/** The step limit for `findWrongEmpty`, which takes quadratic time. */
const MAX_EMPTY_CHECK_STEPS = 5_000_000;

/** Statistics on the enqueues and dequeues of one value. */
interface QueueValue {
  /**
   * The deadlines (return times) of the dequeues that returned this value, earliest first, as
   * indexes into `Deadlines`. The first enqueue of 5 serves the first dequeue of 5, and so on.
   */
  readonly deadlines: number[];
  /** The number of enqueues of this value in the order built so far. */
  enqueued: number;
  /**
   * How many dequeues that returned this value were called by the time `Deadlines.first`. That is
   * the earliest return of a dequeue that the order built so far cannot serve yet.
   */
  takers: number;
  /**
   * How many copies of this value info dequeues may take. For example, if the whole history has
   * three enqueues of 5, and two dequeues returned 5, then one copy is spare.
   */
  spare: number;
  /** How many copies of this value were taken by info dequeues in the order built so far. */
  lost: number;
  /** The time at which the last answered dequeue of this value returned. */
  lastAt: number;
}

export function createQueueOutlook(operations: readonly Operation[]): Outlook {
  return new QueueOutlook(operations);
}

/**
 * The search's look-ahead for a queue. It refuses an enqueue whose item would block a dequeue.
 *
 * Each answered dequeue sets a *deadline*: its return time. A dequeue of 5 needs an enqueue of 5 by
 * then, and a dequeue of null needs an empty queue. A deadline is *met* once the order built so far
 * provides what the dequeue needs.
 *
 * Suppose that the earliest unmet deadline belongs to a dequeue of 5:
 *
 * 1. Every item enqueued so far is ahead of 5, so it must leave the queue by that deadline.
 * 2. So each item needs its own dequeue, called by that deadline.
 * 3. That dequeue must have returned the item's value, or be `info`.
 */
class QueueOutlook implements Outlook {
  refusedForAt: number = Number.NEGATIVE_INFINITY;
  readonly isHopeless: boolean;
  readonly #operations: readonly Operation[];
  readonly #valueByIndex: readonly (QueueValue | null)[];
  readonly #deadlines: Deadlines;
  /** For each answered dequeue, where to find its deadline in `#deadlines`. */
  readonly #deadlineByIndex = new Map<number, number>();
  /** The indexes of all dequeues except those that found the queue empty, in call order. */
  readonly #takers: readonly number[];
  /** How many of `#takers` were called at or before the earliest unmet deadline. */
  #called = 0;
  /** How many info dequeues were called at or before the earliest unmet deadline. */
  #infos = 0;
  /**
   * How many enqueued items need an info dequeue to remove them, because no answered dequeue can
   * do so by the earliest unmet deadline.
   */
  #needInfo = 0;
  /** The values enqueued so far, in order. The first `#dequeued` of them have left the queue. */
  readonly #enqueued: QueueValue[] = [];
  #dequeued = 0;

  constructor(operations: readonly Operation[]) {
    this.#operations = operations;
    const wrongAt = findWrongEmpty(operations);
    this.isHopeless = wrongAt !== null;
    if (wrongAt !== null) this.refusedForAt = wrongAt;
    this.#valueByIndex = collectValues(operations);
    const dequeues = [...operations.keys()].filter((index) => operations[index]?.f === 'dequeue');
    this.#takers = dequeues.filter((index) => !foundEmpty(operations[index] as Operation));
    const getReturnTime = (index: number) => operations[index]?.returnAt as number;
    const byReturn = dequeues
      .filter((index) => getReturnTime(index) !== Number.POSITIVE_INFINITY)
      .sort((a, b) => getReturnTime(a) - getReturnTime(b));
    this.#deadlines = new Deadlines(byReturn.map(getReturnTime));
    for (const [deadline, index] of byReturn.entries()) {
      this.#deadlineByIndex.set(index, deadline);
      this.#valueByIndex[index]?.deadlines.push(deadline);
    }
    this.#countCalled();
  }

  count(index: number, change: 1 | -1): void {
    const value = this.#valueByIndex[index] ?? null;
    if (this.#operations[index]?.f === 'dequeue') {
      const deadline = this.#deadlineByIndex.get(index);
      if (value === null && deadline !== undefined) this.#meet(deadline, change);
      else this.#dequeue(value === null, change);
    } else if (value !== null) this.#enqueue(value, change);
  }

  allows(_: Json, index: number): boolean {
    if (this.#operations[index]?.f === 'enqueue')
      return this.#mayEnqueue(this.#valueByIndex[index] as QueueValue);
    // An info dequeue must not take an item that an answered dequeue needs.
    return this.#deadlineByIndex.has(index) || this.#mayLose(this.#enqueued[this.#dequeued]);
  }

  #mayEnqueue({ enqueued, takers, spare, lastAt }: QueueValue): boolean {
    const { first } = this.#deadlines;
    if (first === Number.POSITIVE_INFINITY || enqueued < takers) return true;
    if (enqueued + 1 - takers > spare) return this.#refuse(Math.max(first, lastAt));
    return this.#needInfo < this.#infos || this.#refuse(first);
  }

  /** True if an info dequeue may take `value`: enough copies remain for the answered dequeues. */
  #mayLose(value: QueueValue | undefined): boolean {
    return value === undefined || value.lost < value.spare || this.#refuse(value.lastAt);
  }

  #enqueue(value: QueueValue, change: 1 | -1): void {
    const before = change === 1 ? value.enqueued : value.enqueued - 1;
    if (before >= value.takers) this.#needInfo += change;
    value.enqueued += change;
    if (change === 1) this.#enqueued.push(value);
    else this.#enqueued.pop();
    const deadline = value.deadlines[before];
    if (deadline !== undefined) this.#meet(deadline, change);
  }

  #dequeue(isInfo: boolean, change: 1 | -1): void {
    if (change === -1) this.#dequeued -= 1;
    const value = this.#enqueued[this.#dequeued];
    if (isInfo && value !== undefined) value.lost += change;
    if (change === 1) this.#dequeued += 1;
  }

  #meet(deadline: number, change: 1 | -1): void {
    this.#deadlines.meet(deadline, change);
    this.#countCalled();
  }

  /** Recounts the dequeues that began no later than the earliest unmet deadline. */
  #countCalled(): void {
    const { first } = this.#deadlines;
    while (this.#called < this.#takers.length && this.#getCallTime(this.#called) <= first) {
      this.#countTaker(this.#called, 1);
      this.#called += 1;
    }
    while (this.#called > 0 && this.#getCallTime(this.#called - 1) > first) {
      this.#called -= 1;
      this.#countTaker(this.#called, -1);
    }
  }

  #getCallTime(taker: number): number {
    return this.#operations[this.#takers[taker] as number]?.callAt as number;
  }

  #countTaker(taker: number, change: 1 | -1): void {
    const value = this.#valueByIndex[this.#takers[taker] as number] ?? null;
    if (value === null) {
      this.#infos += change;
      return;
    }
    const before = change === 1 ? value.takers : value.takers - 1;
    if (value.enqueued > before) this.#needInfo -= change;
    value.takers += change;
  }

  #refuse(until: number): false {
    this.refusedForAt = Math.max(this.refusedForAt, until);
    return false;
  }
}

/**
 * Finds dequeues that reported an empty queue although some items must still have been in it. The
 * queue engine has its own version of this test, `findLeftOver`.
 *
 * @returns the earliest return time of such a dequeue, or null if there is none
 */
function findWrongEmpty(operations: readonly Operation[]): number | null {
  const empties = operations.filter(foundEmpty);
  if (empties.length * operations.length > MAX_EMPTY_CHECK_STEPS) return null;
  const wrong = empties.filter((empty) => {
    const left = new Map<JsonKey, number>();
    let info = 0;
    for (const operation of operations) {
      const isBefore = operation.outcome === 'ok' && operation.returnAt < empty.callAt;
      const value = jsonKey(
        (operation.f === 'enqueue' ? operation.input : operation.output) ?? null,
      );
      if (operation.f === 'enqueue') {
        if (isBefore) left.set(value, (left.get(value) ?? 0) + 1);
      } else if (operation.callAt <= empty.returnAt && !foundEmpty(operation)) {
        if (operation.output === undefined) info += 1;
        else left.set(value, (left.get(value) ?? 0) - 1);
      }
    }
    return [...left.values()].reduce((sum, count) => sum + Math.max(0, count), 0) > info;
  });
  return wrong.length === 0
    ? null
    : wrong.reduce((at, { returnAt }) => Math.min(at, returnAt), Infinity);
}

/**
 * Returns each operation's `QueueValue`. Operations on the same value share one. A dequeue gets
 * null if it is `info` or found the queue empty.
 */
function collectValues(operations: readonly Operation[]): readonly (QueueValue | null)[] {
  const values = new Map<JsonKey, QueueValue>();
  return operations.map((operation) => {
    const { f, input, output, outcome, returnAt } = operation;
    const isEnqueue = f === 'enqueue';
    if (!isEnqueue && (outcome !== 'ok' || foundEmpty(operation))) return null;
    const value = findOrAdd(values, isEnqueue ? input : output);
    value.spare += isEnqueue ? 1 : -1;
    if (!isEnqueue) value.lastAt = Math.max(value.lastAt, returnAt);
    return value;
  });
}

function findOrAdd(values: Map<JsonKey, QueueValue>, json: Json | undefined): QueueValue {
  const key = jsonKey(json ?? null);
  const known = values.get(key);
  if (known !== undefined) return known;
  const value: QueueValue = {
    deadlines: [],
    enqueued: 0,
    takers: 0,
    spare: 0,
    lost: 0,
    lastAt: Number.NEGATIVE_INFINITY,
  };
  values.set(key, value);
  return value;
}

/**
 * Tracks the deadlines: the return times of the answered dequeues. The deadline of a dequeue of 5
 * is *met* once the order built so far has an enqueue of 5 for that dequeue.
 */
class Deadlines {
  readonly #times: readonly number[];
  readonly #isMet: boolean[];
  #first = 0;

  /** @param times the return times of the answered dequeues, in ascending order */
  constructor(times: readonly number[]) {
    this.#times = times;
    this.#isMet = times.map(() => false);
  }

  /** The time of the first deadline that is not met; Infinity if all are met. */
  get first(): number {
    return this.#times[this.#first] ?? Number.POSITIVE_INFINITY;
  }

  /** Marks a deadline as met if `change` is 1, and undoes that if `change` is -1. */
  meet(deadline: number, change: 1 | -1): void {
    this.#isMet[deadline] = change === 1;
    if (change === -1) this.#first = Math.min(this.#first, deadline);
    while (this.#isMet[this.#first] === true) this.#first += 1;
  }
}
