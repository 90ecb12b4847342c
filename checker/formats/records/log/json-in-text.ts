import { parseExactJson } from '../../values/exact-json.ts';
import { unwrapTypedValues } from './typed-values.ts';

/** An object embedded in a line of text. */
export interface ObjectInText {
  readonly object: object;
  /** The object's start and end offsets in the text. */
  readonly from: number;
  readonly to: number;
}

/** Matches the start of a JSON object. */
const BEGINNING = /\{\s*(?:"|\}\s*$)/g;
/** Matches strings and brackets. */
const TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]/g;

/** Returns the first JSON object in a text, such as a log message, or null if there is none. */
export function findFirstObject(text: string): object | null {
  return findJson(text, 0)?.object ?? null;
}

/** Finds the first complete JSON object at or after `start`. */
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
