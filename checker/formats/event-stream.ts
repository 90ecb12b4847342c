import type { HistoryEvent } from '../history/event.ts';
import { CutOffError } from './bytes/chunks.ts';
import { type Line, linesOf, readPieces, textOf } from './bytes/lines.ts';
import { FileFormatError } from './file-format-error.ts';
import { locateErrors, type Place } from './locate-errors.ts';
import type { ValueOptions } from './log/log-reader.ts';
import { IndependentKeys } from './reading/independent.ts';
import { type Fields, NO_FIELDS, parseFields } from './reading/reading.ts';
import { createReader, detectAfterText, detectFormat, type FormatName } from './records/format.ts';
import { isBeforeTable } from './records/log/table.ts';
import type { Reader } from './records/records.ts';
import { unreadForm } from './records/unread-forms.ts';
import type { ClockStart } from './values/event-times.ts';

/** In characters. */
const BEGINNING = 64_000;
/** A log may begin with so many lines about other things. */
const MOST_OTHERS = 100;

/** Options for reading a history file. */
export interface HistoryFileOptions {
  /** Default: detected from the beginning of the file. */
  readonly format?: FormatName;
  /**
   * Where the records of a log or a table have the fields of events, as `f=op,value=args.new`; and what their words
   * mean, as `write=SET`. Other records are skipped.
   */
  readonly fields?: string;
  /** The name of the model that will check the history. In a table for a `counter`, `5.0` is the number 5. */
  readonly model?: string;
  /** Whether values are `[key value]` tuples of `jepsen.independent`. Default: detected. */
  readonly independent?: boolean;
  /** Whether to drop an incomplete last event, instead of throwing an error. Default: false. */
  readonly allowTruncated?: boolean;
}

/** Options for a file that may belong to a history with others. */
export interface EventStreamOptions extends HistoryFileOptions {
  /** Files that may belong to the same history. They help to tell the unit of times. */
  readonly others?: readonly ClockStart[];
  /** Files that continue this one, as after a log was rotated. They are read as if they were joined. */
  readonly continuedBy?: readonly string[];
  /** Whether some columns of a table have the number 5 as `5.0`, as the stream said after reading it once. */
  readonly hasFloats?: boolean;
}

/**
 * Reads a history from a file or standard input without keeping it in memory: `batches` yields the
 * events as they are read. If an event can span several lines, the line number of each event is
 * kept.
 */
export class EventStream {
  /** Null until it is detected. */
  format: FormatName | null;
  /** Whether an incomplete last event was dropped; known at the end. */
  truncated = false;
  readonly #independent: IndependentKeys;
  readonly #file: string;
  /** Whether the caller has chosen the format. Then a file of another form is refused in its words. */
  readonly #isChosen: boolean;
  readonly #allowTruncated: boolean;
  readonly #others: readonly ClockStart[] | undefined;
  readonly #files: readonly string[];
  /** How many lines come before each file. */
  readonly #linesBefore: number[] = [];
  readonly #fields: Fields;
  readonly #values: ValueOptions;
  #reader: Reader | null = null;
  /** The lines at the beginning, until the format is known. */
  readonly #firstLines: Line[] = [];
  /** The first lines, which show what the file is if it has no events. */
  #beginning = '';
  #linesRead = 0;
  #count = 0;

  constructor(file: string, options: EventStreamOptions = {}) {
    this.#file = file;
    this.#allowTruncated = options.allowTruncated ?? false;
    this.#independent = new IndependentKeys(options.independent);
    this.#others = options.others;
    this.#files = [file, ...(options.continuedBy ?? [])];
    this.#fields = options.fields === undefined ? NO_FIELDS : parseFields(options.fields);
    this.#values = options;
    this.format = options.fields === undefined ? (options.format ?? null) : 'log';
    this.#isChosen = this.format !== null;
    if (this.format !== null) this.#createReader(this.format);
  }

  /** Whether values were `[key value]` tuples, which were split; known at the end. */
  get independent(): boolean {
    return this.#independent.isOn === true;
  }

  /** The nanoseconds that were subtracted from all times; known at the end. */
  get origin(): bigint {
    return this.#reader?.times?.origin ?? 0n;
  }

  /** When the file begins, if its clock is known; known at the end. */
  get clockStart(): ClockStart | null {
    return this.#reader?.times?.clockStart ?? null;
  }

  /** Whether its times are dates without a time zone; known at the end. */
  get isLocal(): boolean {
    return this.#reader?.times?.isLocal ?? false;
  }

  /** Whether its operations name no client; known at the end. */
  get isUnnamed(): boolean {
    return this.#reader?.isUnnamed ?? false;
  }

  /** The unit of the times, if it was told from the size of the numbers; known at the end. */
  get timeUnit(): string | null {
    return this.#reader?.times?.detected ?? null;
  }

