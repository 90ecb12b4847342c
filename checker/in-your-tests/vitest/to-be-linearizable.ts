// The module augmentation below only works if vitest's types are imported.
import type {} from 'vitest';
import { type CheckOptions, check } from '../../check.ts';
import type { History } from '../../core/history/operations.ts';
import type { Model } from '../../core/models/model.ts';
import {
  checkTransactions,
  expectOptions,
  type TransactionOptions,
} from '../../other-criteria/transactions/check-transactions.ts';
import { ADJECTIVES } from '../../other-criteria/transactions/consistency.ts';
import { type MatcherContext, type MatcherResult, match } from './matcher.ts';

export type { MatcherContext, MatcherResult };

/**
 * Adds `expect(history).toBeLinearizable(model)` to vitest. The default model is `cas-register`,
 * which has `read`, `write` and `cas`.
 *
 * The check ends before the test's timeout. If it could not decide by then, or if no operation was
 * answered, the assertion fails, and so does its negation.
 *
 * @example
 * ```ts
 * import { expect } from 'vitest';
 * import { toBeLinearizable } from 'splitbrain/checker/vitest';
 *
 * expect.extend({ toBeLinearizable });
 * ```
 */
export function toBeLinearizable(
  this: MatcherContext | undefined,
  history: History,
  model: string | Model = 'cas-register',
  options: CheckOptions = {},
): MatcherResult {
  return match(
    this,
    options,
    (limited) => check(history, model, limited),
    () => 'linearizable',
  );
}

/**
 * Adds `expect(history).toBeSerializable()` to vitest, like `toBeLinearizable`. To check another
 * consistency model, pass its name: `{ consistency: 'strict-serializable' }`.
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

type Matcher<R> = (model?: string | Model, options?: CheckOptions) => R;

// Custom matchers usually augment vitest's `Matchers`, but its type parameters changed in vitest 5.
// The two interfaces below have no type parameters, so augmenting them works in every version.
declare global {
  namespace Chai {
    /** Adds our matchers to the type of `expect(history)`. */
    interface Assertion {
      /** Asserts that the history is linearizable. Default model: `cas-register`. */
      toBeLinearizable: Matcher<void>;
      /** Asserts that some serial order of the transactions explains every read. */
      toBeSerializable: (options?: TransactionOptions) => void;
    }
  }
}
declare module 'vitest' {
  /** Adds our matchers to the type of `expect` itself. */
  interface AsymmetricMatchersContaining {
    /** The asymmetric matcher, as in `toEqual({ history: expect.toBeLinearizable() })`. */
    toBeLinearizable: Matcher<unknown>;
    /** The asymmetric matcher, as in `toEqual({ history: expect.toBeSerializable() })`. */
    toBeSerializable: (options?: TransactionOptions) => unknown;
  }
}
