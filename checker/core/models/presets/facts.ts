import type { Operation } from '../../history/operation.ts';

/** Whether an operation of this name extends the text. */
export function isAppend(f: string): boolean {
  return f === 'append' || f === 'get-and-append';
}

/** True for a get, and for a `get-and-append` that has an answer. */
export function showsText({ f, output }: Operation): boolean {
  return f === 'get' || (f === 'get-and-append' && output !== undefined);
}
