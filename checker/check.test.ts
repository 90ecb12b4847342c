import { expect, test } from 'vitest';
import { checkAsync } from './check.ts';
import type { HistoryEvent } from './core/history/event.ts';
import { check, type Model, REFUSED } from './index.ts';
import { historyOf } from './testing/histories/history-of.ts';
import { syntheticHistory, withFewValues } from './testing/histories/synthetic.ts';
import { stream } from './testing/trials/stream-trial.ts';

test('a read of the last write is valid, and the result has the order', () => {
  const result = check(historyOf('0 1 2 write 1 \n 1 3 4 read 1'), 'register', { engines: [] });
  expect(result).toMatchObject({
    verdict: 'valid',
    model: 'register',
    engine: 'search',
    partitions: 1,
    operations: 2,
    exhausted: null,
    counterexample: null,
  });
  expect(result.results).toMatchObject([{ linearization: [0, 2], explained: 2, answered: 2 }]);
});

test('a stale read is a violation, with the violating operation and the order before it', () => {
  const { verdict, counterexample, results } = check(
    historyOf('0 1 2 write 1 \n 1 3 4 read null \n 1 5 6 read 1'),
    'register',
    { engines: [] },
  );
  expect(verdict).toBe('violation');
  expect(counterexample).toMatchObject({ key: 'x', violatingOperation: 2, linearizedPrefix: [0] });
  expect(results).toMatchObject([{ linearization: null, explained: 1, answered: 3 }]);
});

test('an operation that returns at the time of another call is concurrent with it', () => {
  expect(check(historyOf('0 1 2 write 1 \n 1 2 3 read null'), 'register').verdict).toBe('valid');
});

test('an info write may have taken effect late or never, or explain a failed cas', () => {
  const late = '0 1 2 write 1 info \n 1 3 4 read null \n 1 5 6 read 1';
  expect(check(historyOf(late), 'register').verdict).toBe('valid');
  const never = '0 1 2 write 1 info \n 1 3 4 read null';
  expect(check(historyOf(never), 'register').results[0]?.linearization).toEqual([2]);
  const reason = '0 1 2 write 1 \n 1 3 4 write 2 info \n 0 5 6 cas 1 3 mismatch';
  expect(check(historyOf(reason), 'cas-register').results[0]?.linearization).toEqual([0, 2, 4]);
});

test('a failed write did not happen, and a read without an answer constrains nothing', () => {
  const history = historyOf('0 1 2 write 1 fail \n 1 3 4 read 9 info \n 2 5 6 read null');
  expect(check(history, 'register')).toMatchObject({ verdict: 'valid', operations: 2 });
  expect(check(historyOf('0 1 2 write 1 fail \n 2 5 6 read 1'), 'register').verdict).toBe(
    'violation',
  );
});

test('each key is a separate object', () => {
  const stale = historyOf('0 1 2 write 1 \n 1 3 4 read 1');
  const other = (event: HistoryEvent) => ({
    ...event,
    index: event.index + 4,
    time: 9e6,
    key: 'y',
  });
  const reads = stale.slice(2).map(other);
  const { verdict, results, counterexample } = check([...stale, ...reads], 'register');
  expect(verdict).toBe('violation');
  expect(results.map(({ key, verdict }) => [key, verdict])).toEqual([
    ['x', 'valid'],
    ['y', 'violation'],
  ]);
  expect(counterexample).toMatchObject({ key: 'y', violatingOperation: 6, linearizedPrefix: [] });
});

test('a history without client operations has 0 operations and 0 partitions', () => {
  const nemesis: HistoryEvent = { index: 0, process: 'nemesis', type: 'info', f: 'crash' };
  expect(check([nemesis], 'register')).toMatchObject({ operations: 0, partitions: 0, results: [] });
});

test('a custom model can have one object for all keys', () => {
  const counter: Model<number> = {
    name: 'counter',
    describe: 'add one and get the sum',
    perKey: false,
    init: () => 0,
    step: (sum, { output }) => (output === undefined || output === sum + 1 ? sum + 1 : REFUSED),
    keyOf: (sum) => sum,
    isPure: () => false,
    objection: ({ f }) => (f === 'add' ? null : `expected add, got ${f}`),
  };
  const adds = (...seen: number[]) =>
    seen.flatMap((value, n): HistoryEvent[] => [
      { index: 2 * n, process: 0, type: 'invoke', f: 'add', key: `k${n}` },
      { index: 2 * n + 1, process: 0, type: 'ok', f: 'add', key: `k${n}`, value },
    ]);
  expect(check(adds(1, 2, 3), counter)).toMatchObject({ verdict: 'valid', partitions: 1 });
  expect(check(adds(1, 3), counter).counterexample?.explanation).toBe(
    'no order explains the answers of these 2 operations: add by process 0 (called at event 0, answered ok 1 at event 1); add by process 0 (called at event 2, answered ok 3 at event 3).',
  );
  expect(() => check(historyOf('0 1 2 read 1'), counter)).toThrow('expected add, got read');
});

