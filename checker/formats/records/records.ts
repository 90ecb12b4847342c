import type { HistoryEvent } from '../../history/event.ts';
import type { Line } from '../bytes/lines.ts';
import type { EventTimes } from '../values/event-times.ts';

/** An incomplete end of a file. Anywhere else in the file it would be an error. */
export interface Cut {
  /** What `--allow-truncated` leaves out. */
  readonly what: 'line' | 'event';
  /** From 1. */
  readonly line: number;
  readonly problem: string;
}

/** Parses events from the lines of a file, which are added one after another. */
export interface Reader {
  /** The events read so far. The caller may remove them. */
  readonly events: HistoryEvent[];
  /** The line on which each event begins; null if each line is an event. */
  readonly lines: readonly number[] | null;
  /** In which unit and from which moment the times of the file count, if the format has times. */
  readonly times?: EventTimes;
  /** Whether it has operations that name no client. Then each has a process of its own. */
  readonly isUnnamed?: boolean;
  /** How many records are no events, if the format allows others. */
  readonly skipped?: number;
  /** The fields that were named, but that no record has; known at the end. */
  readonly missing?: readonly string[];
  /** Whether columns of a table differ in how they write whole numbers, so that `5.0` is 5; known at the end. */
  readonly hasFloats?: boolean;
  /** What a file of this format holds, for error messages. */
  readonly expected: string;
  /** @throws FileFormatError if the line does not fit the format */
  add(line: Line): void;
  /**
   * Optional: a faster way to add many complete lines at once. It may decline and do nothing.
   *
   * @param before how many lines of the file come before them
   * @returns the number of lines added; 0 if they must be added one by one
   */
  addAll?(text: string, before: number): number;
  /** Call it after the last line. @returns the incomplete end of the file, or null */
  end(): Cut | null;
}
