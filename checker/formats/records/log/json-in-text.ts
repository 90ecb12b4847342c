import { parseExactJson } from '../../values/exact-json.ts';
import { unwrapTypedValues } from './typed-values.ts';

export interface ObjectInText {
  readonly object: object;
  readonly from: number;
  readonly to: number;
}

const BEGINNING = /\{\s*(?:"|\}\s*$)/g;
const TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]/g;

export function findFirstObject(text: string): object | null {
  return findJson(text, 0)?.object ?? null;
}

export function findJson(text: string, start: number): ObjectInText | null {
  if (start === 0 && text.startsWith('{') && text.endsWith('}')) {
    // Fast path: usually the whole line is one object.
    const object = tryToParse(text);
    if (object !== null) return { object, from: 0, to: text.length };
  }
  BEGINNING.lastIndex = start;
  for (let found = BEGINNING.exec(text); found !== null; found = BEGINNING.exec(text)) {
    const from = found.index;
    const to = findClosingBracket(text, from);
    if (to === null) return null;
    const object = tryToParse(text.slice(from, to));
    if (object !== null) return { object, from, to };
    BEGINNING.lastIndex = to;
  }
  return null;
}

/** Returns the offset just after the bracket that closes the one at `from`, or null. */
function findClosingBracket(text: string, from: number): number | null {
  let depth = 0;
  TOKENS.lastIndex = from;
  while (TOKENS.test(text)) {
    const token = text.charAt(TOKENS.lastIndex - 1);
    if (token === '"') continue;
    depth += token === '{' || token === '[' ? 1 : -1;
    if (depth === 0) return TOKENS.lastIndex;
  }
  return null;
}

function tryToParse(text: string): object | null {
  try {
    const value = unwrapTypedValues(parseExactJson(text), text);
    return typeof value === 'object' ? value : null;
  } catch {
    return null;
  }
}
