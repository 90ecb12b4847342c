import type { History } from '../history/operations.ts';
import {
  checkTransactions,
  expectOptions,
  type TransactionOptions,
} from '../transactions/check-transactions.ts';
import { ADJECTIVES } from '../transactions/consistency.ts';
import { inTime, type MatcherContext, type MatcherResult, matcherResult } from './matcher.ts';

/**
 * Adds `expect(history).toBeSerializable()` to vitest, like `toBeLinearizable`. For another promise than `serializable`,
 * pass its name: `{ consistency: 'strict-serializable' }`.
 */
export function toBeSerializable(
  this: MatcherContext | undefined,
  history: History,
  options: TransactionOptions = {},
): MatcherResult {
  expectOptions(options);
  const { consistency = 'serializable' } = options;
  const result = checkTransactions(history, { ...inTime(this, options), consistency });
  return matcherResult(this, options, result, ADJECTIVES[result.consistency]);
}
