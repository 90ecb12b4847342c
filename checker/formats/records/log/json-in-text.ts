import { parseExactJson } from '../../values/exact-json.ts';
import { withPlainValues } from './typed-values.ts';

/** An object that was found in text. */
export interface ObjectInText {
  readonly object: object;
  /** Where it begins and ends. */
  readonly from: number;
  readonly to: number;
}

/** How an object in JSON begins. */
const BEGINNING = /\{\s*(?:"|\}\s*$)/g;
/** Strings and brackets. */
const TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]/g;

/** The first JSON object in text, such as the message of a log; null if there is none. */
export function objectIn(text: string): object | null {
  return findJson(text, 0)?.object ?? null;
}

/** Finds the next JSON object that is complete. */
export function findJson(text: string, start: number): ObjectInText | null {
  if (start === 0 && text.startsWith('{') && text.endsWith('}')) {
    // Nearly every line of JSON ends here.
    const object = parsed(text);
    if (object !== null) return { object, from: 0, to: text.length };
  }
  BEGINNING.lastIndex = start;
  for (let found = BEGINNING.exec(text); found !== null; found = BEGINNING.exec(text)) {
    const from = found.index;
    const to = endOf(text, from);
    if (to === null) return null;
    const object = parsed(text.slice(from, to));
    if (object !== null) return { object, from, to };
    BEGINNING.lastIndex = to;
  }
  return null;
}

/** Where the bracket closes that opens here; null if it does not. */
function endOf(text: string, from: number): number | null {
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

function parsed(text: string): object | null {
  try {
    const value = withPlainValues(parseExactJson(text), text);
    return typeof value === 'object' ? value : null;
  } catch {
    return null;
  }
}
