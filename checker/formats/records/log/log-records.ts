import type { Line } from '../../bytes/lines.ts';
import { NO_FIELDS } from '../../reading/reading.ts';
import { JsonObjects } from '../json/json-objects.ts';
import type { Cut } from '../records.ts';
import { Cells } from './cell.ts';
import { findJson, type ObjectInText } from './json-in-text.ts';
import { pairsIn } from './pairs.ts';
import { beginningOfPrinted, findPrinted } from './printed-object.ts';
import { type Header, headerIn, isBeforeTable, Table } from './table.ts';
import { isTagged, withoutTag } from './tagged.ts';

/** What a line of a log holds: an object that may be an event, or only text. */
export interface LogRecord {
  /** Null if it is only text. */
  readonly object: object | null;
  /** From 1. */
  readonly line: number;
  /** The text before the object; or all, if there is none. */
  readonly text: string;
  /** Text between the pairs of logfmt. It may belong to a value that has no quotes. */
  readonly stray?: string;
}

/** JSON that begins a line: an object, or a list of them. */
const JSON_BEGINNING = /^\s*(?:\{\s*(?:["}]|$)|\[\s*(?:[[{"\]]|$))/;
/** An object that goes on in the next line. */
const OPEN_END = /[{[,]\s*$/;
/** Colors of a terminal. */
const COLORS = new RegExp(`${String.fromCharCode(27)}\\[[\\d;]*m`, 'g');

/**
 * Finds the records in the lines of a file: JSON in any layout, also behind other text; objects that a program
 * printed; logfmt; or the rows of a table.
 */
export class LogRecords {
  /** Null until it is known whether the file is a table, and if it is none. */
  #table: Table | null = null;
  #isFirst = true;
  readonly #objects: JsonObjects = new JsonObjects();
  #cut: Cut | null = null;
  /** The text before the object that is not complete yet. */
  #before = '';
  readonly #isHeader: (header: Header) => boolean;

  readonly #cells: Cells;

  /** @param isHeader whether these columns can be those of events */
  constructor(isHeader: (header: Header) => boolean, cells: Cells = new Cells(NO_FIELDS)) {
    this.#isHeader = isHeader;
    this.#cells = cells;
  }

  /** @throws SyntaxError if JSON of several lines, or a row, is malformed */
  add(line: Line): LogRecord[] {
    const { text, number, ended } = line;
    if (this.#table !== null) return this.#addRow(this.#table, line);
    if (this.#objects.openLine !== null) return this.#addJson(text, number);
    if (text.trim() === '') return [];
    if (this.#isFirst && isBeforeTable(text)) return [];
    if (this.#isFirst) {
      this.#isFirst = false;
      const header = headerIn(text);
      if (header !== null && this.#isHeader(header)) {
        this.#table = new Table(header, this.#cells);
        return [];
      }
    }
    return this.#addText(text.replaceAll(COLORS, ''), number, ended);
  }

  /** Call it after the last line. */
  end(): Cut | null {
    const line = this.#objects.openLine;
    if (this.#cut !== null || line === null) return this.#cut;
    const problem = 'expected the end of the object or list that begins here';
    return { what: 'event', line, problem };
  }

  #addRow(table: Table, { text, number, ended }: Line): LogRecord[] {
    if (text.trim() === '' && table.open === '') return [];
    try {
      const object = table.add(text);
      if (object !== null) return [{ object, line: number, text: '' }];
      if (!ended) this.#cutOff(number);
    } catch (error) {
      if (ended) throw error;
      this.#cutOff(number);
    }
    return [];
  }

  #addText(text: string, line: number, ended: boolean): LogRecord[] {
    const records: LogRecord[] = [];
    let from = 0;
    for (let next = find(text, 0); next !== null; next = find(text, next.to)) {
      records.push({ object: next.object, line, text: text.slice(from, next.from) });
      from = next.to;
    }
    if (records.length > 0) {
      const rest = text.slice(from);
      if (beginningOfPrinted(rest) !== null) records.push({ object: null, line, text: rest });
      return records;
    }
    const open = JSON_BEGINNING.test(text) ? 0 : beginningOfPrinted(text);
    if (open !== null && OPEN_END.test(text)) {
      this.#before = text.slice(0, open);
      return this.#addJson(text.slice(open), line);
    }
    const pairs = open === null ? pairsIn(text, this.#cells) : null;
    if (!ended && (open !== null || pairs !== null)) {
      this.#cutOff(line);
      return [];
    }
    if (pairs === null) return [{ object: null, line, text }];
    const { members: object, from: begin, stray } = pairs;
    const record = { object, line, text: text.slice(0, begin) };
    return [stray === null ? record : { ...record, stray }];
  }

  /** Adds a line of an object or list that has several. */
  #addJson(text: string, line: number): LogRecord[] {
    return this.#objects.add(text, line).map((one) => {
      const object = find(one.text, 0)?.object ?? null;
      return { object, line: one.line, text: object === null ? one.text : this.#before };
    });
  }

  #cutOff(line: number): void {
    const problem =
      'expected a newline at the end of the last line (add one if the line is complete)';
    this.#cut = { what: 'line', line, problem };
  }
}

function find(text: string, from: number): ObjectInText | null {
  const found = findJson(text, from);
  if (found === null) return findPrinted(text, from);
  return isTagged(text) ? { ...found, object: withoutTag(found.object) } : found;
}
