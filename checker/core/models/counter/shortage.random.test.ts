import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { tryOrders } from '../../../testing/brute-force/try-orders.ts';
import { Chance } from '../../../testing/histories/chance.ts';
import { historyOf } from '../../../testing/histories/history-of.ts';
import { testOf } from '../../../testing/histories/model-tests.ts';
import { randomCases } from '../../../testing/random-cases.ts';
import { toOperations } from '../../history/operations.ts';
import { printPhrase } from '../phrase.ts';
import { explainCounter } from './explain.ts';
import { findShortage } from './shortage.ts';

const CASES = randomCases(5_000, 0, 100);

test('brute force finds no order where adds run short', () => {
  const counts = { short: 0, valid: 0 };
  for (let seed = CASES.seed; seed < CASES.seed + CASES.runs; seed++) {
    const chance = new Chance(seed);
    const lines = Array.from({ length: 10 }, (_, process) => {
      const isRead = chance.percent(40);
      const callAt = chance.int(isRead ? 24 : 12);
      const interval = `${process} ${callAt} ${callAt + chance.int(4)}`;
      if (isRead) return `${interval} read ${chance.int(6) - 2}`;
      return `${interval} add ${chance.int(7) - 3}${chance.percent(75) ? ' info' : ''}`;
    });
    const { operations } = toOperations(historyOf(lines.join('\n')));
    const isShort = findShortage(operations) !== null;
    const isValid = tryOrders(operations, testOf('counter').spec);
    expect(isShort && isValid, `seed ${seed}`).toBe(false);
    counts.short += Number(isShort);
    counts.valid += Number(isValid);
  }
  expect(Math.min(counts.short, counts.valid)).toBeGreaterThan(CASES.runs / 10);
});

test('replicas that stay apart are a violation, in spite of timeouts of both signs', () => {
  const adds = Array.from(
    { length: 24 },
    (_, at) => `${at + 1} ${at} ${at + 0.5} add ${at % 2 === 0 ? 7 : -7} info`,
  );
  const record = (count: number) => {
    const reads = Array.from(
      { length: count },
      (_, at) => `0 ${30 + at} ${30.5 + at} read ${at % 2 === 0 ? 7 : 0}`,
    );
    return historyOf([...adds, ...reads].join('\n'));
  };
  expect(check(record(24), 'counter').verdict).toBe('valid');
  expect(check(record(25), 'counter')).toMatchObject({ verdict: 'violation', engine: 'counter' });
  const { operations, clock } = toOperations(record(25));
  const violatingOperation = operations.at(-1) as (typeof operations)[number];
  expect(printPhrase(explainCounter({ operations, clock, violatingOperation }) ?? [])).toMatch(
    /but it changed too often: 25 reads in a row show 25 changes that take at least 27 adds, and only 24 can have made them$/,
  );
});
