import type { Line } from '../bytes/lines.ts';

/** What a file holds at one place, before anybody asks what it means. */
export interface FileRecord {
  /** Null if it is only text. */
  readonly object: object | null;
  /** Where it begins, from 1. */
  readonly line: number;
  /** The text before the object. */
  readonly text?: string;
  /** Text between the pairs of logfmt. It may belong to a value that has no quotes. */
  readonly stray?: string;
}

/** An incomplete end of a file. Anywhere else in the file it would be an error. */
export interface Cut {
  /** What `--allow-truncated` leaves out. */
  readonly what: 'line' | 'event';
  /** From 1. */
  readonly line: number;
  readonly problem: string;
}

/** The syntax of a format: finds the records in the lines of a file. */
export interface Records {
  /** What a file of this format holds, for error messages. */
  readonly expected: string;
  /**
   * @returns the records that end on this line
   * @throws SyntaxError if the line does not fit the format; or FileFormatError, if the fault is in an earlier line
   */
  add(line: Line): readonly FileRecord[];
  /** A faster way to add many complete lines. @returns an object for each; null to get them one by one */
  addAll?(text: string): readonly object[] | null;
  /** Call it after the last line. @returns the incomplete end of the file, or null */
  end(): Cut | null;
}

/** The last line has no line break, and a part of it may be missing. */
export function cutLine(line: number): Cut {
  const problem =
    'expected a newline at the end of the last line (add one if the line is complete)';
  return { what: 'line', line, problem };
}
