import type { FileLine } from '../../bytes/lines.ts';
import { getLastName } from '../../reading/reading.ts';
import { findDate } from '../../reading/time-fields.ts';
import { JsonObjects } from '../json/json-objects.ts';
import { type FileRecord, type RecordReader, reportCutLine, type Truncation } from '../records.ts';
import { CellParser } from './cell.ts';
import { findJson, type ObjectInText } from './json-in-text.ts';
import { parseLogfmt } from './logfmt.ts';
import { findPrinted, findPrintedStart, isPrintedWith } from './printed-object.ts';
import { type Header, isBeforeTable, parseHeader, Table } from './table.ts';
import { flattenEnum } from './typed-values.ts';

/** How many unrelated lines, such as a title, may come before the first event. */
export const MAX_PREAMBLE_LINES = 100;
/** How many levels of nested objects are searched for a list of records. */
const MAX_WRAPPER_DEPTH = 5;
/** Matches a line that starts with a JSON object, or with a list of objects. */
const JSON_BEGINNING = /^\s*(?:\{\s*(?:["}]|$)|\[\s*(?:[[{"\]]|$))/;
/** Matches a line that ends in `{`, `[` or a comma, and so continues on the next line. */
const OPEN_END = /[{[,]\s*$/;
/** Matches ANSI color codes. */
const COLORS = new RegExp(`${String.fromCharCode(27)}\\[[\\d;]*m`, 'g');

/**
 * Reads records from logs and tables. A record is a JSON object (with or without a log prefix), a
 * logfmt line, a CSV or TSV row, or an object in the syntax of a programming language, such as
 * Python's `{'f': 'read'}`.
 */
export class LogRecords implements RecordReader {
  #table: Table | null = null;
  /** The number of lines left in which a table header may still appear. */
  #headerLines = MAX_PREAMBLE_LINES;
  readonly #objects: JsonObjects = new JsonObjects();
  #cut: Truncation | null = null;
  /** The log prefix of the multi-line object being read. */
  #before = '';
  readonly #isHeader: (header: Header) => boolean;
  readonly #cells: CellParser;
  readonly #paths: readonly string[];

  /**
   * @param isHeader decides whether a row of column names starts a table of events
   * @param paths this file's names for the fields `f`, `type` and `callAt`, in that order. A line
   *   that cannot be parsed but contains these names is a damaged event, and not plain text.
   */
  constructor(
    isHeader: (header: Header) => boolean,
    cells: CellParser = new CellParser(),
    paths: string[] = [],
  ) {
    this.#isHeader = isHeader;
    this.#cells = cells;
    this.#paths = paths;
  }

  get expected(): string {
    const [f, type, callAt] = this.#paths;
    return `records with ${f}, and ${type} or ${callAt}`;
  }

  add(line: FileLine): FileRecord[] {
    const { text, number, ended } = line;
    if (this.#table !== null) return this.#addRow(this.#table, line);
    if (this.#objects.openLine !== null) return this.#addJson(text, number);
    if (text.trim() === '') return [];
    if (this.#headerLines > 0) {
      if (isBeforeTable(text)) return [];
      this.#headerLines -= 1;
      const header = parseHeader(text);
      if (header !== null && this.#isHeader(header)) {
        this.#table = new Table(header, this.#cells);
        return [];
      }
    }
    return this.#addText(text.replaceAll(COLORS, ''), number, ended);
  }

  end(): Truncation | null {
    const line = this.#objects.openLine ?? this.#table?.openLine ?? null;
    if (this.#cut !== null || line === null) return this.#cut;
    const what = this.#table === null ? 'object or list' : 'quoted cell';
    return { what: 'event', line, problem: `expected the end of the ${what} that begins here` };
  }

  #addRow(table: Table, line: FileLine): FileRecord[] {
    try {
      const record = table.add(line);
      return record === null ? [] : [record];
    } catch (error) {
      if (line.ended) throw error;
      this.#cut = reportCutLine(line.number);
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
      if (findPrintedStart(rest) !== null) records.push(this.#asText(rest, line));
      return records;
    }
    const open = JSON_BEGINNING.test(text) ? 0 : findPrintedStart(text);
    if (open !== null && OPEN_END.test(text)) {
      this.#before = text.slice(0, open);
      return this.#addJson(text.slice(open), line);
    }
    const pairs = open === null ? parseLogfmt(text, this.#cells) : null;
    if (!ended && (open !== null || pairs !== null)) {
      this.#cut = reportCutLine(line);
      return [];
    }
    if (pairs === null) return [this.#asText(text, line)];
    const { properties: object, from: begin, stray } = pairs;
    keepText(object, text.slice(0, begin));
    const record = { object, line, text: text.slice(0, begin) };
    return [stray === null ? record : { ...record, stray }];
  }

  /** Adds one line of a multi-line object or list. */
  #addJson(text: string, line: number): FileRecord[] {
    return this.#objects.add(text, line).map((finished) => {
      const object = find(finished.text, 0)?.object ?? null;
      return object
        ? { object, line: finished.line, text: this.#before }
        : this.#asText(finished.text, line);
    });
  }

  /**
   * Marks a line that could not be parsed as plain text, so that the caller skips it.
   *
   * @throws SyntaxError if the line looks like a damaged event: it has a field name such as `"f"`
   */
  #asText(text: string, line: number): FileRecord {
    const [f = '', ...others] = this.#paths.map(getLastName);
    const isPrinted = others.some((name) => isPrintedWith(text, [f, name]));
    const isNamed = f !== '' && (text.includes(`"${f}"`) || text.includes(`'${f}'`));
    if (!isPrinted && !isNamed) return { object: null, line };
    const fix = isPrinted ? '; print it as JSON, or without the values that are not JSON' : '';
    throw new SyntaxError(`expected a whole event, got ${text.trim().slice(0, 60)}${fix}`);
  }
}

/**
 * Saves the text around a logged object in its `@text` field. That text may be the only sign of the
 * outcome, as in `failed {"f":"write"}`.
 */
function keepText(object: object | null, around: string): void {
  const isMore = /[a-z]{2}/i.test(around) || (around.includes(':') && !findDate(around));
  if (object !== null && isMore) Object.assign(object, { '@text': around.trim() });
}

function find(text: string, from: number): ObjectInText | null {
  const found = findJson(text, from);
  if (found === null) return findPrinted(text, from);
  return { ...found, object: flattenEnum(found.object, text) };
}

/** Returns the records inside a wrapper object: `{"data":{"rows":[a,b]}}` gives `[a,b]`. */
export function findListedObjects(object: object, depth = 0): object[] {
  const properties = Object.values(object).filter(
    (value) => typeof value === 'object' && value !== null,
  );
  if (Array.isArray(object) || depth === MAX_WRAPPER_DEPTH) return properties;
  return properties.flatMap((property) => findListedObjects(property, depth + 1));
}
