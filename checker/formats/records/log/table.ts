import { internString } from '../../../core/history/table/name-numbers.ts';
import type { FileLine } from '../../bytes/lines.ts';
import { LimitError } from '../../file-format-error.ts';
import { type FileRecord, setProperty } from '../records.ts';
import type { CellParser } from './cell.ts';

export const DELIMITERS: readonly string[] = [',', ';', '\t'];
const MIN_COLUMNS = 3;
/**
 * The maximum length of a multi-line row, in characters. Without a limit, a missing closing quote
 * would turn the rest of the file into one row.
 */
const MAX_ROW_LENGTH = 100_000;
/** Matches a plausible column name, such as `Start (ms)`. */
const COLUMN = /^[@_#[\p{L}\d][\p{L}\d_@ .()[\]/%°#?-]*$/u;

/**
 * Matches lines that may precede a header: PowerShell's `#TYPE`, Excel's `sep=`, or a comment. A
 * comment needs a space after `#`, because `#name` and `#{` are EDN.
 */
const BEFORE_TABLE = /^\uFEFF?(?:#(?:TYPE\s.*|\s.*)?|"?sep=.?"?)\s*$/;

/** The first line of a table. */
export interface Header {
  readonly columns: readonly string[];
  readonly delimiter: string;
}

/** Whether a line is a comment or directive that may come before a table's header. */
export function isBeforeTable(line: string): boolean {
  return BEFORE_TABLE.test(line);
}

/** Parses a line as a table header, or returns null. Some columns may have an empty name. */
export function parseHeader(line: string): Header | null {
  for (const delimiter of DELIMITERS) {
    const columns =
      splitRow(line.replace(/\r$/, ''), delimiter)?.map((cell) => internString(cell.trim())) ?? [];
    const names = columns.filter((name) => name !== '');
    const areNames = names.every((name) => COLUMN.test(name) && Number.isNaN(Number(name)));
    if (names.length >= MIN_COLUMNS && areNames && new Set(names).size === names.length) {
      return { columns, delimiter };
    }
  }
  return null;
}

/** Turns the lines of a CSV or TSV file into records, by the names in its header. */
export class Table {
  /** The line on which an unfinished row began, or null. A quoted cell can span several lines. */
  openLine: number | null = null;
  #open = '';
  readonly #header: Header;
  /** The number of columns, not counting unnamed columns at the end. */
  readonly #width: number;
  readonly #cells: CellParser;
  /** The function that parses each column's cells. */
  readonly #parsers: readonly ((cell: string) => unknown)[];
  /** Kibana writes a dash for a missing value. */
  readonly #isKibana: boolean;

  constructor(header: Header, cells: CellParser) {
    this.#header = header;
    this.#width = header.columns.findLastIndex((name) => name !== '') + 1;
    this.#cells = cells;
    this.#parsers = header.columns.map((name) =>
      cells.createParser(name, header.delimiter === ';'),
    );
    this.#isKibana = header.columns.includes('@timestamp');
  }

  /**
   * Adds a line, and returns the row that ends on it.
   *
   * @returns null if the row is empty, repeats the header, or continues on the next line
   * @throws SyntaxError if the row has more or fewer cells than the header
   */
  add({ text: added, number, ended }: FileLine): FileRecord | null {
    const { columns, delimiter } = this.#header;
    const text = this.#open + added;
    const line = this.openLine ?? number;
    const cells = splitRow(text.endsWith('\r') ? text.slice(0, -1) : text, delimiter, this.#cells);
    this.#open = cells === null ? `${text}\n` : '';
    this.openLine = cells === null ? line : null;
    if (cells === null && text.length > MAX_ROW_LENGTH) {
      const limit = 'a row of several lines may have 100,000 characters at most';
      const fix = 'if no closing " is missing, write the history as JSON Lines';
      throw new LimitError(`${limit}, and that of line ${line} has more; ${fix}`);
    }
    if (cells === null || cells.every((cell, at) => cell === '' || cell === columns[at]))
      return null;
    const isTooLong =
      cells.length > this.#width && cells.slice(this.#width).some((cell) => cell !== '');
    if (cells.length < this.#width || isTooLong) {
      const shown = text.slice(0, 60);
      throw new SyntaxError(`expected ${this.#width} cells, as in the header, got ${shown}`);
    }
    if (!ended && /[^"\r]$/.test(text) && cells.length === this.#width) {
      this.#cells.remarks.add('the last line has no line break, so it may be cut off');
    }
    return { object: this.#toObject(cells), line };
  }

  #toObject(cells: readonly string[]): object {
    const object: Record<string, unknown> = {};
    this.#parsers.forEach((parse, at) => {
      const column = this.#header.columns[at] as string;
      const cell = this.#isKibana && cells[at] === '-' ? '' : (cells[at] ?? '');
      // An unnamed column gets a name like `column 3`. An unnamed first column is dropped if it
      // holds row numbers.
      if (column !== '') setProperty(object, column, parse(cell));
      else if (at > 0 ? cell !== '' : /\D/.test(cell)) object[`column ${at + 1}`] = parse(cell);
    });
    return object;
  }
}

/**
 * Splits a row into cells, and trims spaces outside of quotes. Returns null if a quote is still
 * open.
 */
export function splitRow(line: string, delimiter: string, reader?: CellParser): string[] | null {
  const cells: string[] = [];
  for (let at = 0; ; ) {
    let cell = '';
    let from = at;
    while (from < line.length && line[from] === ' ') from += 1;
    if (from < line.length && line[from] === '"') {
      for (at = from; at < line.length && line[at] === '"'; ) {
        const end = line.indexOf('"', at + 1);
        if (end < 0) return null;
        cell += line.slice(at === from ? at + 1 : at, end);
        at = end + 1;
      }
    }
    const next = line.indexOf(delimiter, at);
    const rest = line.slice(at, next < 0 ? line.length : next);
    const trimmed = cell === '' ? rest.trim() : rest.trimEnd();
    if (trimmed.length < rest.length) reader?.remarks.add('spaces around cells do not count');
    cells.push(cell + trimmed);
    if (next < 0) return cells;
    at = next + 1;
  }
}
