import { NO_READING, type Reading, splitPlace } from '../../reading/reading.ts';
import { PLACEHOLDERS } from '../../reading/vocabulary.ts';
import { parseExactJson, parseWrittenJson, writtenNumber } from '../../values/exact-json.ts';

type Parse = (text: string, hasDecimalCommas?: boolean) => unknown;

/** What the values in a column look like. */
interface Forms {
  /** `5`, also in a list. */
  hasWhole: boolean;
  /** `5.0` */
  hasFloats: boolean;
  hasText: boolean;
}

/** How databases and languages print that there is no value. */
const NOTHING = new Set(['', 'NULL', '\\N', '<nil>', 'nil', 'None']);
const MAYBE_JSON = /^(?:-?\d|[[{"]|null$)/;
/** Python writes `True`, spreadsheets `TRUE`. */
const BOOLEAN = /^(?:true|false)$/i;
const FLOAT = /^(-?\d+)\.0$/;
/** What spreadsheets write where a comma begins the fraction. */
const DECIMAL_COMMA = /^(\d+),(\d+(?:E\+\d+)?)$/;
/** A large number of which a spreadsheet has saved only the first digits: `1.77245E+12`. */
const ROUNDED = /^\d\.\d{1,5}E\+(?:09|[1-9]\d)$/;
const VALUES = ['value', 'input', 'output'];
/** Their values are only numbers, so `5.0` is 5. */
const MODELS_OF_NUMBERS = ['counter', 'fenced-lock'];

/** The value of a cell that is not compared with others: JSON, if it is; nothing; or else text. */
function parseCell(cell: string, hasDecimalCommas = false): unknown {
  const text = hasDecimalCommas ? cell.replace(DECIMAL_COMMA, '$1.$2') : cell;
  if (PLACEHOLDERS.has(text)) return null;
  return ROUNDED.test(text) ? text : parse(text, parseExactJson);
}

/**
 * Reads the cells of a table, and the values of logfmt. A key is the text as it is written. Whether a value is a number or
 * text is not known, so no two texts become one number. All others, such as times, are numbers if they can be.
 */
export class Cells {
  /** What the user should know about how cells were read. */
  readonly remarks: Set<string> = new Set();
  readonly #places: Reading['places'];
  readonly #areNumbers: boolean;
  readonly #hasFloats: boolean;
  readonly #parsers: Map<string, Parse> = new Map();
  readonly #forms: Forms[] = [];

  /**
   * @param model that the values are for
   * @param hasFloats whether `5.0` is 5, because `hasFloats` said so
   */
  constructor({ places }: Reading = NO_READING, model?: string, hasFloats = false) {
    this.#places = places;
    this.#areNumbers = model !== undefined && MODELS_OF_NUMBERS.includes(model);
    this.#hasFloats = hasFloats;
    if (hasFloats) this.remarks.add('values like 5.0 are read as 5');
  }

  /**
   * Whether one column of values has whole numbers only as `5.0`, and another one only as `5`. This is how pandas writes
   * a column with gaps and one without, so they are the same numbers. Known at the end.
   */
  get hasFloats(): boolean {
    const areFloats = (one: Forms) => one.hasFloats && !one.hasWhole && !one.hasText;
    return (
      this.#forms.some(areFloats) &&
      this.#forms.some(({ hasWhole, hasFloats }) => hasWhole && !hasFloats)
    );
  }

  read(text: string, column: string, hasDecimalCommas = false): unknown {
    let parse = this.#parsers.get(column);
    if (parse === undefined) {
      parse = this.#parserFor(column);
      this.#parsers.set(column, parse);
    }
    return parse(text, hasDecimalCommas);
  }

  #parserFor(column: string): Parse {
    if (this.#isAt('key', column)) return parseKey;
    if (this.#isAt('process', column)) return parseWritten;
    const isValue = VALUES.some((field) => this.#isAt(field, column));
    if (!isValue || this.#areNumbers) return parseCell;
    const forms: Forms = { hasWhole: false, hasFloats: false, hasText: false };
    this.#forms.push(forms);
    return (text) => {
      const value = parseWritten(this.#hasFloats ? text.replace(FLOAT, '$1') : text);
      addForm(forms, value);
      return value;
    };
  }

  #isAt(field: string, column: string): boolean {
    const place = this.#places.get(field);
    if (place === undefined) return column.toLowerCase() === field;
    return splitPlace(place).includes(column) || place.startsWith(`${column}.`);
  }
}

function addForm(forms: Forms, value: unknown): void {
  if (typeof value === 'number') forms.hasWhole ||= Number.isInteger(value);
  else if (Array.isArray(value)) {
    for (const one of value.flat(2)) if (!Array.isArray(one)) addForm(forms, one);
  } else if (typeof value === 'string') {
    if (FLOAT.test(value)) forms.hasFloats = true;
    else forms.hasText ||= !PLACEHOLDERS.has(value);
  }
}

function parseKey(text: string): string | null {
  return NOTHING.has(text) ? null : text;
}

function parseWritten(text: string): unknown {
  const number = writtenNumber(text);
  if (typeof number === 'number') return number;
  return parse(text, /^[-\d]/.test(text) ? String : parseWrittenJson);
}

function parse(text: string, parseJson: Parse): unknown {
  if (NOTHING.has(text)) return null;
  if (BOOLEAN.test(text)) return text.toLowerCase() === 'true';
  if (!MAYBE_JSON.test(text)) return text;
  try {
    return parseJson(text);
  } catch {
    return text;
  }
}
