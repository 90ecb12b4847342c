import type { Line } from '../../bytes/lines.ts';
import { lastName } from '../../reading/reading.ts';
import { findDate } from '../../reading/time-fields.ts';
import { JsonObjects } from '../json/json-objects.ts';
import { type Cut, cutLine, type FileRecord, type Records } from '../records.ts';
import { Cells } from './cell.ts';
import { findJson, type ObjectInText } from './json-in-text.ts';
import { pairsIn } from './logfmt.ts';
import { beginningOfPrinted, findPrinted, isPrintedWith } from './printed-object.ts';
import { type Header, headerIn, isBeforeTable, Table } from './table.ts';
import { withoutTag } from './typed-values.ts';

/** A title, or other text before the first event, may have so many lines. */
export const MAX_LINES_BEFORE = 100;
/** How many objects may be around a list of records. */
const MAX_WRAPPERS = 5;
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
export class LogRecords implements Records {
  #table: Table | null = null;
  /** How many more lines may be the header of a table. */
  #headerLines = MAX_LINES_BEFORE;
  readonly #objects: JsonObjects = new JsonObjects();
  #cut: Cut | null = null;
  /** The text before the object that is not complete yet. */
  #before = '';
  readonly #isHeader: (header: Header) => boolean;
  readonly #cells: Cells;
  readonly #places: readonly string[];

  /**
   * @param isHeader whether these columns can be those of events
   * @param places those of `f`, `type` and `callAt`, if text with these names is to be refused
   */
  constructor(
    isHeader: (header: Header) => boolean,
    cells: Cells = new Cells(),
    places: string[] = [],
  ) {
    this.#isHeader = isHeader;
    this.#cells = cells;
    this.#places = places;
  }

  get expected(): string {
    const [f, type, callAt] = this.#places;
    return `records with ${f}, and ${type} or ${callAt}`;
  }

  add(line: Line): FileRecord[] {
    const { text, number, ended } = line;
    if (this.#table !== null) return this.#addRow(this.#table, line);
    if (this.#objects.openLine !== null) return this.#addJson(text, number);
    if (text.trim() === '') return [];
    if (this.#headerLines > 0) {
      if (isBeforeTable(text)) return [];
      this.#headerLines -= 1;
      const header = headerIn(text);
      if (header !== null && this.#isHeader(header)) {
        this.#table = new Table(header, this.#cells);
        return [];
      }
    }
    return this.#addText(text.replaceAll(COLORS, ''), number, ended);
  }

  end(): Cut | null {
    const line = this.#objects.openLine ?? this.#table?.openLine ?? null;
    if (this.#cut !== null || line === null) return this.#cut;
    const what = this.#table === null ? 'object or list' : 'quoted cell';
    return { what: 'event', line, problem: `expected the end of the ${what} that begins here` };
  }

  #addRow(table: Table, line: Line): FileRecord[] {
    try {
      const record = table.add(line);
      return record === null ? [] : [record];
    } catch (error) {
      if (line.ended) throw error;
      this.#cut = cutLine(line.number);
      return [];
    }
  }

  #addText(text: string, line: number, ended: boolean): FileRecord[] {
    const records: FileRecord[] = [];
    let from = 0;
    for (let next = find(text, 0); next !== null; next = find(text, next.to)) {
      records.push({ object: next.object, line, text: text.slice(from, next.from) });
      from = next.to;
    }
    if (records.length > 0) {
      this.#headerLines = 0;
      const rest = text.slice(from);
      for (const { object, text: before } of records) keepText(object, `${before} ${rest}`);
      if (beginningOfPrinted(rest) !== null) records.push(this.#asText(rest, line));
      return records;
    }
    const open = JSON_BEGINNING.test(text) ? 0 : beginningOfPrinted(text);
    if (open !== null && OPEN_END.test(text)) {
      this.#before = text.slice(0, open);
      return this.#addJson(text.slice(open), line);
    }
    const pairs = open === null ? pairsIn(text, this.#cells) : null;
    if (!ended && (open !== null || pairs !== null)) {
      this.#cut = cutLine(line);
      return [];
    }
    if (pairs === null) return [this.#asText(text, line)];
    const { members: object, from: begin, stray } = pairs;
    keepText(object, text.slice(0, begin));
    const record = { object, line, text: text.slice(0, begin) };
    return [stray === null ? record : { ...record, stray }];
  }

  /** Adds a line of an object or list that has several. */
  #addJson(text: string, line: number): FileRecord[] {
    return this.#objects.add(text, line).map((one) => {
      const object = find(one.text, 0)?.object ?? null;
      return object ? { object, line: one.line, text: this.#before } : this.#asText(one.text, line);
    });
  }

  /** @throws SyntaxError if text is what remains of an event, or one with a value that cannot be read */
  #asText(text: string, line: number): FileRecord {
    const [f = '', ...others] = this.#places.map(lastName);
    const isPrinted = others.some((name) => isPrintedWith(text, [f, name]));
    const isNamed = f !== '' && (text.includes(`"${f}"`) || text.includes(`'${f}'`));
    if (!isPrinted && !isNamed) return { object: null, line };
    const fix = isPrinted ? '; print it as JSON, or without the values that are no JSON' : '';
    throw new SyntaxError(`expected a whole event, got ${text.trim().slice(0, 60)}${fix}`);
  }
}

/** Makes a field of the text around a record, unless it is only a date. It may say that the operation failed. */
function keepText(object: object | null, around: string): void {
  const isMore = /[a-z]{2}/i.test(around) || (around.includes(':') && !findDate(around));
  if (object !== null && isMore) Object.assign(object, { '@text': around.trim() });
}

function find(text: string, from: number): ObjectInText | null {
  const found = findJson(text, from);
  if (found === null) return findPrinted(text, from);
  return { ...found, object: withoutTag(found.object, text) };
}

/** The objects in the lists of an object, or of its members: a record may only wrap others. */
export function listedIn(object: object, depth = 0): object[] {
  const members = Object.values(object).filter((one) => typeof one === 'object' && one !== null);
  if (Array.isArray(object) || depth === MAX_WRAPPERS) return members;
  return members.flatMap((member) => listedIn(member, depth + 1));
}
