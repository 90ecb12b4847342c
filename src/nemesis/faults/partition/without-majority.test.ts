import { expect, test } from 'vitest';
import { between, oneWay } from '../../targets/links.ts';
import { withoutMajority } from './without-majority.ts';

const NODES = [1, 2, 3, 4, 5];

test('a smaller side has no majority, and two halves have none', () => {
  expect(withoutMajority(between([[1], [2, 3, 4, 5]]), NODES)).toEqual([1]);
  expect(
    withoutMajority(
      between([
        [1, 2],
        [3, 4, 5],
      ]),
      NODES,
    ),
  ).toEqual([1, 2]);
  expect(
    withoutMajority(
      between([
        [1, 2],
        [3, 4],
      ]),
      [1, 2, 3, 4],
    ),
  ).toEqual([1, 2, 3, 4]);
});

test('messages in one direction are not enough, but a node that passes them on is', () => {
  expect(withoutMajority(oneWay([1], [2, 3, 4, 5]), NODES)).toEqual([1]);
  expect(withoutMajority(between([[1], [2, 3, 4]]), NODES)).toEqual([]);
  expect(
    withoutMajority(
      between([
        [1, 2],
        [4, 5],
      ]),
      NODES,
    ),
  ).toEqual([]);
});

test('only voters count', () => {
  expect(
    withoutMajority(
      between([
        [1, 2],
        [3, 4, 5],
      ]),
      NODES,
      [1, 2, 3],
    ),
  ).toEqual([3, 4, 5]);
});
