import type { HistoryEvent } from '../../history/event.ts';
import type { Line } from '../bytes/lines.ts';
import { FileFormatError } from '../file-format-error.ts';
import type { Fields } from '../reading/reading.ts';
import { JsonlReader } from '../records/json/jsonl-reader.ts';
import { Cells } from '../records/log/cell.ts';
import { type LogRecord, LogRecords } from '../records/log/log-records.ts';
import { isPrintedWith } from '../records/log/printed-object.ts';
import type { Header } from '../records/log/table.ts';
import type { Cut, Reader } from '../records/records.ts';
import type { ClockStart, EventTimes } from '../values/event-times.ts';
import { EventFitter } from './events.ts';
import { Processes } from './processes.ts';

/** What is known of the values in a table. */
export interface ValueOptions {
  /** The name of the model that will check the history. In a table for a `counter`, `5.0` is the number 5. */
  readonly model?: string;
  /** Whether some columns have the number 5 as `5.0`. Default: false. */
  readonly hasFloats?: boolean;
}

/** So many other records for one event show that the events are elsewhere. */
const MOST_OTHERS = 1_000;

/** Reads the events among the records of a log or a table. */
export class LogReader implements Reader {
  /** How many records or lines are something else. */
  skipped = 0;
  readonly #file: string;
  readonly #fields: Fields;
  readonly #cells: Cells;
  readonly #records: LogRecords;
  readonly #fitter: EventFitter;
  readonly #reader: JsonlReader;
  #count = 0;
  /** The line of the last event. */
  #lastLine = 0;

  constructor(
    file: string,
    fields: Fields,
    others?: readonly ClockStart[],
    options: ValueOptions = {},
  ) {
    this.#file = file;
    this.#fields = fields;
    this.#cells = new Cells(fields, options.model, options.hasFloats);
    this.#records = new LogRecords((header) => isHeaderOf(header, fields), this.#cells);
    this.#fitter = new EventFitter(fields);
    const processes = new Processes();
    this.#reader = new JsonlReader(file, others, (event) => processes.renew(event));
  }

  get events(): HistoryEvent[] {
    return this.#reader.events;
  }

  get lines(): readonly number[] | null {
    return this.#reader.lines;
  }

  get times(): EventTimes {
    return this.#reader.times;
  }

  /** The fields that were named, but that the file does not have; known at the end. */
  get missing(): readonly string[] {
    return [...this.#fitter.missing];
  }

  get hasFloats(): boolean {
    return this.#cells.hasFloats;
  }

  get expected(): string {
    const placeOf = (name: string) => this.#fields.places.get(name) ?? name;
    return `records with ${placeOf('f')}, and ${placeOf('type')} or ${placeOf('callAt')}`;
  }

  add(line: Line): void {
    try {
      for (const record of this.#records.add(line)) this.#addRecord(record);
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      throw new FileFormatError(this.#file, line.number, error.message);
    }
  }

  end(): Cut | null {
    if (this.skipped > MOST_OTHERS * this.#count && this.#count > 0) {
      const problem = `holds only ${this.#count} events among ${this.skipped} other records`;
      throw new FileFormatError(this.#file, null, `${problem}; expected ${this.expected}`);
    }
    return this.#records.end() ?? this.#reader.end();
  }

  #addRecord({ object, line, text, stray }: LogRecord): void {
    const events = object === null ? [] : this.#fitter.eventsIn(object, text);
    this.#count += events.length;
    if (events.length === 0) {
      if (object === null) this.#refuseDamaged(text, line);
      // Loggers may add objects to the line of an event.
      if (line !== this.#lastLine) this.skipped += 1;
      return;
    }
    this.#lastLine = line;
    if (stray !== undefined) {
      const problem = 'expected quotes around values with spaces or commas';
      throw new FileFormatError(this.#file, line, `${problem}, got ${stray}`);
    }
    for (const event of events) this.#reader.addObject(event, line);
  }

  /** @throws FileFormatError if text is what remains of an event, or one with a value that cannot be read */
  #refuseDamaged(text: string, line: number): void {
    const [f = 'f', type = 'type', callAt = 'callAt'] = ['f', 'type', 'callAt'].map((field) => {
      const place = this.#fields.places.get(field) ?? field;
      return place.slice(place.lastIndexOf('.') + 1);
    });
    const isPrinted = [type, callAt].some((name) => isPrintedWith(text, [f, name]));
    if (!isPrinted && !text.includes(`"${f}"`) && !text.includes(`'${f}'`)) return;
    const fix = isPrinted ? '; print it as JSON, or without the values that are no JSON' : '';
    const problem = `expected a whole event, got ${text.trim().slice(0, 60)}${fix}`;
    throw new FileFormatError(this.#file, line, problem);
  }
}

function isHeaderOf({ columns }: Header, { places }: Fields): boolean {
  const place = places.get('f');
  if (place !== undefined) return columns.includes(place);
  return columns.some((column) => /^f$/i.test(column));
}
