import { expect, test } from 'vitest';
import { SharedBudget } from './shared-budget.ts';

test('one thread may use all the memory that the others leave, and no more', () => {
  const counter = new SharedArrayBuffer(4);
  const [hard, easy] = [new SharedBudget(1e9, counter), new SharedBudget(1e9, counter)];
  expect([easy.take(1e6), hard.take(990e6), easy.take(10e6)]).toEqual([true, true, false]);
  easy.giveBack(1e6);
  expect([hard.take(10e6), hard.take(1), easy.take(1)]).toEqual([true, false, false]);
  hard.giveBack(1e9);
  expect([easy.take(1e18), easy.take(1e9)]).toEqual([false, true]);
});
