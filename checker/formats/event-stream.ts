import type { HistoryEvent } from '../history/event.ts';
import type { PipeCopy } from './bytes/chunks.ts';
import { type Line, linesOf, readPieces, textOf } from './bytes/lines.ts';
import {
  FileFormatError,
  type FileLocation,
  hasKind,
  locateErrors,
  locateSyntaxError,
} from './file-format-error.ts';
import type { Doubt } from './reading/doubts.ts';
import { EventList } from './reading/event-list.ts';
import { IndependentKeys } from './reading/independent.ts';
import { Interpreter } from './reading/interpreter.ts';
import type { ReadingNotes } from './reading/notes.ts';
import { NO_READING, parseFields, type Reading } from './reading/reading.ts';
import { createRecords, detectFormat, type FormatName, isOfJepsen } from './records/format.ts';
import { Cells } from './records/log/cell.ts';
import { MAX_LINES_BEFORE } from './records/log/log-records.ts';
import { isBeforeTable } from './records/log/table.ts';
import type { Records } from './records/records.ts';
import { unreadForm } from './records/unsupported-forms.ts';
import type { ClockStart, EventTimes } from './values/event-times.ts';

/** In characters. */
const BEGINNING = 64_000;
/** So many other records for one event show that the events are elsewhere. */
const MAX_SKIPPED = 1_000;

/** Options for reading a history file. */
export interface HistoryFileOptions {
  /** Default: detected from the beginning of the file. */
  readonly format?: FormatName;
  /**
   * Where the records of a file have the fields of events, as `f=op,value=args.new`; and what their words mean, as
   * `write=SET`. Other records are skipped.
   */
  readonly fields?: string;
  /**
   * The name of the model that will check the history. It decides whether an unused field matters. In a table for a
   * `counter`, `5.0` is the number 5.
   */
  readonly model?: string;
  /** Whether values are `[key value]` tuples of `jepsen.independent`. Default: detected. */
  readonly independent?: boolean;
  /** Whether to drop an incomplete last event, instead of throwing an error. Default: false. */
  readonly allowTruncated?: boolean;
}

/** Options for a file that may belong to a history with others, or that is read again. */
export interface EventStreamOptions extends HistoryFileOptions {
  /** Files that may belong to the same history. They help to tell the unit of times. */
  readonly others?: readonly ClockStart[];
  /** Files that continue this one, as after a log was rotated. They are read as if they were joined. */
  readonly continuedBy?: readonly string[];
  /** Whether some columns of a table have the number 5 as `5.0`, as the stream said after reading it once. */
  readonly hasFloats?: boolean;
  /** Keeps the bytes of a pipe, or has them already. */
  readonly copy?: PipeCopy;
  /** Is called before each piece of the file is parsed, and may throw. */
  readonly beforeParse?: (file: string, bytes: number) => void;
}

/** What is known of a file when all of it was read. */
export interface FileFacts {
  readonly file: string;
  readonly format: FormatName;
  /** Whether an incomplete last event was dropped. */
  readonly truncated: boolean;
  /** Whether values were `[key value]` tuples of `jepsen.independent`, which were split. */
  readonly independent: boolean;
  /** How many records of a log are no events. */
  readonly skipped: number;
  /** The fields that were named, but that no record has. */
  readonly missing: readonly string[];
  /** Whether one column of a table has the number 5 as `5.0`, and another as `5`. Then read it again and say so. */
  readonly hasFloats: boolean;
  readonly notes: ReadingNotes;
  readonly doubts: readonly Doubt[];
}

/**
 * Reads a history from a file or standard input without keeping it in memory. Its bytes become lines, its format makes
 * records of these, and one reading makes events of the records.
 */
export class EventStream {
  /** Null until it is detected. */
  format: FormatName | null = null;
  #truncated = false;
  readonly #file: string;
  readonly #files: readonly string[];
  readonly #options: EventStreamOptions;
  readonly #reading: Reading;
  readonly #cells: Cells;
  readonly #list: EventList;
  readonly #independent: IndependentKeys;
  /** These two are those of JSON Lines until the format is known. */
  #records: Records;
  #interpreter: Interpreter;
  /** How many lines come before each file. */
  readonly #linesBefore: number[] = [];
  /** The lines at the beginning, until the format is known. */
  readonly #firstLines: Line[] = [];
  /** The first lines, which show what the file is if it has no events. */
  #beginning = '';
  #linesRead = 0;

  constructor(file: string, options: EventStreamOptions = {}) {
    const { format, fields } = options;
    this.#file = file;
    this.#files = [file, ...(options.continuedBy ?? [])];
    this.#options = options;
    this.#reading = fields === undefined ? NO_READING : parseFields(fields);
    this.#cells = new Cells(this.#reading, options.model, options.hasFloats);
    this.#list = new EventList(file, options.others);
    this.#independent = new IndependentKeys(options.independent);
    this.#records = createRecords('jsonl', file, this.#reading);
    this.#interpreter = new Interpreter(this.#list, this.#reading, 'jsonl');
    if (format !== undefined)
      this.#begin(fields === undefined || isOfJepsen(format) ? format : 'log');
  }

