import type { HistoryEvent } from '../../history/event.ts';
import { FileFormatError } from '../file-format-error.ts';
import { type ClockStart, EventTimes } from '../values/event-times.ts';
import type { Doubt } from './doubts.ts';

type Timed = { time?: number };

/** So many calls without an answer are enough to believe a time that was guessed. */
const MAX_WAITING = 1_000;
/** In nanoseconds. A counter, such as a logical clock, falls before it comes so far. */
const MAX_COUNTER = 1_000_000;

/** The events of a file, with their lines and with their times in nanoseconds. */
export class EventList {
  /** Those that are ready. The caller may remove them. */
  readonly events: HistoryEvent[] = [];
  readonly times: EventTimes;
  count = 0;
  /** Null as long as each line is an event. */
  #lines: number[] | null = null;
  readonly #file: string;
  /** The first events, until it is known whether they have times, and in which unit. */
  #waiting: HistoryEvent[] | null = [];
  #hasAnswer = false;
  #lastCall: number | null = null;
  #lastReturn: number | null = null;
  /** The time from which times first fell, against the order of the lines. */
  #fellFrom: number | null = null;
  /** Whether a call has the time of the return before it, so that only the lines order them. */
  #hasTies = false;

  constructor(file: string, others?: readonly ClockStart[]) {
    this.#file = file;
    this.times = new EventTimes(others);
  }

  /** The line on which an event begins, from 1. Events count from 0. */
  lineOf(event: number): number {
    return this.#lines?.[event] ?? event + 1;
  }

  /**
   * @param isGuessed whether its time has another name than `time`
   * @returns false if that guess was wrong: a member that only calls have is not the time
   */
  add(event: HistoryEvent, line: number, isGuessed: boolean): boolean {
    this.count += 1;
    if (this.#lines !== null || line !== this.count) {
      this.#lines ??= Array.from({ length: this.count - 1 }, (_, index) => index + 1);
      this.#lines.push(line);
    }
    const waiting = this.#waiting;
    if (waiting === null) {
      this.#pass(event, this.count - 1);
      return true;
    }
    const isWrong = isGuessed && !this.#hasAnswer && event.time === undefined;
    if (isWrong) for (const earlier of waiting) delete (earlier as Timed).time;
    this.#hasAnswer ||= event.type !== 'invoke' || waiting.length === MAX_WAITING;
    waiting.push(event);
    if (!this.times.isKnown) this.times.see(event.time);
    if (this.times.isKnown && (!isGuessed || isWrong || this.#hasAnswer)) this.end();
    return !isWrong;
  }

  /** Passes on the events that still wait. */
  end(): void {
    const waiting = this.#waiting ?? [];
    this.#waiting = null;
    this.times.end();
    for (const [at, event] of waiting.entries()) this.#pass(event, at);
  }

  /**
   * Where the lines and the times give different orders, the other one is worth a check.
   *
   * @param guessed the place of the time, if it was guessed
   * @param isOneRecorder whether the file says that it has the order in which things happened
   */
  doubts(guessed: string | null, isOneRecorder: boolean): Doubt[] {
    if (this.#fellFrom === null) {
      const claim = 'several recorders wrote it, so that events with the same time have no order';
      const doubt = { role: 'time', fields: 'recorder=process', claim, only: 'violation' } as const;
      return this.#hasTies && !isOneRecorder ? [doubt] : [];
    }
    const doubt = { role: 'time', fields: 'time=' };
    if (guessed === null || this.times.origin !== null || this.#fellFrom >= MAX_COUNTER) {
      return [{ ...doubt, claim: 'a clock was set back, and the lines are in the true order' }];
    }
    return [
      { ...doubt, claim: `${guessed} is a counter, not a time`, otherwise: `time=${guessed}` },
    ];
  }

  #pass(event: HistoryEvent, position: number): void {
    try {
      if (event.time !== undefined) (event as Timed).time = this.times.convert(event.time);
    } catch (error) {
      throw new FileFormatError(this.#file, this.lineOf(position), (error as Error).message);
    }
    this.events.push(event);
    const { time, type, process, recorder } = event;
    if (time === undefined || process === 'nemesis' || type === 'info') return;
    // Whole operations have a recorder, and are written one after another even if they overlap.
    const before =
      type !== 'invoke' ? this.#lastCall : recorder === undefined ? this.#lastReturn : null;
    if (before !== null && time < before) this.#fellFrom ??= before;
    if (type === 'invoke') this.#lastCall = Math.max(this.#lastCall ?? time, time);
    else this.#lastReturn = time;
    this.#hasTies ||= type === 'invoke' && time === before;
  }
}
