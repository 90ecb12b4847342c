import type { FileLine } from '../bytes/lines.ts';

/**
 * One entry of a file: a JSON object, an EDN map, a log line or a table row. It is parsed, but is
 * not an event yet: it still has the file's own field names, such as `{ op: 'SET', client: 3 }`.
 */
export interface FileRecord {
  /** The parsed fields, or null if the line is only plain text. */
  readonly object: object | null;
  /** The record's first line, counted from 1. */
  readonly line: number;
  /** The text before the object on its line, such as a date and a log level. */
  readonly text?: string;
  /**
   * Text that belongs to no logfmt pair, like `b` in `value=a b f=read`. It suggests that a value
   * with spaces was not quoted.
   */
  readonly stray?: string;
}

/** An incomplete line or event at the end of a file. */
export interface Truncation {
  /** Which part is incomplete: the last line or the last event. `--allow-truncated` drops it. */
  readonly what: 'line' | 'event';
  /** The number of the line on which the incomplete part begins, from 1. */
  readonly line: number;
  readonly problem: string;
}

/** Parses the lines of one file format into objects, such as one object per CSV row. */
export interface RecordReader {
  /** A description of this format's records, for error messages. */
  readonly expected: string;
  /** What the reader left out, as sentences for the user. */
  readonly remarks?: Iterable<string>;
  /**
   * @returns the records that end on this line
   * @throws SyntaxError if this line is malformed
   * @throws FileFormatError if an earlier line turns out to be malformed
   */
  add(line: FileLine): readonly FileRecord[];
  /** The format's `FlatLines`, if it has one. */
  readonly flat?: { readonly at: number; readonly moreLines: number; begin(lines: Buffer): void };
  /** Reads a line of the bytes given to `flat`. If this returns null, pass the line to `add`. */
  readFlat?(from: number): object | null;
  /** Call this after the last line. Returns the incomplete end of the file, if there is one. */
  end(): Truncation | null;
}

/** Describes a last line that has no newline, and so may be cut off. */
export function reportCutLine(line: number): Truncation {
  const problem =
    'expected a newline at the end of the last line (add one if the line is complete)';
  return { what: 'line', line, problem };
}

/**
 * Sets a property whose name comes from a file. An assignment would lose the name `__proto__`. V8
 * sets a property several times faster if the code names it.
 */
export function setProperty<T>(object: Record<string, T>, name: string, value: NoInfer<T>): void {
  if (name === 'time') object.time = value;
  else if (name === 'process') object.process = value;
  else if (name === 'type') object.type = value;
  else if (name === 'f') object.f = value;
  else if (name === 'key') object.key = value;
  else if (name === 'value') object.value = value;
  else if (name === 'index') object.index = value;
  else if (name === 'error') object.error = value;
  else if (name !== '__proto__') object[name] = value;
  else
    Object.defineProperty(object, name, {
      value,
      enumerable: true,
      writable: true,
      configurable: true,
    });
}
