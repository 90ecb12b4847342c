import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { Chance } from '../../../testing/histories/chance.ts';
import { historyOf } from '../../../testing/histories/history-of.ts';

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
 * Generates 2,000 operations, each by a different process. Half of the info adds take effect.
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
