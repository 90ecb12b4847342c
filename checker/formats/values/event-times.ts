import {
  detectUnitSince1970,
  hasZone,
  type RawTime,
  type TimeUnit,
  toNanoseconds,
  toSeconds,
} from './time-units.ts';

/** How many non-zero gaps between events to measure before guessing the time unit. */
const MIN_STEPS = 8;
/** The largest plausible average gap between events, in seconds. */
const MAX_STEP_S = 100;
/** The smallest plausible average gap between events. */
const MIN_STEP_NS = 1_000;
const MAX_TEST_NS = 1e18;
const DAY_S = 86_400;
const NAMES = {
  iso: 'a date',
  s: 'seconds since 1970',
  ms: 'milliseconds since 1970',
  us: 'microseconds since 1970',
  ns: 'nanoseconds since 1970',
  elapsed: 'seconds since the start of the test',
} as const;

/** The time of a file's first event, in seconds. */
export interface ClockStart {
  readonly seconds: number;
  /** Whether `seconds` counts from 1970, as opposed to the start of the test. */
  readonly isSince1970: boolean;
}

/**
 * Detects the unit of a file's times, and converts the times to nanoseconds.
 *
 * - Dates and large numbers count from 1970. Nanoseconds since 1970 are too large for an exact
 *   JavaScript number, so the first event's time is subtracted from every time.
 * - Small numbers count from the start of the test: 12.5 is in seconds, and 12500 in nanoseconds.
 *
 * Some numbers are ambiguous: 1,500,000,000 may be 1.5 s in nanoseconds, or a date in 2017 in
 * seconds. Then the unit is guessed from the gaps between the first events, or from the start times
 * of other files of the same history.
 */
export class EventTimes {
  /** The unit of the times. Null while it is undecided, or if the events have no times. */
  unit: TimeUnit | null = null;
  /**
   * The first event's time in nanoseconds, which `convert` subtracts from every time. It is null if
   * the times are already nanoseconds since the start of the test.
   */
  origin: bigint | null = null;
  /** Whether the unit has been decided. */
  isKnown = false;
  #first: RawTime | undefined;
  #last: number | null = null;
  #steps = 0;
  #distance = 0;
  #hasFraction = false;
  /** Whether two consecutive events had the same time. That suggests a unit coarser than 1 ns. */
  #isCoarse = false;
  readonly #clockStarts: readonly ClockStart[];

  /** @param clockStarts the start times of files that may belong to the same history */
  constructor(clockStarts: readonly ClockStart[] = []) {
    this.#clockStarts = clockStarts;
  }

  /** The time of the file's first event. Null if the file's times need no conversion. */
  get clockStart(): ClockStart | null {
    if (this.origin === null) return null;
    return { seconds: Number(this.origin) / 1e9, isSince1970: this.unit !== 'elapsed' };
  }

  /** Whether the times are dates without a time zone. Such dates are read as UTC. */
  get isLocal(): boolean {
    return this.unit === 'iso' && !hasZone(String(this.#first));
  }

  /**
   * The guessed unit in words, such as `milliseconds since 1970`. Null for nanoseconds and dates.
   */
  get detected(): string | null {
    return this.unit === null || this.unit === 'ns' || this.unit === 'iso'
      ? null
      : NAMES[this.unit];
  }

  /** Uses one event's time to detect the unit. Call it for each event while `isKnown` is false. */
  observe(time: RawTime | undefined): void {
    if (time === undefined) return this.#settle(null);
    this.#first ??= time;
    const first = detectUnitSince1970(this.#first);
    const unit = detectUnitSince1970(time);
    const number = Number(time);
    if (!Number.isInteger(number)) this.#hasFraction = true;
    const isNs =
      first === null &&
      !this.#hasFraction &&
      number >= MIN_STEP_NS &&
      !this.#isNearOtherFile(number, false);
    if (first === 'ns' || first === 'iso' || isNs) return this.#settle(first);
    // The file mixes units. Use the first event's unit, so that `convert` refuses this event.
    if (first !== null && unit !== null && unit !== first) return this.#settle(first);
    if (number === this.#last) this.#isCoarse = true;
    else if (this.#last !== null) {
      this.#steps += 1;
      this.#distance += Math.abs(number - this.#last);
    }
    this.#last = number;
    if (this.#steps === MIN_STEPS) this.end();
  }

  /**
   * Decides the unit from the times seen so far. Call this after the last event, because a short
   * file may end before `observe` has decided.
   */
  end(): void {
    if (this.isKnown || this.#first === undefined) return;
    const unit = detectUnitSince1970(this.#first);
    const step = this.#distance / this.#steps;
    const isCoarse = this.#isCoarse && Number(this.#first) % MIN_STEP_NS !== 0;
    const isSince1970 =
      unit !== null &&
      ((this.#steps === 0 ? isCoarse : toSeconds(step, unit) <= MAX_STEP_S) ||
        this.#isNearOtherFile(toSeconds(Number(this.#first), unit), true));
    const isElapsed =
      (this.#hasFraction && step < MIN_STEP_NS) ||
      (!(step >= MIN_STEP_NS) && this.#isNearOtherFile(Number(this.#first), false));
    this.#settle(isSince1970 ? unit : isElapsed ? 'elapsed' : null);
  }

  /**
   * Converts a time from the file to nanoseconds, counted from `origin` if there is one.
   *
   * @throws SyntaxError if the time's unit differs from that of the first event
   */
  convert(time: RawTime): number {
    const { unit, origin } = this;
    if (origin === null) {
      // Fast path: the time is already in nanoseconds since the start of the test.
      if (typeof time === 'number' && time < MAX_TEST_NS) return time;
      if (Number(time) < MAX_TEST_NS) return Number(time);
    } else if (unit !== null && unit === (detectUnitSince1970(time) ?? 'elapsed')) {
      return Number(toNanoseconds(time, unit) - origin);
    }
    const expected =
      origin === null ? 'nanoseconds since the start of the test' : NAMES[unit ?? 'ns'];
    throw new SyntaxError(`expected time to be ${expected}, as in earlier events, got ${time}`);
  }

  #isNearOtherFile(seconds: number, isSince1970: boolean): boolean {
    return this.#clockStarts.some((other) => {
      return other.isSince1970 === isSince1970 && Math.abs(other.seconds - seconds) < DAY_S;
    });
  }

  /** Sets the final unit. A null unit means that times are nanoseconds since the test began. */
  #settle(unit: TimeUnit | null): void {
    this.isKnown = true;
    if (this.#first === undefined) return;
    this.unit = unit ?? 'ns';
    if (unit !== null) this.origin = toNanoseconds(this.#first, unit);
  }
}
