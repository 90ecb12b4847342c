import { afterEach, expect, test, vi } from 'vitest';
import { beginCheck, check, combineResults } from '../../check.ts';
import { counterEngine } from '../../faster/engines/counter/counter.ts';
import { checkTransactions } from '../../other-criteria/transactions/check-transactions.ts';
import type { Counterexample } from '../../result.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import {
  syntheticHistory,
  withFewValues,
  withStaleRead,
} from '../../testing/histories/synthetic.ts';
import { findStoredStates } from '../../verdict/model-states/find-states.ts';
import { findExplainingValue } from '../../verdict/partition/explaining-value.ts';
import { paired } from '../history/operations.ts';
import type { Model } from '../models/model.ts';
import { casRegister } from '../models/register/registers.ts';
import { Deadline, recallDeadline } from './deadline.ts';
import { Search } from './search.ts';

afterEach(() => vi.restoreAllMocks());

/** Each slice of any search takes a millisecond, also if that search never reads the clock. */
function createSearchClock(): () => number {
  const run = vi.spyOn(Search.prototype, 'run');
  return () => run.mock.calls.length;
}

function repeat(length: number, formatLine: (n: number) => string): string {
  return Array.from({ length }, (_, n) => `${formatLine(n)}\n`).join('');
}

test('work after a check shares the time that is left, and waiting costs none', () => {
  let nowMs = 4;
  const deadline = new Deadline(10, () => nowMs);
  const work = (hasTime: () => boolean) => {
    nowMs += 4;
    return hasTime();
  };
  deadline.pause();
  nowMs = 1_000;
  expect(deadline.spend(work)).toBe(true);
  deadline.shortenTo(100);
  expect(deadline.spend(work)).toBe(false);
});

test.each([1, 100])('a violation by arithmetic is explained within %d ms', (timeLimitMs) => {
  const adds = repeat(28, (n) => `${n + 1} ${n} 30 add ${(-1) ** n * (5 * n + 1)} info`);
  const reads = repeat(30, (n) => `0 ${40 + 2 * n} ${41 + 2 * n} read ${3 * (n % 2)}`);
  const nowMs = createSearchClock();
  const result = check(historyOf(adds + reads), 'counter', { timeLimitMs, nowMs });
  expect(result.verdict).toBe('violation');
  expect(result.counterexample?.explanation).toContain('An earlier answer may be wrong too');
  expect(nowMs()).toBeLessThan(timeLimitMs + 5);
});

test("the counter's engine gives up its search without a verdict", () => {
  const { table, clock } = paired(historyOf('0 1 2 add 2 \n 0 3 4 add 3 \n 0 5 6 read 5'));
  const subject = { key: 'x', clock, operations: table.list };
  expect(counterEngine.decide(subject, 0, () => true)?.verdict).toBe('valid');
  expect(counterEngine.decide(subject, 0, () => false)).toBeNull();
});

test('a slow model ends near the limit in every phase, with no wrong verdict', () => {
  const plan = { operations: 200, clients: 12, keys: 1, infoPerMille: 50, seed: 3 };
  const valid = syntheticHistory(plan);
  const concurrent = historyOf(`${repeat(7, (n) => `${n} 1 2 write ${n}`)} 0 3 4 read 9`);
  for (const [history, verdict] of [
    [withFewValues(valid, 30), 'valid'],
    [withStaleRead(valid), 'violation'],
    [concurrent, 'violation'],
  ] as const) {
    for (let timeLimitMs = 1; timeLimitMs < 100_000; timeLimitMs *= 2) {
      let steps = 0;
      const step: Model['step'] = (state, operation) => {
        steps += 1;
        return casRegister.step(state, operation);
      };
      const result = check(history, { ...casRegister, step }, { timeLimitMs, nowMs: () => steps });
      expect([verdict, 'inconclusive']).toContain(result.verdict);
      expect(result.counterexample?.explanation ?? '').not.toContain('explaining it failed');
      // A search ends its slice first, and that of a dive calls the model about 3,000 times.
      expect(steps).toBeLessThan(timeLimitMs + 4_000);
    }
  }
});

test('a violation stands if time runs out right after it is found', () => {
  let nowMs = 0;
  const history = historyOf('0 1 2 write 1 \n 0 3 4 write 2 \n 0 5 6 read 1');
  const objects = beginCheck(history, 'register', { nowMs: () => nowMs });
  for (const _ of objects.steps());
  nowMs = 1e9;
  expect(combineResults(objects).counterexample).toMatchObject({ violatingOperation: 4 });
});

test.each([0, 10])('hints and states need time that the check left over: %d ms', (leftMs) => {
  let nowMs = 0;
  const history = paired(historyOf('0 1 2 write 1 fail \n 1 3 4 read 1'));
  const result = check(history, 'cas-register', { nowMs: () => nowMs });
  const found = result.counterexample as Counterexample;
  nowMs = 1e9;
  const deadline = recallDeadline(result.results);
  deadline.shortenTo(leftMs);
  const stored = { ...found, partialLinearization: [], conflictingOperations: found.culprits };
  const { possibilities } = findStoredStates(history, casRegister, [stored], deadline.hasTime);
  expect(possibilities !== null).toBe(leftMs > 0);
  expect(found.explanation.includes('unless')).toBe(leftMs > 0);
  expect(findExplainingValue(history, 'cas-register', found) === 1).toBe(leftMs > 0);
});

function createTransactions(list: readonly (readonly (string | number)[])[][]) {
  return list.flatMap((value) =>
    (['invoke', 'ok'] as const).map((type) => ({ process: 0, type, f: 'txn', value })),
  );
}

test('a cycle of transactions is reported even without any time', () => {
  const history = createTransactions([[['r', 'x', 1]], [['w', 'x', 1]]]);
  expect(checkTransactions(history, { timeLimitMs: 0 }).verdict).toBe('violation');
});

test('the proof for transactions with repeated values ends at the limit', () => {
  const keys = [...'abcdefghijklmnopqrst'];
  const access = (kind: string, value: number) => keys.map((key) => [kind, key, value]);
  const history = createTransactions([
    access('w', 1),
    access('w', 1),
    access('w', 2),
    access('r', 1),
  ]);
  const nowMs = createSearchClock();
  expect(checkTransactions(history, { timeLimitMs: 8, nowMs }).verdict).toBe('violation');
  expect(nowMs()).toBeLessThanOrEqual(8);
});
