import { DEFAULT_READING, type Reading, splitExpression } from '../../reading/reading.ts';
import { PLACEHOLDERS } from '../../reading/vocabulary.ts';
import { parseDigits } from '../../values/decimal.ts';
import { parseExactJson, parseVerbatimJson, parseVerbatimNumber } from '../../values/exact-json.ts';
import { memoize } from '../../values/memoize.ts';

type Parse = (text: string) => unknown;

/** The kinds of value seen in a column. */
interface Forms {
  /** Whether the column has an integer like `5`, possibly inside a list. */
  hasWhole: boolean;
  /** Whether the column has an integer written like `5.0`. */
  hasFloats: boolean;
  hasText: boolean;
}

/** The ways in which databases and languages print null. */
const NULL_WORDS = new Set(['', 'NULL', '\\N', '<nil>', 'nil', 'None']);
const NUMBER_START = /^[-\d]/;
const MAYBE_JSON = /^(?:-?\d|[[{"]|null$)/;
/** Matches `true` or `false`, ignoring case, as in Python's `True` or a spreadsheet's `TRUE`. */
const BOOLEAN = /^(?:true|false)$/i;
const FLOAT = /^(-?\d+)\.0$/;
/** Matches a number with a decimal comma, as European spreadsheets write it. */
const DECIMAL_COMMA = /^(\d+),(\d+(?:E\+\d+)?)$/;
/** Matches a large number that a spreadsheet has rounded: `1.77245E+12`. */
const ROUNDED = /^\d\.\d{1,5}E\+(?:09|[1-9]\d)$/;
/** How deep in nested lists to look for numbers. A transaction's read of a list has 3 levels. */
const MAX_LIST_DEPTH = 3;
const VALUES = ['value', 'input', 'output'];
/** The models whose values are all numbers, so that `5.0` and `5` are the same value. */
const NUMERIC_MODELS = ['counter', 'fenced-lock'];

/** Parses a cell as JSON, or returns its text if it is not JSON. Both `5.0` and `5` become 5. */
function parseCell(text: string): unknown {
  const integer = parseDigits(text);
  if (integer !== null) return integer;
  return text.startsWith('[') || text.startsWith('{')
    ? parse(text, parseExactJson)
    : parseScalar(text);
}

const parseScalar = memoize((text) => {
  if (PLACEHOLDERS.has(text)) return null;
  return ROUNDED.test(text) ? text : parse(text, parseExactJson);
});

/**
 * Parses table cells and logfmt values, which are text without a type. The result depends on the
 * column:
 *
 * - A key stays a string.
 * - An operation's value becomes a number only if the number prints as the same text. So `1.1`
 *   becomes a number, and `1.10` stays a string.
 * - Other fields, such as times, become numbers if possible.
 */
export class CellParser {
  /** Assumptions made while parsing, to be shown to the user. */
  readonly remarks: Set<string> = new Set();
  readonly #paths: Reading['paths'];
  /** The columns with the arguments or answers of only some operations. */
  readonly #own: readonly string[];
  readonly #areNumbers: boolean;
  readonly #hasFloats: boolean;
  readonly #parsers: Map<string, Parse> = new Map();
  readonly #forms: Forms[] = [];

  /**
   * @param model the name of the model that will check the history
   * @param hasFloats whether to read `5.0` as 5. Set it if an earlier pass over the file found
   *   `5.0` in one column and `5` in another.
   */
  constructor(reading: Reading = DEFAULT_READING, model?: string, hasFloats = false) {
    this.#paths = reading.paths;
    const own = [...reading.byOperation.values()].flat();
    this.#own = own.filter(({ role }) => VALUES.includes(role)).map(({ path }) => path);
    this.#areNumbers = model !== undefined && NUMERIC_MODELS.includes(model);
    this.#hasFloats = hasFloats;
    if (hasFloats) this.remarks.add('values like 5.0 are read as 5');
  }

  /**
   * Whether the file writes integers as `5.0` in one column and as `5` in another. pandas does
   * that: it adds `.0` in any column that has empty cells. Read this only after the last row.
   */
  get hasFloats(): boolean {
    const areFloats = (forms: Forms) => forms.hasFloats && !forms.hasWhole && !forms.hasText;
    return (
      this.#forms.some(areFloats) &&
      this.#forms.some(({ hasWhole, hasFloats }) => hasWhole && !hasFloats)
    );
  }

  read(text: string, column: string): unknown {
    let parse = this.#parsers.get(column);
    if (parse === undefined) {
      parse = this.createParser(column);
      this.#parsers.set(column, parse);
    }
    return parse(text);
  }

  /** Returns the function that parses the cells of a column. Call it once for each column. */
  createParser(column: string, hasDecimalCommas = false): Parse {
    if (this.#isAt('key', column)) return parseKey;
    if (this.#isAt('process', column)) return parseVerbatim;
    const isValue =
      this.#own.includes(column) ||
      [...VALUES, 'expected'].some((field) => this.#isAt(field, column));
    if (!isValue || this.#areNumbers) {
      return hasDecimalCommas
        ? (text) => parseCell(text.replace(DECIMAL_COMMA, '$1.$2'))
        : parseCell;
    }
    const forms: Forms = { hasWhole: false, hasFloats: false, hasText: false };
    this.#forms.push(forms);
    return (text) => {
      const value = parseVerbatim(this.#hasFloats ? text.replace(FLOAT, '$1') : text);
      addForm(forms, value);
      return value;
    };
  }

  #isAt(field: string, column: string): boolean {
    const path = this.#paths.get(field);
    if (path === undefined) return column.toLowerCase() === field;
    return splitExpression(path).includes(column) || path.startsWith(`${column}.`);
  }
}

function addForm(forms: Forms, value: unknown, depth = 0): void {
  if (typeof value === 'number') forms.hasWhole ||= Number.isInteger(value);
  else if (Array.isArray(value)) {
    if (depth < MAX_LIST_DEPTH) for (const item of value) addForm(forms, item, depth + 1);
  } else if (typeof value === 'string') {
    if (FLOAT.test(value)) forms.hasFloats = true;
    else forms.hasText ||= !PLACEHOLDERS.has(value);
  }
}

function parseKey(text: string): string | null {
  return NULL_WORDS.has(text) ? null : text;
}

function parseVerbatim(text: string): unknown {
  return (
    parseDigits(text) ??
    (NUMBER_START.test(text) ? parseVerbatimNumber(text) : parse(text, parseVerbatimJson))
  );
}

function parse(text: string, parseJson: Parse): unknown {
  if (!MAYBE_JSON.test(text)) return parseWord(text);
  try {
    return parseJson(text);
  } catch {
    return text;
  }
}

const parseWord = memoize((word) => {
  if (NULL_WORDS.has(word)) return null;
  return BOOLEAN.test(word) ? word.toLowerCase() === 'true' : word;
});
