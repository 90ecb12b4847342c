import type { Json } from '../../../history/event.ts';
import { plainDecimal } from '../../values/decimal.ts';
import type { EdnKind } from './edn-kinds.ts';

const INTEGER = /^[+-]?(?:0|[1-9]\d*)N?$/;
const FLOAT = /^[+-]?\d+(?:\.\d*(?:[eE][+-]?\d+)?|[eE][+-]?\d+)$/;
const DECIMAL = /^[+-]?\d+(?:\.\d*)?(?:[eE][+-]?\d+)?M$/;
const RATIO = /^[+-]?\d+\/[1-9]\d*$/;
const HEXADECIMAL = /^0[xX][\da-fA-F]+N?$/;
/** Neither a number nor a name: `010`, `'a`, `::a`. */
const UNREADABLE = /^(?:[+-]?\d|['`~@]|:(?::|$)|##)/;
const CONSTANTS: ReadonlyMap<string, Json> = new Map<string, Json>([
  ['nil', null],
  ['true', true],
  ['false', false],
]);
/** Clojure prints these with two leading `#`. */
const SPECIAL: ReadonlySet<string> = new Set(['##Inf', '##-Inf', '##NaN']);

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
