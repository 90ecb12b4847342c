import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);
const PRINTABLE_ASCII = /^[ -~]*$/;

let library: typeof import('string-width') | undefined;

/**
 * How many columns of a terminal the text takes. The library is loaded only for text that needs it,
 * because compiling its patterns takes longer than checking a small history.
 */
export function stringWidth(text: string): number {
  if (PRINTABLE_ASCII.test(text)) return text.length;
  library ??= require('string-width') as typeof import('string-width');
  return library.default(text);
}
