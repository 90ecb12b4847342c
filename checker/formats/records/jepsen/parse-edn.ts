import type { Json } from '../../../core/history/event.ts';
import { MAX_DEPTH } from '../../../core/history/event-shape.ts';
import { nameOf } from '../../../core/history/json.ts';
import { LimitError } from '../../file-format-error.ts';
import { parseDigits } from '../../values/decimal.ts';
import { setProperty } from '../records.ts';
import { type EdnKind, EdnKinds, parseCharacter, readAtom, unescapeEdn } from './edn-atom.ts';
import { ATOM, classify, findClosingQuote, SEMICOLON, SPACE } from './edn-characters.ts';

/** How many characters of the input an error message quotes. */
const MAX_SHOWN_LENGTH = 20;
const CHARACTER = /\\(?:[^\s,;()[\]{}"\\]+|\S)/y;
const TAG = /^#[a-zA-Z]/;

/**
 * Parses one EDN form (github.com/edn-format/edn) into JSON:
 *
 * - A keyword becomes the string `:name`, and a symbol the string `name`.
 * - A list or vector becomes an array, a set a sorted array, a map an object.
 * - Some numbers become strings: see `readAtom`.
 * - Tags and metadata are ignored.
 *
 * The parser refuses an operation's `:value` or `:key` if two different values, such as `:x` and
 * `":x"`, would become the same string. It does not distinguish a set from a list, or the map key
 * `1` from `"1"`.
 *
 * @param kinds the EDN types of the strings seen earlier in the same file
 * @throws SyntaxError if the text is not exactly one form
 */
export function parseEdn(text: string, kinds: EdnKinds = new EdnKinds()): Json {
  const { value, rest } = parseFirstEdn(text, kinds);
  if (rest !== '')
    throw new SyntaxError(`expected one form, got more: ${rest.slice(0, MAX_SHOWN_LENGTH)}`);
  return value;
}

/** Like `parseEdn`, but returns the text after the first form as `rest`, without leading space. */
export function parseFirstEdn(text: string, kinds: EdnKinds): { value: Json; rest: string } {
  const parser = new Parser(text, kinds);
  const value = parser.form();
  parser.skip();
  return { value, rest: parser.rest };
}

/** Parses the EDN values of one text, from left to right. */
class Parser {
  readonly #text: string;
  /**
   * The original EDN type (keyword, symbol, …) of each string parsed so far. Null while parsing a
   * field that the checker does not compare.
   */
  #kinds: EdnKinds | null;
  #at = 0;
  #depth = 0;

  constructor(text: string, kinds: EdnKinds) {
    this.#text = text;
    this.#kinds = kinds;
  }

  get atEnd(): boolean {
    return this.#at >= this.#text.length;
  }

  get rest(): string {
    return this.#text.slice(this.#at);
  }

  /** Skips whitespace, commas and comments. Returns the next character, or '' at the end. */
  skip(): string {
    const text = this.#text;
    while (this.#at < text.length) {
      const code = text.charCodeAt(this.#at);
      const kind = classify(code);
      if (kind === SPACE) this.#at += 1;
      else if (kind === SEMICOLON) this.#at = text.indexOf('\n', this.#at) + 1 || text.length;
      else return String.fromCharCode(code);
    }
    return '';
  }

  form(): Json {
    // Allow one extra level for the operation's map that contains the value.
    if (this.#depth > MAX_DEPTH + 1) {
      throw new LimitError(`expected forms and tags nested ${MAX_DEPTH} deep at most`);
    }
    this.#depth += 1;
    const form = this.#form();
    this.#depth -= 1;
    return form;
  }

  #form(): Json {
    switch (this.skip()) {
      case '[':
        return this.#items(']');
      case '(':
        return this.#items(')');
      case '{':
        return this.#map();
      case '"':
        return this.#record(unescapeEdn(this.#string()), 'a string');
      case '\\':
        return this.#record(this.#character(), 'a character');
      case '#':
        return this.#dispatch();
      case '^':
        this.#at += 1;
        this.#discard();
        return this.form();
      default:
        return this.#atom();
    }
  }

  #items(close: string): Json[] {
    this.#at += 1;
    const items: Json[] = [];
    while (!this.#closes(close)) items.push(this.form());
    return items;
  }

  /** @param namespace the default namespace of the keys, such as `a` in `#:a{:b 1}` */
  #map(namespace = ''): Json {
    const isOperation = this.#depth === 1;
    const kinds = this.#kinds;
    const map: Record<string, Json> = {};
    let twice: string | undefined;
    this.#at += 1;
    while (!this.#closes('}')) {
      const name = qualifyName(nameOf(this.form()), namespace);
      if (this.#closes('}')) throw new SyntaxError('expected a value for every key of a map');
      if (Object.hasOwn(map, name)) twice ??= name;
      // The checker compares only these fields of an operation, so only they must be valid EDN.
      if (isOperation && name !== ':value' && name !== ':key') this.#kinds = null;
      setProperty(map, name, this.form());
      this.#kinds = kinds;
    }
    if (kinds === null || twice === undefined) return map;
    throw new SyntaxError(`expected the keys of a map to differ, got ${twice} twice`);
  }

  /**
   * Advances to the next item of a collection, or past its closing bracket. Returns true if the
   * collection has ended.
   */
  #closes(close: string): boolean {
    for (;;) {
      const next = this.skip();
      if (next === '') throw new SyntaxError(`expected ${close}, got the end`);
      if (next === close) {
        this.#at += 1;
        return true;
      }
      // `#_` comments out the next form. Skip that form, then look for the closing bracket again.
      if (next !== '#' || this.#text[this.#at + 1] !== '_') return false;
      this.#at += 2;
      this.#discard();
    }
  }

  /** Skips the next form. It is never compared, so it may contain both `:x` and `":x"`. */
  #discard(): void {
    const kinds = this.#kinds;
    this.#kinds = null;
    this.form();
    this.#kinds = kinds;
  }

  #string(): string {
    const from = this.#at + 1;
    const end = findClosingQuote(this.#text, from);
    if (end < 0) throw new SyntaxError('expected " at the end of a string');
    this.#at = end + 1;
    return this.#text.slice(from, end);
  }

  #character(): string {
    CHARACTER.lastIndex = this.#at;
    const token = CHARACTER.exec(this.#text)?.[0] ?? '\\';
    this.#at += token.length;
    return parseCharacter(token);
  }

  #atom(): Json {
    const from = this.#at;
    this.#skipAtom();
    const integer = parseDigits(this.#text, from, this.#at);
    if (integer !== null) return integer;
    const token = this.#text.slice(from, this.#at);
    const atom = readAtom(token);
    if (atom === null) return this.#unreadable(token);
    return atom.kind === null ? atom.value : this.#record(atom.value as string, atom.kind);
  }

  /** Advances past a number, keyword, symbol or tag. */
  #skipAtom(): void {
    const text = this.#text;
    let at = this.#at;
    while (at < text.length && classify(text.charCodeAt(at)) === ATOM) at += 1;
    if (at === this.#at) {
      const got = this.atEnd ? 'the end' : this.rest.slice(0, MAX_SHOWN_LENGTH);
      throw new SyntaxError(`expected a form, got ${got}`);
    }
    this.#at = at;
  }

  /** Parses a form that begins with `#`. */
  #dispatch(): Json {
    const second = this.#text[this.#at + 1];
    if (second === '#') return this.#atom();
    if (second === '{') {
      this.#at += 1;
      return this.#items('}').sort(compareTexts);
    }
    if (second !== '_') return this.#tagged();
    this.#at += 2;
    this.#discard();
    return this.form();
  }

  /** Parses the form after a tag. */
  #tagged(): Json {
    const from = this.#at;
    this.#skipAtom();
    const tag = this.#text.slice(from, this.#at);
    const next = this.#text.charAt(this.#at);
    if (tag.startsWith('#:') && next === '{') return this.#map(tag.slice(2));
    if (tag === '#' && next === '"') {
      return this.#record(this.#string(), 'a regular expression');
    }
    if (!TAG.test(tag)) this.#unreadable(tag + next);
    return this.form();
  }

  /**
   * Returns an invalid EDN token as a string. Such tokens are allowed only in fields that the
   * checker does not compare, such as `:exception`.
   *
   * @throws SyntaxError if the token is in a field that the checker compares, such as `:value`
   */
  #unreadable(token: string): string {
    if (this.#kinds === null) return token;
    throw new SyntaxError(`expected a value, got ${token.slice(0, MAX_SHOWN_LENGTH)}`);
  }

  #record(text: string, kind: EdnKind): string {
    return this.#kinds?.record(text, kind) ?? text;
  }
}

function compareTexts(a: Json, b: Json): number {
  return JSON.stringify(a) < JSON.stringify(b) ? -1 : 1;
}

function qualifyName(name: string, namespace: string): string {
  if (namespace === '' || !name.startsWith(':')) return name;
  if (name.startsWith(':_/')) return `:${name.slice(3)}`;
  return name.includes('/') ? name : `:${namespace}/${name.slice(1)}`;
}
