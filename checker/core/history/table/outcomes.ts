import type { Outcome } from '../operation.ts';

/** The columns store an outcome as its index in this list. */
export const OUTCOMES: readonly Outcome[] = ['ok', 'mismatch', 'info', 'fail'];

export const OK = 0;
export const MISMATCH = 1;
export const INFO = 2;
export const FAIL = 3;

export function outcomeNumber(outcome: Outcome): number {
  if (outcome === 'ok') return OK;
  if (outcome === 'info') return INFO;
  return outcome === 'mismatch' ? MISMATCH : FAIL;
}
