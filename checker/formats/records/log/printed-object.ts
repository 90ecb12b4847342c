import { MAX_DEPTH, TOO_DEEP } from '../../../core/history/event-shape.ts';
import { LimitError } from '../../file-format-error.ts';
import { parseExactJson } from '../../values/exact-json.ts';
import type { ObjectInText } from './json-in-text.ts';

/**
 * Matches the start of an object printed by JavaScript, Python, Ruby, Rust or Elixir:
 * `{ f: 'read'`, `{'f': 'read'`, `{:f=>:read`, `Event(f='read'` or `Event { f: Read`.
 */
const BEGINNING = /\{\s*(?:'[^']*'\s*:|"[^"]*"\s*(?::|=>)|:\w+\s*=>|\w+: )|\b[A-Z]\w*\(\w+=/g;
const SPACE = /\s*/y;
const STRING = /'(?:[^'\\]|\\[\s\S])*'|"(?:[^"\\]|\\[\s\S])*"/y;
/** Matches a number, including a JavaScript BigInt such as `5n`. */
const NUMBER = /-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?n?(?![\w.])/y;
/** Matches a date as printed by JavaScript or Elixir. */
const DATE = /\d{4}-\d\d-\d\dT[\d:.]+Z|~[UN]\[([^\]]*)\]/y;
const UTC = /\s*tzinfo=datetime\.timezone\.utc(?=\))/y;
/**
 * Matches `[Object]` or `[Array]`, which `console.log` prints in place of a deeply nested value.
 */
