import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Json } from '../../../core/history/event.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { ListRows } from '../../../core/history/table/rows.ts';
import { countCalledAtReturn, ValueIds } from './columns.ts';

const SEED = 20_261_126;

function createRows(intervals: readonly (readonly [number, number])[]): ListRows {
  const operations = intervals.map(
    ([callAt, returnAt], id): Operation => ({
      id,
      process: id,
      f: 'write',
      key: null,
      input: id,
      output: undefined,
      outcome: 'ok',
      callAt,
      returnAt,
    }),
  );
  return new ListRows(operations);
}

function expectCorrectCounts(intervals: readonly (readonly [number, number])[]): void {
  const naive = intervals.map(([, end]) => intervals.filter(([call]) => call <= end).length);
  expect([...countCalledAtReturn(createRows(intervals))]).toEqual(naive);
}

test(`counts the calls up to each return, for times of any size (seed ${SEED})`, () => {
  const time = fc.oneof(
    fc.nat({ max: 20 }),
    fc.nat({ max: 2 ** 40 }),
    fc.double({ min: 0, max: 1e15, noNaN: true }),
  );
  const duration = fc.oneof(
    fc.nat({ max: 9 }),
    fc.nat({ max: 2 ** 41 }),
    fc.constant(Number.POSITIVE_INFINITY),
  );
  const property = fc.property(fc.array(fc.tuple(time, duration), { maxLength: 60 }), (drawn) => {
    const sorted = drawn.toSorted(([a], [b]) => a - b);
    const intervals = sorted.map(([callAt, ms]) => [callAt, callAt + ms] as const);
    expectCorrectCounts(intervals);
  });
  fc.assert(property, { seed: SEED, numRuns: 2_000 });
});

test.each<[string, readonly (readonly [number, number])[]]>([
  [
    'at one moment',
    [
      [5, 5],
      [5, 9],
    ],
  ],
  [
    'too close together for floating point',
    [
      [0, 0],
      [5e-324, 5e-324],
      [5e-324, 1],
    ],
  ],
  [
    'infinitely far apart',
    [
      [Number.NEGATIVE_INFINITY, 0],
      [1, 2],
      [2, 2],
      [3, 3],
    ],
  ],
  [
    'as far apart as numbers go',
    [
      [-1.7e308, 0],
      [0, 1],
      [1.7e308, 1.7e308],
    ],
  ],
  [
    'after a return that is earlier than all of them',
    [
      [3, 1],
      [4, 3],
      [5, 6],
    ],
  ],
])('counts calls %s', (_, intervals) => {
  expectCorrectCounts(intervals);
});

test('equal values get the same id, different values get different ids, and null gets 0', () => {
  const numbers = new ValueIds();
  const values: Json[] = [
    ...[null, 0, 1, -1, 2 ** 31 - 1, -(2 ** 31), 2 ** 31, 1.5, true, false, ''],
    ...['1', '[1]', '"x', 'null', [1], [null], {}, [], { a: 1, b: [2] }],
  ];
  expect(values.map((value) => numbers.getId(value))).toEqual([...values.keys()]);
  expect(numbers.getId({ b: [2], a: 1 })).toBe(values.length - 1);
  expect(numbers.getId(-0)).toBe(1);
  expect(numbers.count).toBe(values.length);
});

test('assigns ids to many integers that are far apart', () => {
  const numbers = new ValueIds();
  const integers = Array.from({ length: 20_000 }, (_, n) => (n % 50) * 1_000_003 + n * 64 - 9_000);
  const first = integers.map((value) => numbers.getId(value));
  expect(new Set(first).size).toBe(new Set(integers).size);
  expect(integers.map((value) => numbers.getId(value))).toEqual(first);
});