  /** In which unit and from which moment the times of the file count; known with the first events. */
  get times(): EventTimes {
    return this.#list.times;
  }

  /** Whether its operations name no client. */
  get isUnnamed(): boolean {
    return this.#interpreter.isUnnamed === true;
  }

  /** Ask for them at the end. */
  get facts(): FileFacts {
    const interpreter = this.#interpreter;
    return {
      ...{ file: this.#file, format: this.format ?? 'jsonl', truncated: this.#truncated },
      independent: this.#independent.isOn === true,
      skipped: interpreter.skipped,
      missing: [...interpreter.finder.missing],
      hasFloats: this.#cells.hasFloats,
      notes: interpreter.notes(this.#cells.remarks),
      // Tuples have the keys already.
      doubts: interpreter
        .doubts(this.#options.others !== undefined)
        .filter(({ role }) => role !== 'key' || this.#independent.isOn !== true),
    };
  }

  /** The line on which an event begins, from 1. Events count from 0. If there are several files, it is that of all. */
  lineOf(event: number): number {
    return this.#list.lineOf(event);
  }

  placeOf(event: number): FileLocation {
    return this.#placeOfLine(this.lineOf(event));
  }

  #placeOfLine(line: number): FileLocation {
    const at = this.#linesBefore.findLastIndex((before) => before < line);
    return { file: this.#files[at] ?? this.#file, line: line - (this.#linesBefore[at] ?? 0) };
  }

  /**
   * Reads the file, and yields the events as they are read. Call it only once.
   *
   * @throws FileFormatError if the file cannot be read or holds no events, if something in it is
   *   not an event, or if its last event is incomplete
   */
  async *batches(): AsyncGenerator<HistoryEvent[]> {
    try {
      yield* this.#allBatches();
    } catch (error) {
      if (!(error instanceof FileFormatError)) throw error;
      error.beginning = this.#beginning;
      // If the caller has chosen the format, a file of another form is refused in its words.
      const isChosen = (this.#options.format ?? this.#options.fields) !== undefined;
      const isOther = this.#list.count === 0 && !isChosen && !hasKind(error, 'over limit');
      const form = isOther ? unreadForm(this.#beginning) : null;
      if (form !== null) throw new FileFormatError(this.#file, 1, form, { cause: error });
      if (this.#files.length === 1 || error.line === null) throw error;
      const { file, line } = this.#placeOfLine(error.line);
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
    const [{ count }, { skipped }] = [this.#list, this.#interpreter];
    if (count === 0 || skipped > MAX_SKIPPED * count) {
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
      const text = textOf(piece, this.#file, this.#linesRead);
      this.#beginning ||= text.slice(0, BEGINNING).trimStart();
      try {
        this.#read(text, piece.ended);
      } catch (error) {
        // First yield the events before the bad line: they may already contain a violation.
        yield await this.#takeEvents();
        throw error;
      }
      yield await this.#takeEvents();
    }
  }

  #read(text: string, ended: boolean): void {
    const objects = ended && this.format !== null ? this.#records.addAll?.(text) : null;
    if (objects) {
      try {
        for (const object of objects) this.#interpreter.addObject(object, ++this.#linesRead);
      } catch (error) {
        throw this.#atLine(error, this.#linesRead);
      }
      return;
    }
    for (const line of linesOf(text, ended, this.#linesRead)) {
      this.#linesRead += 1;
      if (this.format !== null) this.#addLine(line);
      else if (line.text.trim() !== '' && !isBeforeTable(line.text)) {
        this.#firstLines.push(line);
        this.#detect(this.#firstLines.length > MAX_LINES_BEFORE);
      }
    }
  }

  #addLine(line: Line): void {
    let at = line.number;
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

  /** @param isLast whether to decide now */
  #detect(isLast: boolean): void {
    const lines = this.#firstLines.map(({ text }) => text);
    const format = detectFormat(lines, isLast, this.#options.fields !== undefined);
    if (format !== null) this.#begin(format);
  }

  #begin(format: FormatName): void {
    this.format = format;
    this.#records = createRecords(format, this.#file, this.#reading, this.#cells);
    this.#interpreter = new Interpreter(this.#list, this.#reading, format, this.#options.model);
    for (const line of this.#firstLines.splice(0)) this.#addLine(line);
  }

  #takeEvents(): Promise<HistoryEvent[]> {
    return this.#locateErrors(() => this.#independent.take(this.#list.events.splice(0)));
  }

  #locateErrors(work: () => HistoryEvent[]): Promise<HistoryEvent[]> {
    return locateErrors((event) => ({ file: this.#file, line: this.lineOf(event) }), work);
  }
}

/**
 * Refuses a history if a field was named that none of its files has: its name is probably misspelled, and without its
 * values the verdict would be wrong.
 *
 * @throws FileFormatError if there is such a field
 */
export function refuseMissing([first, ...others]: readonly FileFacts[]): void {
  const name = first?.missing.find((one) => others.every(({ missing }) => missing.includes(one)));
  if (first === undefined || name === undefined) return;
  throw new FileFormatError(
    first.file,
    null,
    `no event has the place that --fields names for ${name}`,
  );
}
