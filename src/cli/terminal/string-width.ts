import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);
const PRINTABLE_ASCII = /^[ -~]*$/;

/** Node 21 and 22.0 to 22.11 cannot `require` an ES module. */
let library = (process.features as { require_module?: boolean }).require_module
  ? null
  : await import('string-width');

/**
 * How many columns of a terminal the text takes. The library is loaded only for text that needs it,
 * because compiling its patterns takes longer than checking a small history.
 */
export function stringWidth(text: string): number {
  if (PRINTABLE_ASCII.test(text)) return text.length;
  library ??= require('string-width') as typeof import('string-width');
  return library.default(text);
}
