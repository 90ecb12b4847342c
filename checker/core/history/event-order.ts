import type { RecordedEvent } from './event.ts';
import { FLOAT_ZERO, findShapeProblem, readValidIndex } from './event-shape.ts';
import { HistoryError } from './history-error.ts';

/** A call that follows a return at time 0 is moved to this time, in nanoseconds. */
const STEP_AFTER_ZERO = 1e-9;
/** A double preserves this many significant decimal digits. */
const EXACT_DIGITS = 15;

/**
 * Checks that the events of a history are consistent:
 *
 * - Each of the fields `time`, `recorder` and `key` is set on all events or on none.
 * - Events arrive in order of index and time, unless the caller will sort them by time.
 */
export class EventOrder {
  /** Whether any event arrived out of order. If so, the history must be sorted by time. */
  isUnsorted = false;
  /** Whether events have a time; null before the first event. */
  hasTimes: boolean | null = null;
  /** The position of the last event, from 1. In a JSON Lines file, this is the event's line. */
  line = 0;
  /** The `index` of the last event. If it has none, this is its position from 0. */
  index = -1;
  /**
   * The time of the last event, or its index if the history has no times. If a call follows a
   * return with the same time, say 20, the call may get 20.000000000000004. That keeps the two
   * operations from counting as concurrent.
   */
  at: number = FLOAT_ZERO;
  #lastReturnAt = Number.NEGATIVE_INFINITY;
  #hasRecorders: boolean | null = null;
  #hasKeys: boolean | null = null;
  #lastTime = FLOAT_ZERO;
  readonly #openCallAt: (process: number | string) => number | undefined;
  readonly #canSort: boolean;

  /**
   * @param openCallAt returns the call time of a process's pending operation, if it has one
   * @param canSort whether to accept events out of time order. The caller must then sort them.
   */
  constructor(openCallAt: (process: number | string) => number | undefined, canSort: boolean) {
    this.#openCallAt = openCallAt;
    this.#canSort = canSort;
  }

  /** @throws HistoryError if the event has the wrong shape, or does not fit the events before it */
  check(event: RecordedEvent): void {
    const problem = findShapeProblem(event);
    if (problem !== null)
      throw new HistoryError(this.line + 1, readValidIndex(event, this.line), problem);
    this.checkShaped(event);
  }

  /** Like `check`, but does not validate the types of the event's fields. */
  checkShaped(event: RecordedEvent): void {
    this.#checkIndex(event, event.index ?? this.line);
    const hasRecorder = event.recorder !== undefined;
    const hasTime = event.time !== undefined;
    this.#hasRecorders ??= hasRecorder;
    this.hasTimes ??= hasTime;
    if (this.#hasRecorders !== hasRecorder) this.#refuseMixed(event, 'recorder');
    if (this.hasTimes !== hasTime) this.#refuseMixed(event, 'time');
    this.at = event.time === undefined ? this.index : this.#checkTime(event, event.time);
    if (event.process === 'nemesis') return;
    this.#hasKeys ??= event.key !== undefined;
    if (this.#hasKeys !== (event.key !== undefined)) this.#refuseMixed(event, 'key');
  }

  /** Throws a `HistoryError` about the event that was checked last. */
  refuse(problem: string): never {
    throw new HistoryError(this.line, this.index, problem);
  }

  #checkIndex(event: RecordedEvent, index: number): void {
    const last = this.index;
    this.index = index;
    this.line += 1;
    if (index <= last && this.#canSort && event.time !== undefined) {
      this.isUnsorted = true;
    } else if (index <= last) {
      const how = index === last ? 'is used twice' : `comes after ${last}`;
      this.refuse(`index ${index} ${how}; expected indices to increase`);
    }
  }

  #refuseMixed(event: RecordedEvent, field: 'recorder' | 'time' | 'key'): never {
    const [has, had] = event[field] === undefined ? ['no', 'one'] : ['a', 'none'];
    const [earlier, all] = field === 'key' ? ['operations', 'all'] : ['events', 'all events'];
    return this.refuse(
      `has ${has} ${field}, earlier ${earlier} had ${had}; expected ${all} or none`,
    );
  }

  /** Returns the value for `at`. */
  #checkTime(event: RecordedEvent, time: number): number {
    const last = this.#lastTime;
    if (time < last) this.#noteFall(event, time, last);
    this.#lastTime = time;
    if (this.#hasRecorders === true || this.isUnsorted) return this.#requireExact(time);
    const at = Math.max(time, this.at);
    if (event.type === 'invoke') return at === this.#lastReturnAt ? justAfter(at) : at;
    if (event.type !== 'info') this.#lastReturnAt = at;
    return at;
  }

  /**
   * Rejects times above 2^53, because JavaScript rounds them. Rounding can make a return and a
   * later call look concurrent, which can hide a violation.
   */
  #requireExact(time: number): number {
    if (time <= Number.MAX_SAFE_INTEGER) return time;
    const problem = `time ${time} is above 2^53 and has lost its last digits`;
    return this.refuse(`${problem}; expected nanoseconds since the start of the run`);
  }

  #noteFall(event: RecordedEvent, time: number, last: number): void {
    const { process, type } = event;
    const callAt =
      process === 'nemesis' || type === 'invoke' ? undefined : this.#openCallAt(process);
    if (callAt !== undefined && time < callAt) {
      const what = `returns at ${time} ns, before its call at ${callAt} ns`;
      this.refuse(`${what}; expected a return at or after its call`);
    }
    if (!this.#canSort) {
      const what = `is at ${time} ns, the event before it at ${last} ns`;
      const fix =
        'expected times never to decrease in a stream; a check of the whole history sorts them';
      this.refuse(`${what}; ${fix}`);
    }
    this.isUnsorted = true;
  }
}

/** Returns a floating-point number that is barely larger than `at`. */
export function justAfter(at: number): number {
  return Math.max(at * (1 + Number.EPSILON), STEP_AFTER_ZERO);
}

/** The inverse of `justAfter`: 20.000000000000004 becomes the 20 that was recorded. */
export function restoreTime(at: number): number {
  const whole = Math.floor(at);
  const step = at - whole;
  if (step <= STEP_AFTER_ZERO || step <= 2 * Number.EPSILON * at) return whole;
  return Number(at.toPrecision(EXACT_DIGITS));
}
