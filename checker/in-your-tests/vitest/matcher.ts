import { DEFAULT_TIME_LIMIT_MS } from '../../check.ts';
import type { CheckResult } from '../../result.ts';

/** The result that a matcher returns to vitest (or to jest, whose interface is the same). */
export interface MatcherResult {
  readonly pass: boolean;
  readonly message: () => string;
}

/** The part of vitest's matcher context that is used here. */
export interface MatcherContext {
  readonly isNot?: boolean;
  /** The running test. jest and older versions of vitest do not provide it. */
  readonly task?: VitestTask;
}

/** The option that all matchers share. */
interface TimeLimitOption {
  readonly timeLimitMs?: number;
}
/** The part of vitest's running test that is used here. @internal */
interface VitestTask {
  /** The test's timeout, in milliseconds. */
  readonly timeout?: number;
  readonly result?: { readonly startTime?: number };
}

/** The share of a test's timeout that is reserved for the code that runs after the check. */
const RESERVED_SHARE = 0.1;
/** The minimum share of a test's timeout that a check gets. */
const MIN_SHARE = 0.25;

/**
 * Runs a check and converts its verdict to a matcher result. By default, the check stops before the
 * test would time out.
 *
 * @param promise returns the adjective for failure messages, such as `linearizable`
 */
export function match<Options extends TimeLimitOption, Result extends CheckResult>(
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
      message: () => `the check was inconclusive: ${exhausted}${fix}${describeUnrecorded(result)}`,
    };
  }
  return {
    pass: verdict === 'valid',
    message: () =>
      verdict === 'valid'
        ? `expected the history not to be ${promise(result)}, but its ${operations} operations are`
        : `not ${promise(result)}: ${counterexample?.explanation}${describeUnrecorded(result)}`,
  };
}

function describeUnrecorded({ unrecordedMethods }: CheckResult): string {
  if (unrecordedMethods === undefined) return '';
  return `\nThese methods were called but not recorded: ${unrecordedMethods.join(', ')}. If one of them changes the store, name it like an operation of the model.`;
}

/**
 * Reads the running test from vitest's global state, because vitest before 4.0.12 does not pass it
 * to matchers. Returns undefined outside of vitest.
 */
export function runningTask(): VitestTask | undefined {
  const global: { readonly __vitest_worker__?: { readonly current?: VitestTask } } & object =
    globalThis;
  return global.__vitest_worker__?.current;
}

/**
 * Returns the time that a check may take before the test times out; undefined without a timeout.
 *
 * The time already used is measured from vitest's `startTime`. That overestimates it, because hooks
 * and earlier retries are included. So the result is never below `MIN_SHARE` of the timeout.
 */
export function timeLeftMs(
  task: VitestTask | undefined,
  nowMs: number = Date.now(),
): number | undefined {
  const timeoutMs = task?.timeout ?? 0;
  if (timeoutMs <= 0 || timeoutMs === Number.POSITIVE_INFINITY) return undefined;
  // Fake timers may have set the time back.
  const elapsedMs = Math.max(0, nowMs - (task?.result?.startTime ?? nowMs));
  return Math.round(Math.max(timeoutMs * (1 - RESERVED_SHARE) - elapsedMs, timeoutMs * MIN_SHARE));
}
