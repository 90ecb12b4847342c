import type { Json } from '../../history/event.ts';
import { isList } from '../../history/json.ts';
import type { Rows } from '../../history/table/rows.ts';

/** Histories that repeat values mostly do so from the beginning. */
const MAX_EXAMINED = 64;

/**
 * Whether one of the first operations read a value that two of them write. Then the read does not show
 * which write it saw, and zones cannot decide the history. This quick test knows only integers from 0 to
 * 31 and allocates nothing, so that many short histories with few values go to the search quickly.
 */
export function hasAmbiguousReads(operations: Rows): boolean {
  const count = Math.min(operations.length, MAX_EXAMINED);
  // Sets of values, one bit each.
  let written = 0;
  let repeated = 0;
  let read = 0;
  for (let at = 0; at < count; at++) {
    const { f, input, output, outcome } = operations.at(at);
    const isCas = f === 'cas' && isList(input);
    if (outcome === 'ok') {
      if (f === 'read' || f === 'get') read |= bitOf(output);
      else if (isCas) read |= bitOf(input[0]);
    }
    const newValue = isCas ? input[1] : f === 'write' || f === 'put' ? input : undefined;
    const bit = outcome === 'mismatch' ? 0 : bitOf(newValue);
    repeated |= written & bit;
    written |= bit;
    if ((repeated & read) !== 0) return true;
  }
  return false;
}

function bitOf(value: Json | undefined): number {
  return typeof value === 'number' && value >= 0 && value < 32 && (value | 0) === value
    ? 1 << value
    : 0;
}
