import type { Counterexample, Paired } from '../../../checker/index.ts';
import { findExplainingValue } from '../../../checker/partition/explaining-value.ts';

/** What is known about a violation. */
interface Found {
  /** Null if it was not kept. */
  readonly history?: Paired | null;
  readonly result: { readonly model: string; readonly partitions: number };
}

/** Longer values are not worth typing. */
const MAX_CHARACTERS = 80;

/** The history does not show what the store held when the test began. This says so if that would explain the answer. */
export function initialValueHint(
  { history = null, result }: Found,
  violation: Pick<Counterexample, 'key' | 'violatingOperation' | 'explanation'>,
): string[] {
  const condition = '  if the store was not empty when the test began';
  if (history === null) {
    const isUnwritten = violation.explanation.includes('was never written');
    return isUnwritten ? [`${condition}, pass --initial-value any, without --stream`] : [];
  }
  const value = findExplainingValue(history, result.model, violation);
  if (value === undefined) return [];
  const text = JSON.stringify(value);
  const any = `${condition}, pass --initial-value any`;
  if (result.partitions > 1) return [`${any}, or the value that every key held`];
  if (text.length > MAX_CHARACTERS || text.includes("'")) return [any];
  const word = /^[\w.-]+$/.test(text) ? text : `'${text}'`;
  return [any, `  if keys start with ${text} in this test, pass --initial-value ${word}`];
}
