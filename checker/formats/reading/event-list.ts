import type { HistoryEvent } from '../../core/history/event.ts';
import { FileFormatError } from '../file-format-error.ts';
import { type ClockStart, EventTimes } from '../values/event-times.ts';
import { mentionAside, type Question } from './question.ts';
import { entry } from './reading.ts';

type Timed = { time?: number };

/**
 * The maximum number of calls to buffer before the file's first completion. The reader waits for a
 * completion to confirm a guess like "`ts` is the time": the completion must have `ts` too.
 */
const MAX_WAITING_CALLS = 1_000;
/**
 * A field that was guessed to be the time may really be a counter. The reader suspects this if the
 * field's value first decreases while it is below this limit.
 */
const MAX_COUNTER_VALUE = 1_000_000;
const NEVER = Number.NEGATIVE_INFINITY;

/** Collects the events of a file, records their lines, and converts their times to nanoseconds. */
export class FileEvents {
  /** The finished events, with times in nanoseconds. The caller may empty this array. */
  readonly events: HistoryEvent[] = [];
  readonly times: EventTimes;
  count = 0;
  /** The line number of each event. It is null, to save memory, as long as event n is on line n. */
  #lines: number[] | null = null;
  readonly #file: string;
  /** The first events, held back until the time field and its unit are known. */
  #waiting: HistoryEvent[] | null = [];
  #hasAnswer = false;
  #lastCall = NEVER;
  #lastReturn = NEVER;
  /** The time that the clock had reached when it first went backwards. Null if it never did. */
  #fellFrom: number | null = null;
  /** Whether an operation was called at exactly the time when another one returned. */
  #hasTies = false;

  constructor(file: string, clockStarts?: readonly ClockStart[]) {
    this.#file = file;
    this.times = new EventTimes(clockStarts);
  }

  /** Returns the 1-based line on which the event with this 0-based index begins. */
  lineOf(event: number): number {
    return this.#lines?.[event] ?? event + 1;
  }

  /**
   * @param isGuessed whether the reader guessed which field holds the time
   * @returns false if that guess was wrong, because one of the first events lacks the field
   */
  add(event: HistoryEvent, line: number, isGuessed: boolean): boolean {
    this.count += 1;
    if (this.#lines !== null || line !== this.count) {
      this.#lines ??= Array.from({ length: this.count - 1 }, (_, index) => index + 1);
      this.#lines.push(line);
    }
    const waiting = this.#waiting;
    if (waiting === null) {
      this.#emit(event, this.count - 1);
      return true;
    }
    const isWrong = isGuessed && !this.#hasAnswer && event.time === undefined;
    if (isWrong) for (const earlier of waiting) delete (earlier as Timed).time;
    this.#hasAnswer ||= event.type !== 'invoke' || waiting.length === MAX_WAITING_CALLS;
    waiting.push(event);
    if (!this.times.isKnown) this.times.observe(event.time);
    if (this.times.isKnown && (!isGuessed || isWrong || this.#hasAnswer)) this.end();
    return !isWrong;
  }

  /** Moves the buffered events to `events`. The time unit is chosen from the times seen so far. */
  end(): void {
    const waiting = this.#waiting ?? [];
    this.#waiting = null;
    this.times.end();
    for (const [at, event] of waiting.entries()) this.#emit(event, at);
  }

  /**
   * Asks whether the events have another order:
   *
   * - If times go backwards, the order of the lines may be the real one. A clock may have been set
   *   back, or the time field may be a counter.
   * - Otherwise, a return and a call with the same time may be concurrent, although the lines put
   *   the return first. Different programs may have recorded them.
   *
   * @param guessed the path of the time field, if it was guessed
   * @param isOneRecorder whether the file has an `index` or `recorder` field. Either field settles
   *   the order of events with equal times.
   */
  askAboutOrder(guessed: string | null, isOneRecorder: boolean): Question[] {
    if (this.#fellFrom === null) {
      const claim = 'several recorders wrote it, so that events with the same time have no order';
      const aside = { claim, entries: [entry('recorder', 'process')], isWeaker: true };
      return this.#hasTies && !isOneRecorder ? [mentionAside(aside)] : [];
    }
    const entries = [entry('time', '')];
    if (guessed === null || this.times.origin !== null || this.#fellFrom >= MAX_COUNTER_VALUE) {
      const claim = 'a clock was set back, and the lines are in the true order';
      return [mentionAside({ claim, entries })];
    }
    const usual = { claim: `${guessed} is the time`, entries: [entry('time', guessed)] };
    const claim = `${guessed} is a counter, not a time`;
    const alternatives = [{ claim, entries, standing: 'stricter', role: 'time' } as const];
    return [{ subject: `field ${guessed}`, usual, alternatives }];
  }

  #emit(event: HistoryEvent, position: number): void {
    try {
      if (event.time !== undefined) (event as Timed).time = this.times.convert(event.time);
    } catch (error) {
      throw new FileFormatError(this.#file, this.lineOf(position), (error as Error).message);
    }
    this.events.push(event);
    const { time, type, process, recorder } = event;
    if (time === undefined || process === 'nemesis' || type === 'info') return;
    // Detect a clock that went backwards. A return must not be earlier than any call above it in
    // the file. A call must not be earlier than the last return above it, unless the call has a
    // `recorder` field.
    const before =
      type !== 'invoke' ? this.#lastCall : recorder === undefined ? this.#lastReturn : NEVER;
    if (time < before) this.#fellFrom ??= before;
    if (type === 'invoke') this.#lastCall = Math.max(this.#lastCall, time);
    else this.#lastReturn = time;
    this.#hasTies ||= type === 'invoke' && time === before;
  }
}
