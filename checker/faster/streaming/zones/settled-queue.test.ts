import { expect, test } from 'vitest';
import { toOperations } from '../../../core/history/operations.ts';
import { historyOf } from '../../../testing/histories/history-of.ts';
import { type SettledOperations, SettledQueue } from './settled-queue.ts';

const { operations } = toOperations(historyOf('0 1 2 write 1 \n 0 3 4 write 2 \n 0 5 6 write 3'));

/** A block with one operation, given by its number from 0. */
function settled(
  number: number,
  firstReturnAt: number,
  lastCallAt: number,
  isPart = false,
): SettledOperations {
  return { operations: operations.slice(number, number + 1), firstReturnAt, lastCallAt, isPart };
}

/** The numbers of the operations, in the order in which the queue returns them. */
function orderOf(
  waiting: readonly SettledOperations[],
  canBegin: readonly number[] = [0, 1, 2],
): number[] {
  const queue = new SettledQueue();
  queue.add(waiting);
  const order: number[] = [];
  const isAllowed = (operation: (typeof operations)[number]) => {
    return canBegin.includes(operations.indexOf(operation));
  };
  for (let next = queue.next(isAllowed); next !== null; next = queue.next(isAllowed)) {
    order.push(operations.indexOf(next.operations[0] as (typeof operations)[number]));
  }
  expect(queue.operations).toBe(waiting.length - order.length);
  return order;
}

test('a block comes after those that had a return before its last call', () => {
  expect(orderOf([settled(0, 30, 40), settled(1, 20, 25), settled(2, 10, 15)])).toEqual([2, 1, 0]);
  expect(orderOf([settled(0, 30, 10), settled(1, 20, 5)])).toEqual([1, 0]);
});

test('blocks that returned at the same time are ordered by their last calls', () => {
  expect(orderOf([settled(0, 10, 20), settled(1, 10, 10)])).toEqual([1, 0]);
});

test('a block that cannot begin waits, and so do those that must come after it', () => {
  const waiting = [settled(0, 10, 12), settled(1, 20, 15), settled(2, 30, 5)];
  expect(orderOf(waiting, [1, 2])).toEqual([2]);
});

test('part of a block comes after everything that was added before it, and before the rest', () => {
  expect(orderOf([settled(0, 50, 40), settled(1, 10, 20, true), settled(2, 10, 60)])).toEqual([
    0, 1, 2,
  ]);
});
