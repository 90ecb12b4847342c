import { isList } from '../../history/json.ts';
import type { Holding } from '../hints.ts';
import { comparedValue, isRead } from './facts.ts';

/** For registers, and for keys of `kv` without appends. */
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
