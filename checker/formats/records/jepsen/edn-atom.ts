import type { Json } from '../../../history/event.ts';
import { plainDecimal } from '../../values/decimal.ts';

const INTEGER = /^[+-]?(?:0|[1-9]\d*)N?$/;
const FLOAT = /^[+-]?\d+(?:\.\d*(?:[eE][+-]?\d+)?|[eE][+-]?\d+)$/;
const DECIMAL = /^[+-]?\d+(?:\.\d*)?(?:[eE][+-]?\d+)?M$/;
const RATIO = /^[+-]?\d+\/[1-9]\d*$/;
const HEXADECIMAL = /^0[xX][\da-fA-F]+N?$/;
/** Neither a number nor a name: `010`, `'a`, `::a`. */
const UNREADABLE = /^(?:[+-]?\d|['`~@]|:(?::|$)|##)/;
const CONSTANTS = new Map<string, Json>(Object.entries({ nil: null, true: true, false: false }));
/** Clojure prints these with two leading `#`. */
const SPECIAL: ReadonlySet<string> = new Set(['##Inf', '##-Inf', '##NaN']);

const NAMED_CHARACTERS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    ...{ newline: '\n', return: '\r', space: ' ', tab: '\t', backspace: '\b', formfeed: '\f' },
  }),
);
const ESCAPES: Readonly<Record<string, string>> = {
  ...{ n: '\n', r: '\r', t: '\t', b: '\b', f: '\f', '"': '"', '\\': '\\' },
};

/** The EDN type of a value that is a string in JSON. */
export type EdnKind =
  `a ${'string' | 'keyword' | 'symbol' | 'number' | 'character' | 'regular expression'}`;

/**
 * Several EDN types become strings in JSON. So the string `":x"` and the keyword `:x` would be the
 * same value, and a read of one would look like a read of the other. This class remembers the type
 * of every string in a file, so that a file with both is refused instead of getting a wrong
 * verdict.
 */
export class EdnKinds {
  readonly #kinds = new Map<string, EdnKind>();

  /**
   * @returns the text
   * @throws SyntaxError if the same text had another type before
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

/** An atom as JSON, and its type if that is a string. */
export interface Atom {
  readonly value: Json;
  readonly kind: EdnKind | null;
}

/**
 * Reads a number, a name or a constant.
 *
 * @returns null if it is none of them
 */
export function readAtom(atom: string): Atom | null {
  const constant = CONSTANTS.get(atom);
  if (constant !== undefined) return { value: constant, kind: null };
  const number = numberOf(atom);
  if (number !== null)
    return { value: number, kind: typeof number === 'string' ? 'a number' : null };
  if (UNREADABLE.test(atom)) return null;
  return { value: atom, kind: atom.startsWith(':') ? 'a keyword' : 'a symbol' };
}

/**
 * Converts a number to JSON. Those that JSON cannot tell apart become text: integers from 2^53 on, `1.0`, which
 * EDN distinguishes from `1`, decimals like `0.1M`, and ratios like `1/3`. Equal numbers get equal texts.
 *
 * @returns null if it is not a number
 */
function numberOf(atom: string): number | string | null {
  if (INTEGER.test(atom)) {
    const number = Number.parseInt(atom, 10);
    return Number.isSafeInteger(number) ? number : plainDecimal(atom.replace('N', ''));
  }
  if (FLOAT.test(atom)) {
    const number = Number(atom);
    if (!Number.isFinite(number)) return number > 0 ? '##Inf' : '##-Inf';
    return Number.isInteger(number) ? `${plainDecimal(String(number))}.0` : number;
  }
  if (DECIMAL.test(atom)) return `${plainDecimal(atom.slice(0, -1))}M`;
  if (HEXADECIMAL.test(atom)) return numberOf(String(BigInt(atom.replace('N', ''))));
  return RATIO.test(atom) || SPECIAL.has(atom) ? atom : null;
}

/**
 * Replaces the escape sequences in a string.
 *
 * @throws SyntaxError if EDN has no such sequence
 */
export function unescapeEdn(text: string): string {
  return text.replace(/\\(u[\da-fA-F]{4}|[\s\S])/g, (_, code: string) => {
    const letter = code.length > 1 ? fromCode(code.slice(1), 16) : ESCAPES[code];
    if (letter !== undefined) return letter;
    throw new SyntaxError(`expected an escape sequence in a string, got \\${code}`);
  });
}

/**
 * The character that a token like `\a`, `\newline` or `\u0041` stands for.
 *
 * @throws SyntaxError if there is no such character
 */
export function characterOf(token: string): string {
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
