import type { CheckResult } from '../result.ts';
import { runningTask, timeLeftMs, type VitestTask } from './time-left.ts';

/** What a matcher tells vitest (or jest, whose interface is the same). */
export interface MatcherResult {
  readonly pass: boolean;
  readonly message: () => string;
}

/** The part of vitest's matcher context that is used here. */
export interface MatcherContext {
  readonly isNot?: boolean;
  /** The running test. jest and older versions of vitest do not say it. */
  readonly task?: VitestTask;
}

interface Limited {
  readonly timeLimitMs?: number;
}

/** The same options, with a time limit that ends before the test's timeout. */
export function inTime<T extends Limited>(context: MatcherContext | undefined, options: T): T {
  const leftMs = timeLeftMs(context?.task ?? runningTask());
  return leftMs === undefined ? options : { timeLimitMs: leftMs, ...options };
}

/** @param promise what the history should be: `linearizable` */
export function matcherResult(
  context: MatcherContext | undefined,
  options: Limited,
  { verdict, operations, exhausted, counterexample }: CheckResult,
  promise: string,
): MatcherResult {
  if (verdict === 'inconclusive') {
    const isLate = exhausted?.startsWith('the time limit') && options.timeLimitMs === undefined;
    const fix = isLate
      ? '. Give the test a longer timeout, which also gives the check more time'
      : '';
    return {
      pass: context?.isNot ?? false,
      message: () => `the check was inconclusive: ${exhausted}${fix}`,
    };
  }
  return {
    pass: verdict === 'valid',
    message: () =>
      verdict === 'valid'
        ? `expected the history not to be ${promise}, but its ${operations} operations are`
        : `not ${promise}: ${counterexample?.explanation}`,
  };
}
