import type { HistoryEvent } from '../core/history/event.ts';
import type { PipeCopy } from './bytes/chunks.ts';
import {
  decodePiece,
  type FileLine,
  NEWLINE,
  type Piece,
  readPieces,
  refuseOtherEncodings,
  splitLines,
} from './bytes/lines.ts';
import { isRegularFile } from './bytes/standard-input.ts';
import {
  FileFormatError,
  type FileLocation,
  hasKind,
  locateErrors,
  locateSyntaxError,
} from './file-format-error.ts';
import type { Profile } from './profile/profile.ts';
import { FileEvents } from './reading/event-list.ts';
import { IndependentKeys } from './reading/independent.ts';
import { Interpreter } from './reading/interpreter.ts';
import type { ReadingNotes } from './reading/notes.ts';
import type { Question } from './reading/question.ts';
import { DEFAULT_READING, type Properties, parseFields, type Reading } from './reading/reading.ts';
import { addDate, normalizeTime } from './reading/time-fields.ts';
import { createRecords, detectFormat, type FormatName, isJepsenFormat } from './records/format.ts';
import { CellParser } from './records/log/cell.ts';
import { MAX_PREAMBLE_LINES } from './records/log/log-records.ts';
import { isBeforeTable } from './records/log/table.ts';
import type { RecordReader } from './records/records.ts';
import { describeUnsupportedForm } from './records/unsupported-forms.ts';
import type { ClockStart, EventTimes } from './values/event-times.ts';
import { isTimeText, type RawTime } from './values/time-units.ts';

/** How many characters from the start of the file are kept for error messages. */
const MAX_BEGINNING_LENGTH = 64_000;
/**
 * A file is refused if it has more than this many skipped log entries per event. The reader has
 * then probably failed to recognize most of the events.
 */
const MAX_SKIPPED_PER_EVENT = 1_000;
/** Matches a line that opens or closes a code block in Markdown. */
const CODE_FENCE = /^\s*```[^`]*$/;

/** Options for reading a history file. */
export interface HistoryFileOptions {
  /** The file's format. Default: detected from its first lines. */
  readonly format?: FormatName;
  /**
   * How to find the events in the file, in the syntax of `--fields`. For example, `f=op,write=SET`
   * says that the field `op` holds the operation name, and that `SET` means `write`. Log entries
   * that lack the named fields are skipped.
   */
  readonly fields?: string;
  /**
   * The name of the model that will check the history. It affects how the file is read: for
   * example, whether `5.0` in a CSV file equals 5.
   */
  readonly model?: string;
  /** Whether values are `[key value]` tuples of `jepsen.independent`. Default: detected. */
  readonly independent?: boolean;
  /** Whether to drop an incomplete last event, instead of throwing an error. Default: false. */
  readonly allowTruncated?: boolean;
}

/** Internal options, for a file that is one of several or that is read a second time. */
export interface EventStreamOptions extends Omit<HistoryFileOptions, 'fields'> {
  readonly fields?: never;
  /** What `parseOptions` has made of `fields`. */
  readonly reading?: Reading;
  /** Whether an `info` without a call is kept, because its call may be elsewhere. */
  readonly keepsLoneInfos?: boolean;
  /**
   * The start times of all files that may belong to this history. A file with few events may not
   * reveal its time unit. The reader then prefers a unit that puts the file's start near these
   * times.
   */
  readonly clockStarts?: readonly ClockStart[];
  /**
   * Files to read after this one as if they were concatenated, such as the rest of a rotated log.
   */
  readonly continuedBy?: readonly string[];
  /** Whether to read `5.0` in a table as the integer 5. */
  readonly hasFloats?: boolean;
  /** A copy of the bytes read from a pipe, so that the input can be read a second time. */
  readonly copy?: PipeCopy;
  /** Called before each block of lines is parsed. It may throw to stop reading. */
  readonly beforeParse?: (file: string, bytes: number) => void;
}

/**
 * Replaces the option `fields` with its parsed form.
 *
 * @throws RangeError if `fields` is invalid
 */
export function parseOptions<Options extends HistoryFileOptions>({
  fields,
  ...options
}: Options): Omit<Options, 'fields'> & { readonly reading: Reading } {
  return { ...options, reading: parseFields(fields) };
}

