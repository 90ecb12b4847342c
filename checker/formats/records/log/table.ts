import type { Line } from '../../bytes/lines.ts';
import { LimitError } from '../../file-format-error.ts';
import type { FileRecord } from '../records.ts';
import type { Cells } from './cell.ts';

const DELIMITERS = [',', ';', '\t'];
const MIN_COLUMNS = 3;
/** In characters, for a row of several lines. Without a limit, a missing quote would swallow the whole file. */
const MAX_ROW_LENGTH = 100_000;
/** Such as `Start (ms)`. */
const COLUMN = /^[@_#[\p{L}\d][\p{L}\d_@ .()[\]/%°#?-]*$/u;

/**
 * What programs write before a table: the type that PowerShell puts there, the delimiter for Excel, or a comment. In
 * EDN, a name or a bracket follows the sign of a comment.
 */
const BEFORE_TABLE = /^\uFEFF?(?:#(?:TYPE\s.*|\s.*)?|"?sep=.?"?)\s*$/;

/** The first line of a table. */
export interface Header {
  readonly columns: readonly string[];
  readonly delimiter: string;
}

/** Whether a line says nothing about the history, and a table may follow. */
export function isBeforeTable(line: string): boolean {
  return BEFORE_TABLE.test(line);
}

/** The names of the columns, if a line has nothing else. Those of row numbers and of unused columns are empty. */
export function headerIn(line: string): Header | null {
  for (const delimiter of DELIMITERS) {
    const columns = cellsIn(line.replace(/\r$/, ''), delimiter)?.map((cell) => cell.trim()) ?? [];
    const names = columns.filter((name) => name !== '');
    const areNames = names.every((name) => COLUMN.test(name) && Number.isNaN(Number(name)));
    if (names.length >= MIN_COLUMNS && areNames && new Set(names).size === names.length) {
      return { columns, delimiter };
    }
  }
  return null;
}

/** Reads the rows of CSV or TSV. */
export class Table {
  /** Where the row begins that goes on in the next line, inside of quotes; null if there is none. */
  openLine: number | null = null;
  #open = '';
  readonly #header: Header;
  /** Up to the last column with a name. */
  readonly #width: number;
  readonly #cells: Cells;

  constructor(header: Header, cells: Cells) {
    this.#header = header;
    this.#width = header.columns.findLastIndex((name) => name !== '') + 1;
    this.#cells = cells;
  }

  /**
   * @returns null if the row is empty, repeats the header, or is not complete
   * @throws SyntaxError if it has more or fewer cells than the header
   */
  add({ text: added, number, ended }: Line): FileRecord | null {
    const { columns, delimiter } = this.#header;
    const [text, line] = [this.#open + added, this.openLine ?? number];
    const cells = cellsIn(text.replace(/\r$/, ''), delimiter, this.#cells);
    [this.#open, this.openLine] = cells === null ? [`${text}\n`, line] : ['', null];
    if (cells === null && text.length > MAX_ROW_LENGTH) {
      const limit = 'a row of several lines may have 100,000 characters at most';
      const fix = 'if no closing " is missing, write the history as JSON Lines';
      throw new LimitError(`${limit}, and that of line ${line} has more; ${fix}`);
    }
    if (cells === null || cells.every((cell, at) => cell === '' || cell === columns[at]))
      return null;
    if (cells.length < this.#width || cells.slice(this.#width).some((cell) => cell !== '')) {
      const shown = text.slice(0, 60);
      throw new SyntaxError(`expected ${this.#width} cells, as in the header, got ${shown}`);
    }
    if (!ended && /[^"\r]$/.test(text) && cells.length === this.#width) {
      this.#cells.remarks.add('the last line has no line break, so it may be cut off');
    }
    // Kibana writes a dash for a missing value.
    const isKibana = columns.includes('@timestamp');
    const members: [string, unknown][] = [];
    for (const [at, column] of columns.entries()) {
      const cell = isKibana && cells[at] === '-' ? '' : (cells[at] ?? '');
      const value = this.#cells.read(cell, column, delimiter === ';');
      // A first column without a name has the numbers of the rows, if it has numbers.
      if (column !== '') members.push([column, value]);
      else if (at > 0 ? cell !== '' : /\D/.test(cell)) members.push([`column ${at + 1}`, value]);
    }
    return { object: Object.fromEntries(members), line };
  }
}

/**
 * Splits a row. Spaces around a cell do not count, unless they are inside of its quotes.
 *
 * @returns null if a quote is open at the end
 */
function cellsIn(line: string, delimiter: string, reader?: Cells): string[] | null {
  const cells: string[] = [];
  for (let at = 0; ; ) {
    let [cell, from] = ['', at];
    while (line.charAt(from) === ' ') from += 1;
    if (line.charAt(from) === '"') {
      for (at = from; line.charAt(at) === '"'; ) {
        const end = line.indexOf('"', at + 1);
        if (end < 0) return null;
        cell += line.slice(at === from ? at + 1 : at, end);
        at = end + 1;
      }
    }
    const next = line.indexOf(delimiter, at);
    const rest = line.slice(at, next < 0 ? undefined : next);
    const trimmed = cell === '' ? rest.trim() : rest.trimEnd();
    if (trimmed.length < rest.length) reader?.remarks.add('spaces around cells do not count');
    cells.push(cell + trimmed);
    if (next < 0) return cells;
    at = next + 1;
  }
}
