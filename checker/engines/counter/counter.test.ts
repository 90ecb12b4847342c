import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { toOperations } from '../../history/operations.ts';
import { tryOrders } from '../../testing/brute-force/try-orders.ts';
import { Chance } from '../../testing/histories/chance.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { testOf } from '../../testing/histories/model-tests.ts';
import { engineTrial } from '../../testing/trials/engine-trial.ts';
import { tryMany } from '../../testing/trials/try-many.ts';
import { findIndivisible } from './adds-and-reads.ts';
import { counterEngine } from './counter.ts';

const SEED = 5_000_000;

test(`agrees with brute force on 5,000 histories (from seed ${SEED})`, () => {
  const tally = tryMany('counter', engineTrial(counterEngine), {
    seed: SEED,
    runs: 5_000,
  });
  expect(tally.valid).toBeGreaterThan(500);
  expect(tally.violation).toBeGreaterThan(500);
  expect(tally.unknown).toBeGreaterThan(200);
});

test('orders adds of different amounts, even if some have an unknown outcome', () => {
  for (let seed = 1; seed <= 5; seed++) {
    const { verdict, engine } = check(historyOf(severalAmounts(new Chance(seed))), 'counter');
    expect({ seed, verdict, engine }).toEqual({ seed, verdict: 'valid', engine: 'counter' });
  }
});

test('many adds without an answer may take effect between two reads, as after a pause', () => {
  const lost = [3, 2, 3, 1, 2, 3].map((amount, at) => `${at} ${at} ${at + 1} add ${amount} info`);
  const reads = ['7 7 8 read 0', '8 9 10 read 11', '9 11 12 add 2', '9 13 14 read 13'];
  const { verdict, engine } = check(historyOf([...lost, ...reads].join('\n')), 'counter');
  expect([verdict, engine]).toEqual(['valid', 'counter']);
});

/**
 * Generates 2,000 operations, each by a different process. Half of the crashed adds take effect.
 */
function severalAmounts(chance: Chance): string {
  let sum = 0;
  const lines = Array.from({ length: 2_000 }, (_, number) => {
    const moment = 1_000 + 100 * number;
    const interval = `${number} ${moment - chance.int(500)} ${moment + 1 + chance.int(500)}`;
    if (chance.percent(50)) return `${interval} read ${sum}`;
    const amount = 1 + chance.int(5);
    const isAnswered = chance.percent(98);
    if (isAnswered || chance.percent(50)) sum += amount;
    return `${interval} add ${amount} ${isAnswered ? '' : 'info'}`;
  });
  return lines.join('\n');
}

test('sums of amounts with a common divisor agree with brute force', () => {
  let indivisible = 0;
  for (let seed = 0; seed < 3_000; seed++) {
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
  expect(indivisible).toBeGreaterThan(500);
});
