import { expect, test } from 'vitest';
import { toOperations } from '../../../core/history/operations.ts';
import { tryOrders } from '../../../testing/brute-force/try-orders.ts';
import { Chance } from '../../../testing/histories/chance.ts';
import { historyOf } from '../../../testing/histories/history-of.ts';
import { testOf } from '../../../testing/histories/model-tests.ts';
import { randomCases } from '../../../testing/random-cases.ts';
import { engineTrial } from '../../../testing/trials/engine-trial.ts';
import { tryMany } from '../../../testing/trials/try-many.ts';
import { findIndivisible } from './adds-and-reads.ts';
import { counterEngine } from './counter.ts';

const CASES = randomCases(5_000, 5_000_000, 100);

test(`agrees with brute force (${CASES.title})`, () => {
  const tally = tryMany('counter', engineTrial(counterEngine), CASES);
  expect(tally.valid).toBeGreaterThan(0.1 * CASES.runs);
  expect(tally.violation).toBeGreaterThan(0.1 * CASES.runs);
  expect(tally.unknown).toBeGreaterThan(0.04 * CASES.runs);
});

test('sums of amounts with a common divisor agree with brute force', () => {
  let indivisible = 0;
  for (let seed = CASES.seed; seed < CASES.seed + CASES.runs; seed++) {
    const chance = new Chance(seed);
    const lines = Array.from({ length: 6 }, (_, process) => {
      const callAt = chance.int(12);
      const interval = `${process} ${callAt} ${callAt + 1 + chance.int(8)}`;
      if (chance.percent(40)) return `${interval} read ${chance.int(5) * 2 + chance.int(2)}`;
      return `${interval} add ${chance.pick([-4, 2, 4, 6])}${chance.percent(20) ? ' info' : ''}`;
    });
    const { operations } = toOperations(historyOf(lines.join('\n')));
    if (findIndivisible(operations) === null) continue;
    indivisible += 1;
    expect(tryOrders(operations, testOf('counter').spec), `seed ${seed}`).toBe(false);
  }
  expect(indivisible).toBeGreaterThan(CASES.runs / 6);
});
