import { DEFAULT_TIME_LIMIT_MS } from '../check.ts';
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

/**
 * Runs a check with a time limit that ends before the test's timeout, unless the options have one.
 *
 * @param promise what the history should be: `linearizable`
 */
export function match<Options extends Limited, Result extends CheckResult>(
  context: MatcherContext | undefined,
  options: Options,
  run: (options: Options) => Result,
  promise: (result: Result) => string,
): MatcherResult {
  const timeLimitMs = timeLeftMs(context?.task ?? runningTask()) ?? DEFAULT_TIME_LIMIT_MS;
  const result = run({ timeLimitMs, ...options });
  const { verdict, operations, exhausted, counterexample, durationMs } = result;
  if (verdict === 'inconclusive') {
    const isLate = options.timeLimitMs === undefined && durationMs >= timeLimitMs;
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
        ? `expected the history not to be ${promise(result)}, but its ${operations} operations are`
        : `not ${promise(result)}: ${counterexample?.explanation}`,
  };
}