const LEFT_OUT = /\[(?:Object|Array)\]/y;
/** Matches the start of a Python enum value: `<Type.INVOKE: 'invoke'>`. */
const ENUM = /<[\w.]+: /y;
const WORD = /:?[A-Za-z_][\w.]*/y;
const NAME = /\s*(?:'([^'\\]*)'|"([^"\\]*)"|:?([\w@$-]+))\s*(?:=>|:|=)\s*/y;
const PROPERTY_NAMES = /(?<=[{(,\s][:'"]?)([\w@$-]+)['"]?\s*(?:=>|:|=)/g;
const CONSTANTS: ReadonlyMap<string, unknown> = new Map<string, unknown>([
  ...['None', 'null', 'nil', 'undefined'].map((word) => [word, null] as const),
  ...['True', 'true'].map((word) => [word, true] as const),
  ...['False', 'false'].map((word) => [word, false] as const),
  // Python's `float('inf')`, as the return time of an operation that never returned.
  ['inf', 'Infinity'],
]);
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', 0: '\0' };

/**
 * Returns the offset at which the first object like `{ f: 'read' }` or `Event(f='read')` begins, or
 * null if there is none. The object may be incomplete.
 */
export function findPrintedStart(text: string): number | null {
  BEGINNING.lastIndex = 0;
  return BEGINNING.exec(text)?.index ?? null;
}

/**
 * Whether the text contains an object like `{ f: 'read' }` that has a property for each of `names`.
 * The object may be incomplete.
 */
export function isPrintedWith(text: string, names: readonly string[]): boolean {
  const begin = findPrintedStart(text);
  if (begin === null) return false;
  const properties = [...text.slice(begin).matchAll(PROPERTY_NAMES)].map(([, name = '']) =>
    name.toLowerCase(),
  );
  return names.every((name) => properties.includes(name.toLowerCase()));
}

/**
 * Parses the next object in the syntax of a programming language, like `{ f: 'read' }`. Objects
 * printed by Go or Java are not supported, because their strings have no quotes.
 */
export function findPrinted(text: string, start: number): ObjectInText | null {
  BEGINNING.lastIndex = start;
  const found = BEGINNING.exec(text);
  if (found === null) return null;
  try {
    const parser = new Parser(text, found.index);
    const object = parser.value(0);
    if (typeof object !== 'object' || object === null) return null;
    return { object, from: found.index, to: parser.at };
  } catch (error) {
    if (error instanceof SyntaxError && !(error instanceof LimitError)) return null;
    throw error;
  }
}

/** Parses a value that a program has printed into a line of its log. */
class Parser {
  at: number;
  readonly #text: string;

  constructor(text: string, at: number) {
    this.#text = text;
    this.at = at;
  }

  value(depth: number): unknown {
    // Allow one extra level for the record that contains the value.
    if (depth > MAX_DEPTH + 1) throw new LimitError(TOO_DEEP);
    this.#take(SPACE);
    const next = this.#text.charAt(this.at);
    if (next === '{') return this.#braces(depth);
    if (this.#take(LEFT_OUT) !== null) throw new SyntaxError('expected a value, got only its type');
    if (next === '[') return this.#list(']', depth);
    if (next === '(') return this.#list(')', depth);
    const string = this.#take(STRING);
    if (string !== null) return unquote(string);
    const date = this.#take(DATE);
    if (date !== null) return date.replace(/^~.\[|\]$/g, '');
    const number = this.#take(NUMBER);
    if (number !== null) return parseExactJson(number.replace('n', ''));
    if (this.#take(ENUM) !== null) return this.#enumValue(depth);
    const word = this.#take(WORD);
    if (word === null) throw new SyntaxError(`expected a value, got ${next}`);
    return this.#named(word, depth);
  }

  /** Parses an object, or an Elixir tuple. */
  #braces(depth: number): unknown {
    NAME.lastIndex = this.at + 1;
    if (NAME.test(this.#text)) return this.#properties('}', depth);
    const isResult = /^\{:(?:ok|error),/.test(this.#text.slice(this.at, this.at + 8));
    const values = this.#list('}', depth);
    if (values.length === 0) return {};
    return isResult && values.length === 2 ? toResult(values[0] === 'ok', values[1]) : values;
  }

  #enumValue(depth: number): unknown {
    const value = this.value(depth + 1);
    if (this.#text.charAt(this.at) !== '>') throw new SyntaxError('expected the end of an enum');
    this.at += 1;
    return value;
  }

  /** Parses a value that starts with a word, such as `None`, `:read` or `Event(f='read')`. */
  #named(word: string, depth: number): unknown {
    const next = this.#text.charAt(this.at);
    const afterNext = this.#text.charAt(this.at + 1);
    if (next === '{' || (next === ' ' && afterNext === '{')) {
      this.#take(SPACE);
      return this.#properties('}', depth);
    }
    if (next === '(') {
      NAME.lastIndex = this.at + 1;
      if (NAME.test(this.#text)) return this.#properties(')', depth);
      const values = this.#list(')', depth);
      if (word === 'datetime.datetime') return formatDate(values);
      if (word === 'Some' && values.length === 1) return values[0];
      if (/^(?:Ok|Err)$/.test(word) && values.length === 1)
        return toResult(word === 'Ok', values[0]);
      throw new SyntaxError(`expected a value, got ${word}`);
    }
    const constant = CONSTANTS.get(word);
    if (constant !== undefined) return constant;
    // A Ruby symbol (`:read`) or a Rust enum variant (`Read`) becomes a string.
    if (word.startsWith(':')) return word.slice(1);
    if (/^[A-Z][a-z]\w*$/.test(word)) return word;
    throw new SyntaxError(`expected quotes around ${word}`);
  }

  #properties(end: string, depth: number): object {
    const properties = this.#items(end, () => {
      NAME.lastIndex = this.at;
      const name = NAME.exec(this.#text);
      if (name === null) throw new SyntaxError('expected the name of a member');
      this.at = NAME.lastIndex;
      return [[name[1] ?? name[2] ?? name[3] ?? '', this.value(depth + 1)] as const];
    });
    return Object.fromEntries(properties);
  }

  #list(end: string, depth: number): unknown[] {
    return this.#items(end, () => (this.#take(UTC) === null ? [this.value(depth + 1)] : []));
  }

  /** Parses comma-separated items, from the opening bracket to `end`. */
  #items<T>(end: string, read: () => T[]): T[] {
    const items: T[] = [];
    const peek = () => this.#take(SPACE) !== null && this.#text.charAt(this.at);
    for (this.at += 1; peek() !== end; ) {
      items.push(...read());
      if (peek() === ',') this.at += 1;
      else if (peek() !== end) throw new SyntaxError('expected a comma');
    }
    this.at += 1;
    return items;
  }

  #take(token: RegExp): string | null {
    token.lastIndex = this.at;
    const found = token.exec(this.#text);
    if (found === null) return null;
    this.at = token.lastIndex;
    return found[0];
  }
}

/** Builds the JSON form of a Rust `Result`: `{"Ok":7}` or `{"Err":"timeout"}`. */
function toResult(isOk: boolean, value: unknown): object {
  // `Ok(())` has no value, so use null. The parser has read the `()` as an empty list.
  const answer = Array.isArray(value) && value.length === 0 ? null : value;
  return isOk ? { Ok: answer } : { Err: answer };
}

function unquote(string: string): string {
  return string
    .slice(1, -1)
    .replaceAll(/\\(?:x([\da-f]{2})|u([\da-f]{4})|([\s\S]))/gi, (...found) => {
      const [, byte, unit, other = ''] = found as (string | undefined)[];
      const code = byte ?? unit;
      return code === undefined
        ? (ESCAPES[other] ?? other)
        : String.fromCharCode(parseInt(code, 16));
    });
}

/** Converts the arguments of Python's `datetime.datetime(…)` to an ISO date without a zone. */
function formatDate(parts: readonly unknown[]): string {
  const [year, month, day, hour = 0, minute = 0, second = 0, micros = 0] = parts;
  const text = (part: unknown, digits = 2) => String(part).padStart(digits, '0');
  const date = `${text(year, 4)}-${text(month)}-${text(day)}`;
  return `${date}T${text(hour)}:${text(minute)}:${text(second)}.${text(micros, 6)}`;
}
