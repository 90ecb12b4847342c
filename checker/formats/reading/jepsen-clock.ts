import { detectUnitSince1970 } from '../values/time-units.ts';
import type { Draft } from './fields.ts';

/** A first time below this is in nanoseconds, or in a unit that the gaps between events reveal. */
const MAX_PLAIN_START = 1e12;

/**
 * Reads Jepsen's `:time`. The lines give the order of events, as they do for Jepsen's checkers. Its
 * threads read the clock before they append to the history, so a time that falls is raised.
 */
export class JepsenClock {
  hasFallen = false;
  /** The latest time. Null if the first event had none that can be used. */
  #time: number | null | undefined;
  #index = -1;

  adjust(record: Draft): void {
    const time = Number.isSafeInteger(record.time) ? (record.time as number) : -1;
    if (this.#time === undefined) {
      const isDate = time >= MAX_PLAIN_START && detectUnitSince1970(time) !== null;
      this.#time = time < 0 || isDate ? null : time;
    }
    // Without a time, an index that falls is refused. With one, the file would be sorted.
    const index = typeof record.index === 'number' ? record.index : this.#index + 1;
    if (index <= this.#index) this.#time = null;
    this.#index = index;
    if (this.#time !== null) {
      this.hasFallen ||= time >= 0 && time < this.#time;
      this.#time = Math.max(this.#time, time);
    }
    if (this.#time !== null || 'time' in record) record.time = this.#time ?? undefined;
  }
}