/** What is known about a file after it has been read to the end. */
export interface FileFacts {
  readonly file: string;
  readonly format: FormatName;
  /** Whether an incomplete last event was dropped. */
  readonly truncated: boolean;
  /** Whether the keys were taken from the `[key value]` tuples of `jepsen.independent`. */
  readonly independent: boolean;
  /** The number of log entries that were skipped because they are not events. */
  readonly skipped: number;
  /**
   * The event fields whose path was never found: `key`, if `--fields` has a typo like `key=idd`.
   */
  readonly missing: readonly string[];
  /**
   * Whether the file has integers like `5` in one column and like `5.0` in another. To treat both
   * as the same number, read the file again with the option `hasFloats: true`.
   */
  readonly hasFloats: boolean;
  readonly notes: ReadingNotes;
  /** Whether the file's operations have no process names. */
  readonly isUnnamed: boolean;
  /** The first line of each operation that was skipped as an `info` without a call. */
  readonly loneInfos: ReadonlyMap<string, number>;
  /** The questions about the file's times and words. The others are asked from `profile`. */
  readonly questions: readonly Question[];
  readonly profile: Profile;
  /** The first lines of a pipe, which cannot be read again to guess its fields. */
  readonly beginning?: string;
}

/**
 * Reads a history from a file or standard input without keeping it in memory, in three stages:
 *
 * - The bytes are split into lines.
 * - A `RecordReader` parses the lines into records. A record is one JSON object, EDN map, log entry
 *   or table row, with the field names that the file uses.
 * - An `Interpreter` turns the records into standard events.
 */
export class EventStream {
  /** The file's format, or null until it is detected. */
  format: FormatName | null = null;
  #truncated = false;
  readonly #file: string;
  readonly #files: readonly string[];
  readonly #options: EventStreamOptions;
  readonly #reading: Reading;
  readonly #cells: CellParser;
  readonly #list: FileEvents;
  readonly #independent: IndependentKeys;
  /** The parser for the file's format. It is a JSON Lines parser until the format is detected. */
  #records: RecordReader;
  #interpreter: Interpreter;
  /** For each file, the total number of lines in the files before it. */
  readonly #linesBefore: number[] = [];
  /** The first lines, buffered until the format is detected. */
  readonly #firstLines: FileLine[] = [];
  /** The start of the file. If no events are found, it is used to guess the file's type. */
  #beginning = '';
  #linesRead = 0;
  /** The first line of the Markdown code block that holds the first event, if one does. */
  #codeBlockLine: number | null = null;

  constructor(file: string, options: EventStreamOptions = {}) {
    const { format, reading = DEFAULT_READING } = options;
    this.#file = file;
    this.#files = [file, ...(options.continuedBy ?? [])];
    this.#options = options;
    this.#reading = reading;
    this.#cells = new CellParser(this.#reading, options.model, options.hasFloats);
    this.#list = new FileEvents(file, options.clockStarts);
    this.#independent = new IndependentKeys(options.independent);
    this.#records = createRecords('jsonl', file, this.#reading);
    this.#interpreter = new Interpreter(this.#list, this.#reading, 'jsonl');
    if (format !== undefined)
      this.#begin(reading === DEFAULT_READING || isJepsenFormat(format) ? format : 'log');
  }

  /** The unit and origin of the file's times. Available once the first events have been yielded. */
  get times(): EventTimes {
    return this.#list.times;
  }

  /** Whether the file's operations have no process names. */
  get isUnnamed(): boolean {
    return this.#interpreter.isUnnamed === true;
  }

