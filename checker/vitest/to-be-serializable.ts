import type { History } from '../history/operations.ts';
import {
  checkTransactions,
  expectOptions,
  type TransactionOptions,
} from '../transactions/check-transactions.ts';
import { ADJECTIVES } from '../transactions/consistency.ts';
import { type MatcherContext, type MatcherResult, match } from './matcher.ts';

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
  return match(
    this,
    options,
    (limited) => checkTransactions(history, { ...limited, consistency }),
    (result) => ADJECTIVES[result.consistency],
  );
}
