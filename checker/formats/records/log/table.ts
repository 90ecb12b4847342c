import type { Cells } from './cell.ts';

const DELIMITERS = [',', ';', '\t'];
const FEWEST_COLUMNS = 3;
/** In characters. */
const LONGEST_ROW = 100_000;
/** Such as `Start (ms)`. */
const COLUMN = /^[@_\p{L}\d][\p{L}\d_@ .()/%°-]*$/u;
/** What spreadsheets write where a comma begins the fraction. */
const DECIMAL_COMMA = /^\d+,\d+$/;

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

/** The names of the columns, if a line has nothing else. */
export function headerIn(line: string): Header | null {
  for (const delimiter of DELIMITERS) {
    const columns = cellsIn(line.trimEnd(), delimiter)?.map((cell) => cell.trim()) ?? [];
    const areNames = columns.every((cell) => COLUMN.test(cell) && Number.isNaN(Number(cell)));
    if (columns.length >= FEWEST_COLUMNS && areNames && new Set(columns).size === columns.length) {
      return { columns, delimiter };
    }
  }
  return null;
}

/** Reads the rows of CSV or TSV. */
export class Table {
  /** The beginning of a row that goes on in the next line, inside of quotes; empty if there is none. */
  open = '';
  readonly #header: Header;
  readonly #cells: Cells;

  constructor(header: Header, cells: Cells) {
    this.#header = header;
    this.#cells = cells;
  }

  /**
   * @returns null if the row is not complete
   * @throws SyntaxError if it has more or fewer cells than the header
   */
  add(line: string): object | null {
    const { columns, delimiter } = this.#header;
    const text = this.open + line;
    const cells = cellsIn(text.replace(/\r$/, ''), delimiter);
    this.open = cells === null ? `${text}\n` : '';
    if (cells === null && text.length > LONGEST_ROW) throw new SyntaxError('expected a closing "');
    if (cells === null) return null;
    if (cells.length !== columns.length) {
      const shown = text.slice(0, 60);
      throw new SyntaxError(`expected ${columns.length} cells, as in the header, got ${shown}`);
    }
    // Kibana writes a dash for a missing value.
    const isKibana = columns.includes('@timestamp');
    const members = columns.map((column, place) => {
      const cell = cells[place] ?? '';
      if (isKibana && cell === '-') return [column, null];
      if (delimiter === ';' && DECIMAL_COMMA.test(cell)) return [column, cell.replace(',', '.')];
      return [column, this.#cells.read(cell, column)];
    });
    return Object.fromEntries(members);
  }
}

/** @returns null if a quote is open at the end */
function cellsIn(line: string, delimiter: string): string[] | null {
  if (!line.includes('"')) return line.split(delimiter);
  const cells: string[] = [];
  let at = 0;
  for (;;) {
    let cell = '';
    if (line.charAt(at) === '"') {
      for (;;) {
        const end = line.indexOf('"', at + 1);
        if (end < 0) return null;
        cell += line.slice(at + 1, end);
        at = end + 1;
        if (line.charAt(at) !== '"') break;
        cell += '"';
      }
    }
    const next = line.indexOf(delimiter, at);
    cells.push(cell + line.slice(at, next < 0 ? undefined : next));
    if (next < 0) return cells;
    at = next + 1;
  }
}
