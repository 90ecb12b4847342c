import type { Json } from '../../../core/history/event.ts';
import { normalizeDecimal } from '../../values/decimal.ts';
import { memoize } from '../../values/memoize.ts';

const INTEGER = /^[+-]?(?:0|[1-9]\d*)N?$/;
const FLOAT = /^[+-]?\d+(?:\.\d*(?:[eE][+-]?\d+)?|[eE][+-]?\d+)$/;
const DECIMAL = /^[+-]?\d+(?:\.\d*)?(?:[eE][+-]?\d+)?M$/;
const RATIO = /^[+-]?\d+\/[1-9]\d*$/;
const HEXADECIMAL = /^0[xX][\da-fA-F]+N?$/;
/** Matches the start of a malformed number, symbol or keyword, such as `010`, `'a` or `::a`. */
const UNREADABLE = /^(?:[+-]?\d|['`~@]|:(?::|$)|##)/;
const CONSTANTS = new Map<string, Json>(Object.entries({ nil: null, true: true, false: false }));
/** Clojure's notation for infinity and NaN. */
const SPECIAL: ReadonlySet<string> = new Set(['##Inf', '##-Inf', '##NaN']);

const NAMED_CHARACTERS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    newline: '\n',
    return: '\r',
    space: ' ',
    tab: '\t',
    backspace: '\b',
    formfeed: '\f',
  }),
);
const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  b: '\b',
  f: '\f',
  '"': '"',
  '\\': '\\',
};

/** The original EDN type of a value that becomes a string in JSON. */
export type EdnKind =
  `a ${'string' | 'keyword' | 'symbol' | 'number' | 'character' | 'regular expression'}`;

/**
 * Detects different EDN values that become equal in JSON, which could give a wrong verdict. For
 * example, the string `":x"` and the keyword `:x` both become the JSON string `":x"`. This class
 * remembers the EDN type behind each JSON string, and refuses a file that has both forms.
 */
export class EdnKinds {
  readonly #kinds = new Map<string, EdnKind>();

  /**
   * Remembers that the JSON string `text` came from the EDN type `kind`. Returns `text`.
   *
   * @throws SyntaxError if the same string came from a different type before
   */
  record(text: string, kind: EdnKind): string {
    const known = this.#kinds.get(text);
    if (known === undefined) this.#kinds.set(text, kind);
    else if (known !== kind) {
      const shown = JSON.stringify(text);
      const problem = `expected ${shown} to be ${known} as before, got ${kind}`;
      throw new SyntaxError(`${problem}; both become the same JSON value, so rename one of them`);
    }
    return text;
  }
}

/**
 * A number, keyword, symbol or constant, as JSON. If `value` is a string, `kind` is its EDN type.
 */
interface Atom {
  readonly value: Json;
  readonly kind: EdnKind | null;
}

/** Parses a number, keyword, symbol or constant. Returns null for anything else. */
export const readAtom: (atom: string) => Atom | null = memoize((atom) => {
  const constant = CONSTANTS.get(atom);
  if (constant !== undefined) return { value: constant, kind: null };
  const number = parseNumber(atom);
  if (number !== null)
    return { value: number, kind: typeof number === 'string' ? 'a number' : null };
  if (UNREADABLE.test(atom)) return null;
  return { value: atom, kind: atom.startsWith(':') ? 'a keyword' : 'a symbol' };
});

/**
 * Converts an EDN number to JSON, or returns null if the atom is not a number.
 *
 * A number that JSON cannot represent faithfully becomes a string: an integer from 2^53 up, `0.1M`,
 * `1/3`, or `1.0` (which differs from 1 in EDN).
 */
function parseNumber(atom: string): number | string | null {
  if (INTEGER.test(atom)) {
    const number = Number.parseInt(atom, 10);
    return Number.isSafeInteger(number) ? number : normalizeDecimal(atom.replace('N', ''));
  }
  if (FLOAT.test(atom)) {
    const number = Number(atom);
    if (!Number.isFinite(number)) return number > 0 ? '##Inf' : '##-Inf';
    return Number.isInteger(number) ? `${normalizeDecimal(String(number))}.0` : number;
  }
  if (DECIMAL.test(atom)) return `${normalizeDecimal(atom.slice(0, -1))}M`;
  if (HEXADECIMAL.test(atom)) return parseNumber(String(BigInt(atom.replace('N', ''))));
  return RATIO.test(atom) || SPECIAL.has(atom) ? atom : null;
}

/**
 * Replaces the escape sequences in a string.
 *
 * @throws SyntaxError if EDN has no such sequence
 */
export function unescapeEdn(text: string): string {
  if (!text.includes('\\')) return text;
  return text.replace(/\\(u[\da-fA-F]{4}|[\s\S])/g, (_, code: string) => {
    const letter = code.length > 1 ? fromCode(code.slice(1), 16) : ESCAPES[code];
    if (letter !== undefined) return letter;
    throw new SyntaxError(`expected an escape sequence in a string, got \\${code}`);
  });
}

/**
 * Parses a character literal such as `\a`, `\newline` or `\u0041`.
 *
 * @throws SyntaxError if there is no such character
 */
export function parseCharacter(token: string): string {
  const name = token.slice(1);
  if (name.length === 1) return name;
  if (/^u[\da-fA-F]{4}$/.test(name)) return fromCode(name.slice(1), 16);
  if (/^o[0-7]{1,3}$/.test(name)) return fromCode(name.slice(1), 8);
  const letter = NAMED_CHARACTERS.get(name);
  if (letter === undefined) throw new SyntaxError(`expected a character, got ${token}`);
  return letter;
}

function fromCode(digits: string, base: number): string {
  return String.fromCharCode(Number.parseInt(digits, base));
}