  /** What is known about the file. This is complete only after the whole file has been read. */
  get facts(): FileFacts {
    const interpreter = this.#interpreter;
    interpreter.profile.paths = interpreter.finder.valuePaths;
    return {
      file: this.#file,
      format: this.format ?? 'jsonl',
      truncated: this.#truncated,
      independent: this.#independent.isOn === true,
      skipped: interpreter.skipped,
      missing: [...interpreter.finder.missing],
      hasFloats: this.#cells.hasFloats,
      isUnnamed: this.isUnnamed,
      loneInfos: interpreter.loneInfos,
      profile: interpreter.profile,
      notes: interpreter.notes([...this.#cells.remarks, ...(this.#records.remarks ?? [])]),
      questions: interpreter.listQuestions(),
      ...(!isRegularFile(this.#file) && { beginning: this.#beginning }),
    };
  }

  /**
   * Reads the field `time` of a record from another file, with the unit and origin of this one.
   *
   * @throws SyntaxError if it is no such time
   */
  readTime({ time }: Properties): number {
    const read = normalizeTime(addDate(time), this.#interpreter.finder.timeUnit);
    if (typeof read === 'number' || isTimeText(String(read)))
      return this.times.convert(read as RawTime);
    throw new SyntaxError(`expected a time like those of the history, got ${JSON.stringify(time)}`);
  }

  /** Reads a value from another file, with the words for null of this one. */
  readValue(value: unknown): unknown {
    return this.#interpreter.values.readAlone(value);
  }

  /**
   * Returns the 1-based line of the event with this 0-based index. If several files are joined,
   * lines are counted across all of them.
   */
  lineOf(event: number): number {
    return this.#list.lineOf(event);
  }

  locate(event: number): FileLocation {
    return this.#locateLine(this.lineOf(event));
  }

  #locateLine(line: number): FileLocation {
    const at = this.#linesBefore.findLastIndex((before) => before < line);
    return { file: this.#files[at] ?? this.#file, line: line - (this.#linesBefore[at] ?? 0) };
  }

  /**
   * Reads the file and yields its events in batches. Call this only once.
   *
   * @throws FileFormatError if the file cannot be read, has no events, has a malformed record, or
   *   ends with an incomplete event
   */
  async *batches(): AsyncGenerator<HistoryEvent[]> {
    try {
      yield* this.#allBatches();
    } catch (error) {
      if (!(error instanceof FileFormatError)) throw error;
      error.beginning = this.#beginning;
      // If no event was read, the file may be in an unsupported format, such as YAML. Try to name
      // that format in the error, unless the caller passed `format` or `fields`.
      const isChosen = this.#options.format !== undefined || this.#reading !== DEFAULT_READING;
      const isOther = this.#list.count === 0 && !isChosen && !hasKind(error, 'over limit');
      const form = isOther ? describeUnsupportedForm(this.#beginning) : null;
      if (form !== null) throw new FileFormatError(this.#file, 1, form, { cause: error });
      if (this.#files.length === 1 || error.line === null) throw error;
      const { file, line } = this.#locateLine(error.line);
      throw new FileFormatError(file, line, error.problem, { cause: error, facts: error.facts });
    }
  }

  async *#allBatches(): AsyncGenerator<HistoryEvent[]> {
    const { allowTruncated = false } = this.#options;
    try {
      yield* this.#readPieces();
    } catch (error) {
      if (!allowTruncated || !hasKind(error, 'cut off')) throw error;
      this.#truncated = true;
    }
    if (this.format === null) this.#detect(true);
    const cut = this.#records.end();
    if (cut !== null && !allowTruncated) {
      const hint = `the file seems to be cut off; --allow-truncated leaves this ${cut.what} out`;
      throw new FileFormatError(this.#file, cut.line, `${cut.problem}; ${hint}`);
    }
    this.#truncated ||= cut !== null;
    this.#list.end();
    const { count } = this.#list;
    const { skipped } = this.#interpreter;
    if (count === 0 || skipped > MAX_SKIPPED_PER_EVENT * count) {
      const what =
        count === 0 ? 'no events' : `only ${count} events among ${skipped} other records`;
      throw new FileFormatError(
        this.#file,
        null,
        `holds ${what}; expected ${this.#records.expected}`,
      );
    }
    yield await this.#takeEvents();
    yield await this.#locateErrors(() => this.#independent.end());
  }

  async *#readPieces(): AsyncGenerator<HistoryEvent[]> {
    const begin = () => void this.#linesBefore.push(this.#linesRead);
    for await (const piece of readPieces(this.#files, begin, this.#options.copy)) {
      this.#options.beforeParse?.(this.#file, piece.bytes.length);
      const before = this.#linesRead;
      const decode = () => decodePiece(piece, this.#file, before);
      refuseOtherEncodings(piece, this.#file, before);
      this.#beginning ||= decode().slice(0, MAX_BEGINNING_LENGTH).trimStart();
      try {
        this.#read(piece, decode);
      } catch (error) {
        // First yield the events before the bad line: they may already contain a violation.
        yield await this.#takeEvents();
        throw error;
      }
      yield await this.#takeEvents();
    }
  }

  #read({ bytes, ended }: Piece, decode: () => string): void {
    const before = this.#linesRead;
    let lines: FileLine[] | undefined;
    let flat: RecordReader['flat'];
    for (let from = 0; from <= bytes.length; ) {
      const number = ++this.#linesRead;
      if (flat === undefined && ended && this.format !== null) {
        flat = this.#records.flat;
        flat?.begin(bytes);
      }
      if (flat !== undefined && this.#addFlat(from, number)) {
        from = flat.at;
        this.#linesRead += flat.moreLines;
      } else {
        lines ??= splitLines(decode(), ended, before);
        this.#readLine(lines[number - before - 1] as FileLine);
        from = bytes.indexOf(NEWLINE, from) + 1 || bytes.length + 1;
      }
    }
  }

  #addFlat(from: number, line: number): boolean {
    try {
      const object = this.#records.readFlat?.(from) ?? null;
      return object !== null && this.#interpreter.addObject(object, line);
    } catch (error) {
      throw this.#atLine(error, line);
    }
  }

  #readLine(line: FileLine): void {
    if (this.format !== null) this.#addLine(line);
    else if (line.text.trim() !== '' && !isBeforeTable(line.text)) {
      this.#firstLines.push(line);
      this.#detect(this.#firstLines.length > MAX_PREAMBLE_LINES);
    }
  }

  #addLine(line: FileLine): void {
    let at = line.number;
    if (this.#list.count === 0 && CODE_FENCE.test(line.text))
      this.#codeBlockLine = this.#codeBlockLine === null ? at : null;
    try {
      for (const record of this.#records.add(line)) {
        at = record.line;
        this.#interpreter.add(record);
      }
    } catch (error) {
      throw this.#atLine(error, at);
    }
  }

  #atLine(error: unknown, line: number): unknown {
    return error instanceof SyntaxError ? locateSyntaxError(error, this.#file, line) : error;
  }

  /**
   * Starts parsing if the lines so far reveal the file's format.
   *
   * @param isLast whether to choose a format now, without waiting for more lines
   */
  #detect(isLast: boolean): void {
    const lines = this.#firstLines.map(({ text }) => text);
    const format = detectFormat(lines, isLast, this.#reading !== DEFAULT_READING);
    if (format !== null) this.#begin(format);
  }

  #begin(format: FormatName): void {
    this.format = format;
    const { model, allowTruncated = false, keepsLoneInfos = allowTruncated } = this.#options;
    this.#records = createRecords(format, this.#file, this.#reading, this.#cells, model);
    this.#interpreter = new Interpreter(this.#list, this.#reading, format, model);
    this.#interpreter.keepsLoneInfos = keepsLoneInfos;
    for (const line of this.#firstLines.splice(0)) this.#addLine(line);
  }

  /**
   * A log may have as few events as a document has examples, so their number alone does not tell.
   */
  #refuseDocument(): void {
    const { count } = this.#list;
    const isMostlyText = count > 0 && this.#interpreter.skipped > count;
    if (this.#codeBlockLine === null || !isMostlyText || this.#options.format !== undefined) return;
    const problem =
      'expected a history, got a Markdown document with events in a code block; copy the events to a file of their own, or pass --format log to check all of them as one history';
    throw new FileFormatError(this.#file, this.#codeBlockLine, problem, {
      facts: { kind: 'document' },
    });
  }

  #takeEvents(): Promise<HistoryEvent[]> {
    this.#refuseDocument();
    return this.#locateErrors(() => this.#independent.take(this.#list.events.splice(0)));
  }

  #locateErrors(work: () => HistoryEvent[]): Promise<HistoryEvent[]> {
    return locateErrors((event) => ({ file: this.#file, line: this.lineOf(event) }), work);
  }
}

/**
 * Refuses a history if `--fields` names a path that is in none of the files, as the typo `key=idd`
 * does. Reading on without that field would give a wrong verdict.
 *
 * @throws FileFormatError if a path is missing from every file
 */
export function refuseMissingFields([first, ...others]: readonly FileFacts[]): void {
  const name = first?.missing.find((field) =>
    others.every(({ missing }) => missing.includes(field)),
  );
  if (first === undefined || name === undefined) return;
  throw new FileFormatError(
    first.file,
    null,
    `--fields says where to find ${name}, but no event has a field there`,
  );
}