  /** How many records of a log are no events; known at the end. */
  get skipped(): number {
    return this.#reader?.skipped ?? 0;
  }

  /** The fields that were named, but that no record has; known at the end. */
  get missing(): readonly string[] {
    return this.#reader?.missing ?? [];
  }

  /**
   * Whether some columns of a table have the number 5 as `5.0`, and others as `5`. Then read it again and say so, or they
   * differ. Known at the end.
   */
  get hasFloats(): boolean {
    return this.#reader?.hasFloats ?? false;
  }

  /** The line on which an event begins, from 1. Events count from 0. If there are several files, it is that of all. */
  lineOf(event: number): number {
    return this.#reader?.lines?.[event] ?? event + 1;
  }

  placeOf(event: number): Place {
    return this.#placeOfLine(this.lineOf(event));
  }

  #placeOfLine(line: number): Place {
    const at = this.#linesBefore.findLastIndex((before) => before < line);
    return { file: this.#files[at] ?? this.#file, line: line - (this.#linesBefore[at] ?? 0) };
  }

  /**
   * Reads the file. Call it only once.
   *
   * @throws FileFormatError if the file cannot be read or holds no events, if something in it is
   *   not an event, or if its last event is incomplete
   */
  async *batches(): AsyncGenerator<HistoryEvent[]> {
    try {
      yield* this.#allBatches();
    } catch (error) {
      if (error instanceof FileFormatError) error.beginning = this.#beginning;
      const isOther = this.#count === 0 && !this.#isChosen;
      const form = isOther ? unreadForm(this.#beginning) : null;
      if (form === null) throw this.#located(error);
      throw new FileFormatError(this.#file, 1, form, { cause: error });
    }
  }

  /** Names the file in which a line is, if there are several. */
  #located(error: unknown): unknown {
    const isJoined = this.#files.length > 1 && error instanceof FileFormatError;
    if (!isJoined || error.line === null) return error;
    const { file, line } = this.#placeOfLine(error.line);
    return new FileFormatError(file, line, error.problem, { cause: error });
  }

  async *#allBatches(): AsyncGenerator<HistoryEvent[]> {
    let isCutOff = false;
    try {
      yield* this.#readPieces();
    } catch (error) {
      if (!this.#allowTruncated || !(error instanceof CutOffError)) throw error;
      isCutOff = true;
    }
    this.format ??= this.#formatOfFirst;
    const reader = this.#reader ?? this.#createReader(this.format);
    const cut = reader.end();
    if (cut !== null && !this.#allowTruncated) {
      const hint = `the file seems to be cut off; --allow-truncated leaves this ${cut.what} out`;
      throw new FileFormatError(this.#file, cut.line, `${cut.problem}; ${hint}`);
    }
    this.truncated = cut !== null || isCutOff;
    yield await this.#takeEvents();
    yield await this.#locateErrors(() => this.#independent.end());
    if (this.#count > 0) return;
    const problem = `holds no events; expected ${reader.expected}`;
    throw new FileFormatError(this.#file, null, problem);
  }

  async *#readPieces(): AsyncGenerator<HistoryEvent[]> {
    const begin = () => void this.#linesBefore.push(this.#linesRead);
    for await (const piece of readPieces(this.#files, begin)) {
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
    const added = ended ? (this.#reader?.addAll?.(text, this.#linesRead) ?? 0) : 0;
    this.#linesRead += added;
    if (added > 0) return;
    for (const line of linesOf(text, ended, this.#linesRead)) {
      this.#linesRead += 1;
      if (this.#reader !== null) this.#reader.add(line);
      else if (line.text.trim() !== '') this.#detectReader(line);
    }
  }

  /** Holds the line back if the format is not clear yet. */
  #detectReader(line: Line): void {
    if (isBeforeTable(line.text)) return;
    this.#firstLines.push(line);
    const lines = this.#firstLines.map(({ text }) => text);
    this.format = detectAfterText(lines);
    if (this.format === null && lines.length > MOST_OTHERS) this.format = this.#formatOfFirst;
    if (this.format !== null) this.#createReader(this.format);
  }

  get #formatOfFirst(): FormatName {
    return detectFormat(this.#firstLines.map(({ text }) => text).join('\n')) ?? 'jsonl';
  }

  #createReader(format: FormatName): Reader {
    const reader = createReader(format, this.#file, this.#others, this.#fields, this.#values);
    this.#reader = reader;
    for (const line of this.#firstLines.splice(0)) reader.add(line);
    return reader;
  }

  #takeEvents(): Promise<HistoryEvent[]> {
    const events = this.#reader?.events.splice(0) ?? [];
    this.#count += events.length;
    return this.#locateErrors(() => this.#independent.take(events));
  }

  #locateErrors(work: () => HistoryEvent[]): Promise<HistoryEvent[]> {
    return locateErrors((event) => ({ file: this.#file, line: this.lineOf(event) }), work);
  }
}
