// The module augmentation below only works if vitest's types are imported.
import type {} from 'vitest';
import { type CheckOptions, check } from '../check.ts';
import type { History } from '../history/operations.ts';
import type { Model } from '../models/model.ts';
import {
  checkTransactions,
  expectOptions,
  type TransactionOptions,
} from '../transactions/check-transactions.ts';
import { ADJECTIVES } from '../transactions/consistency.ts';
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

// Augment these two interfaces, because they have no type parameters in any version of vitest. The
// usual interface for matchers has type parameters, which changed in vitest 5.
declare global {
  namespace Chai {
    interface Assertion {
      /**
       * Checks that an order of the operations explains every answer. Default model:
       * `cas-register`.
       */
      toBeLinearizable: Matcher<void>;
      /** Checks that an order of the transactions explains every read. */
      toBeSerializable: (options?: TransactionOptions) => void;
    }
  }
}
declare module 'vitest' {
  interface AsymmetricMatchersContaining {
    /** Like `expect(history).toBeLinearizable()`, for a part of a value, as in `toEqual`. */
    toBeLinearizable: Matcher<unknown>;
    /** Like `expect(history).toBeSerializable()`, for a part of a value, as in `toEqual`. */
    toBeSerializable: (options?: TransactionOptions) => unknown;
  }
}
