import type { Json } from '../../history/event.ts';
import { isList, sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import type { Holding } from '../hints.ts';

/** Whether the operation is a `read` of a register or a `get` of a key-value store. */
export function isRead(f: string): boolean {
  return f === 'read' || f === 'get';
}

/** True if the operation is read-only: a read, a cas whose comparison failed, or `cas(x, x)`. */
export function neverChangesRegister({ f, input, outcome }: Operation): boolean {
  if (isRead(f) || outcome === 'mismatch') return true;
  return f === 'cas' && isList(input) && sameJson(input[0] ?? null, input[1] ?? null);
}

/** The value that a cas compares with; undefined for other operations. */
export function comparedValue({ f, input }: Operation): Json | undefined {
  return f === 'cas' && isList(input) ? (input[0] ?? null) : undefined;
}

/** Says which value a register operation reads, and which it writes. */
export const registerHolding: Holding = {
  asksFor: (operation) => {
    const { f, output, outcome } = operation;
    if (isRead(f)) return output ?? null;
    return outcome === 'mismatch' ? undefined : comparedValue(operation);
  },
  sets: ({ f, input, outcome }) => {
    if (isRead(f) || outcome === 'mismatch') return undefined;
    if (f === 'delete') return null;
    return (f === 'cas' && isList(input) ? input[1] : input) ?? null;
  },
};