test('an order that does not replay is an internal error, not a verdict', () => {
  const contradictory: Model<number> = {
    name: 'contradictory',
    describe: 'refuses every order',
    perKey: true,
    keyOf: () => 0,
    init: () => 0,
    step: () => 0,
    isPure: () => false,
    objection: () => null,
    firstWrong: ([first]) => first ?? null,
  };
  expect(() => check(historyOf('0 1 2 write 1'), contradictory)).toThrow(
    'internal error: the order that the search found does not replay: operation 0',
  );
});

test('minimizingMs limits the time for minimizing a counterexample', () => {
  const history = historyOf('0 1 2 write 1 \n 1 3 4 write 2 \n 2 5 6 read 2 \n 3 7 8 read 1');
  const culprits = (minimizingMs: number) =>
    check(history, 'register', { engines: [], minimizingMs }).counterexample;
  expect(culprits(0)).toMatchObject({ culprits: [0, 2, 4, 6], minimal: false });
  expect(culprits(60_000)?.culprits.length).toBeLessThan(4);
  expect(culprits(60_000)?.minimal).toBe(true);
});

test('the reported violation does not depend on the speed of the machine', () => {
  const events = ['a', 'b', 'c', 'd', 'e'].flatMap((key, number) => {
    const at = 10 * number;
    const count = 6 * number;
    const stale = historyOf(
      `0 ${at} ${at + 1} write 1 \n 1 ${at + 2} ${at + 3} write 2 \n 2 ${at + 4} ${at + 5} read 1`,
    );
    return stale.map((event) => ({ ...event, key, index: count + event.index }));
  });
  for (const stepMs of [0, 1_000]) {
    let nowMs = 0;
    const clock = () => {
      nowMs += stepMs;
      return nowMs;
    };
    const result = check(events, 'register', { nowMs: clock, timeLimitMs: 1e9, minimizingMs: 0 });
    expect(result.counterexample?.key).toBe('a');
    expect(result.results.map(({ verdict }) => verdict)).toEqual(Array(5).fill('violation'));
  }
});

test('explanations and errors show the names of processes', () => {
  const named = (text: string) =>
    historyOf(text).map((event) => ({ ...event, process: `client-${event.process}` }));
  const stale = named('0 1 2 write 1 \n 1 3 4 write 2 \n 0 5 6 read 1');
  for (const { verdict, explanation } of [
    { ...check(stale, 'register'), ...check(stale, 'register').counterexample },
    { ...stream(stale, 'register'), ...stream(stale, 'register').violation },
  ]) {
    expect(verdict).toBe('violation');
    expect(explanation).toMatch(
      /^process client-0 read 1 .* overwritten: write\(2\) by process client-1/,
    );
  }
  const twice = named('0 1 9 write 1 \n 0 3 4 write 2');
  const problem = 'process client-0 invokes write while its write of event 0 is open';
  expect(() => check(twice, 'register')).toThrow(problem);
  expect(() => stream(twice, 'register')).toThrow(problem);
  const locked = named('0 1 2 acquire \n 1 3 4 release').map(({ value: _, ...event }) => event);
  expect(check(locked, 'lock').verdict).toBe('violation');
});

test('checkAsync gives the same result and the same errors as check', async () => {
  const history = historyOf('0 1 2 write 1 \n 1 3 4 read null');
  const { durationMs: _, ...result } = check(history, 'register');
  expect(await checkAsync(history, 'register')).toMatchObject(result);
  await expect(checkAsync(history, 'registre')).rejects.toThrow("did you mean 'register'");
});

test('the event loop keeps running during a long search', async () => {
  const plan = { operations: 1_000, clients: 50, keys: 1, infoPerMille: 0, seed: 7 };
  const endless = withFewValues(syntheticHistory(plan), 30);
  let ticks = 0;
  const timer = globalThis.setInterval(() => {
    ticks += 1;
  }, 5);
  const { verdict } = await checkAsync(endless, 'cas-register', { engines: [], timeLimitMs: 500 });
  globalThis.clearInterval(timer);
  expect(verdict).toBe('inconclusive');
  // Without pauses there would be no tick. How many there are depends on the load of the machine.
  expect(ticks).toBeGreaterThan(0);
});
