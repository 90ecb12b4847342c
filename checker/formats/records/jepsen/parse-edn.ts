import type { Json } from '../../../history/event.ts';
import { MAX_DEPTH } from '../../../history/event-shape.ts';
import { nameOf } from '../../../history/json.ts';
import { LimitError } from '../../file-format-error.ts';
import { type EdnKind, EdnKinds, parseCharacter, readAtom, unescapeEdn } from './edn-atom.ts';

/** How many characters of the input an error message quotes. */
const MAX_SHOWN_LENGTH = 20;
const CLOSING: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}', '#{': '}' };
/** Whitespace, commas and comments between forms. */
const SEPARATORS = /(?:[\s,]+|;[^\n]*)*/y;
const STRING = /"((?:[^"\\]|\\[\s\S])*)"/y;
const CHARACTER = /\\(?:[^\s,;()[\]{}"\\]+|\S)/y;
const ATOM = /[^\s,()[\]{}"\\;]+/y;
/** The fields of an operation whose contents the checker compares. They must be valid EDN. */
const COMPARED: ReadonlySet<string> = new Set([':value', ':key']);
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

  skip(): void {
    this.#match(SEPARATORS);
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
    this.skip();
    const two = this.#text.slice(this.#at, this.#at + 2);
    if (two === '#_') {
      this.#at += 2;
      this.#discard();
      return this.form();
    }
    if (two === '#{') return this.#items('#{').sort(compareTexts);
    const first = two.charAt(0);
    if (first === '(' || first === '[') return this.#items(first);
    if (first === '{') return this.#map();
    if (first === '"') return this.#record(unescapeEdn(this.#string()), 'a string');
    if (first === '\\') {
      return this.#record(parseCharacter(this.#match(CHARACTER)?.[0] ?? first), 'a character');
    }
    return this.#atom();
  }

  #items(open: string): Json[] {
    this.#at += open.length;
    const items: Json[] = [];
    while (!this.#closes(open)) items.push(this.form());
    return items;
  }

  /** @param namespace the default namespace of the keys, such as `a` in `#:a{:b 1}` */
  #map(namespace = ''): Json {
    const isOperation = this.#depth === 1;
    this.#at += 1;
    const entries: [string, Json][] = [];
    while (!this.#closes('{')) {
      const key = this.form();
      const name = qualifyName(typeof key === 'string' ? key : nameOf(key), namespace);
      if (this.#closes('{')) throw new SyntaxError('expected a value for every key of a map');
      const kinds = this.#kinds;
      if (isOperation && !COMPARED.has(name)) this.#kinds = null;
      entries.push([name, this.form()]);
      this.#kinds = kinds;
    }
    const map = Object.fromEntries(entries);
    if (this.#kinds === null || Object.keys(map).length === entries.length) return map;
    const names = entries.map(([name]) => name);
    const twice = names.find((name, at) => names.indexOf(name) < at);
    throw new SyntaxError(`expected the keys of a map to differ, got ${twice} twice`);
  }

  /**
   * Advances to the next item of a collection, or past its closing bracket. Returns true if the
   * collection has ended.
   */
  #closes(open: string): boolean {
    for (;;) {
      this.skip();
      if (this.atEnd) throw new SyntaxError(`expected ${CLOSING[open]}, got the end`);
      if (this.#text.charAt(this.#at) === CLOSING[open]) {
        this.#at += 1;
        return true;
      }
      // `#_` comments out the next form. Skip that form, then look for the closing bracket again.
      if (!this.#text.startsWith('#_', this.#at)) return false;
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
    const text = this.#match(STRING)?.[1];
    if (text === undefined) throw new SyntaxError('expected " at the end of a string');
    return text;
  }

  #atom(): Json {
    const atom = this.#match(ATOM)?.[0];
    if (atom === undefined) {
      throw new SyntaxError(
        `expected a form, got ${this.atEnd ? 'the end' : this.rest.slice(0, MAX_SHOWN_LENGTH)}`,
      );
    }
    if (/^#(?!#)/.test(atom)) return this.#tagged(atom);
    if (atom.startsWith('^')) {
      this.#at -= atom.length - 1;
      this.#discard();
      return this.form();
    }
    const known = readAtom(atom);
    if (known === null) return this.#unreadable(atom);
    const { value, kind } = known;
    return kind === null ? value : this.#record(String(value), kind);
  }

  /** Parses the form after a token that begins with `#`. */
  #tagged(tag: string): Json {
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

  #match(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.#at;
    const match = pattern.exec(this.#text);
    if (match !== null) this.#at = pattern.lastIndex;
    return match;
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
