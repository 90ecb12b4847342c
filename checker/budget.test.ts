import { expect, test } from 'vitest';
import { check } from './check.ts';
import type { Model } from './core/models/model.ts';
import { casRegister } from './core/models/register/registers.ts';
import { historyOf } from './testing/histories/history-of.ts';
import { syntheticHistory, withFewValues, withStaleRead } from './testing/histories/synthetic.ts';

/** Fifty concurrent clients on one key, and thirty values: too many orders to search. */
const endless = withFewValues(
  syntheticHistory({ operations: 1_000, clients: 50, keys: 1, infoPerMille: 0, seed: 7 }),
  30,
);

test('a check that reaches its time limit is inconclusive, and says how far it came', () => {
  const options = { engines: [], timeLimitMs: 300, nowMs: createReadCounterClock() };
  const result = check(endless, 'cas-register', options);
  expect(result).toMatchObject({ verdict: 'inconclusive', counterexample: null });
  expect(result.exhausted).toMatch(
    /^the time limit of 300 ms was reached after ordering \d+ of 1000 answered operations on key "k0"$/,
  );
  expect(result.results[0]?.explained).toBeGreaterThan(0);
});

test('a check that reaches its memory limit is inconclusive', () => {
  const result = check(endless, 'cas-register', { engines: [], memoryLimitBytes: 1e5 });
  expect(result.verdict).toBe('inconclusive');
  expect(result.exhausted).toContain('the memory limit of 100000 bytes was reached');
});

test('the search finds a violation with little memory as well as with much', () => {
  const plan = { operations: 300, clients: 6, keys: 1, infoPerMille: 20, seed: 9 };
  const history = withStaleRead(syntheticHistory(plan));
  for (const memoryLimitBytes of [200_000, 1e9]) {
    const options = { engines: [], memoryLimitBytes };
    expect(check(history, 'cas-register', options).verdict).toBe('violation');
  }
});

test('the time limit holds even if single steps are slow', () => {
  let elapsedMs = 0;
  const slow: Model = {
    ...casRegister,
    onlyValuesCount: false,
    step: (state, operation) => {
      elapsedMs += 2;
      return casRegister.step(state, operation);
    },
  };
  const reads = '0 1 2 write 1\n'.concat(
    ...Array.from({ length: 2_000 }, (_, n) => `${n} ${n * 2 + 3} ${n * 2 + 4} read 1\n`),
  );
  for (const history of [endless, historyOf(reads)]) {
    const result = check(history, slow, { timeLimitMs: 100, nowMs: () => elapsedMs });
    expect(result.verdict).toBe('inconclusive');
    expect(result.durationMs).toBeLessThan(1_500);
  }
});

test('a check without any time or memory is inconclusive, even for an easy history', () => {
  const easy = historyOf('0 1 2 write 1');
  expect(check(easy, 'cas-register', { timeLimitMs: 0 }).verdict).toBe('inconclusive');
  expect(check(easy, 'cas-register', { engines: [], memoryLimitBytes: 0 }).verdict).toBe(
    'inconclusive',
  );
});

/** A clock that advances by one millisecond each time it is read. */
function createReadCounterClock(): () => number {
  let nowMs = 0;
  return () => {
    nowMs += 1;
    return nowMs;
  };
}

test('the time is measured with the clock in the options', () => {
  const options = { engines: [], timeLimitMs: 50, nowMs: createReadCounterClock() };
  const result = check(endless, 'cas-register', options);
  expect(result.verdict).toBe('inconclusive');
  expect(result.durationMs).toBeLessThan(60);
});

test('a violation on one key is found although another key cannot be decided', () => {
  const stale = withStaleRead(
    syntheticHistory({ operations: 100, clients: 3, keys: 1, infoPerMille: 0, seed: 5 }),
  );
  const later = stale.map((event) => ({
    ...event,
    index: event.index + endless.length,
    time: (event.time ?? 0) + (endless.at(-1)?.time ?? 0),
    key: 'other',
  }));
  const limits = { engines: [], timeLimitMs: 300, nowMs: createReadCounterClock() };
  const result = check([...endless, ...later], 'cas-register', limits);
  expect(result.verdict).toBe('violation');
  expect(result.counterexample?.key).toBe('other');
  expect(result.results.map(({ verdict }) => verdict)).toEqual(['inconclusive', 'violation']);
  expect(result.durationMs).toBeLessThan(250);
  expect(result.results[0]?.exhausted).toMatch(
    /^the check was stopped at the violation of another/,
  );
  const options = { ...limits, nowMs: createReadCounterClock(), stopAtViolation: false };
  const whole = check([...endless, ...later], 'cas-register', options);
  expect(whole.verdict).toBe('violation');
  expect(whole.durationMs).toBeGreaterThan(299);
});
