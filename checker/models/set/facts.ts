import type { Operation } from '../../history/operation.ts';

/**
 * True for an add or remove that answered 1, the number of elements that it changed. For the
 * element 1, that answer may only repeat the argument, so it says nothing.
 */
export function isCountedChange({ f, input, output }: Operation): boolean {
  return output === 1 && input !== 1 && (f === 'add' || f === 'remove');
}
