import { expect, test } from 'vitest';
import type { TransactionStep } from '../../checker/core/history/steps.ts';
import { Random } from '../../src/base/random.ts';
import { answeredSteps } from './answer.ts';
import { transactions } from './transactions.ts';

test('values are unique, and every committed append is read later, also after an outage (seed 1)', () => {
  const random = new Random(1);
  const generator = transactions.generator(random, { keys: 10 });
  const values = [] as unknown[];
  const unread = new Set<unknown>();
  for (let n = 0; n < 3000; n++) {
    const operation = generator.next(0);
    const type = n < 2000 && random.chance(60) ? 'ok' : 'fail';
    generator.completed(operation, { type, value: operation.value });
    for (const [f, key, value] of operation.value as TransactionStep[]) {
      if (f === 'append') values.push(value);
      if (type === 'ok') unread[f === 'r' ? 'delete' : 'add'](key);
    }
  }
  for (const { value } of generator.finalOperations())
    unread.delete((value as TransactionStep[])[0]?.[1]);
  expect([new Set(values).size, unread.size]).toEqual([values.length, 0]);
});

test('an answer must repeat the steps, with lists of numbers', () => {
  const asked = [['r', 'x', null]];
  expect(answeredSteps(asked, asked)).toEqual([['r', 'x', []]]);
  for (const answer of [null, [], [[1]], [['r', 'y', []]], [['r', 'x', ['1']]], [['r', 'x', 1]]]) {
    expect(answeredSteps(asked, answer)).toBeUndefined();
  }
});
