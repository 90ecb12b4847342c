import { expect, test } from 'vitest';
import { validRun } from '../testing/runs.ts';
import { bucketsOf, percentile } from './buckets.ts';
import { clockSeriesOf } from './clocks.ts';
import { operationsOf } from './operations.ts';

test('a percentile is always one of the measured values', () => {
  expect(percentile([1, 2, 3, 4], 0.5)).toBe(2);
  expect(percentile([1, 2, 3, 4], 0.99)).toBe(4);
  expect(percentile([], 0.5)).toBeNull();
});

test('throughput counts every answered operation once', () => {
  const operations = operationsOf(validRun().events);
  const buckets = bucketsOf(operations, 61e9);
  const widthS = 61 / buckets.middleS.length;
  const total = Object.values(buckets.throughput)
    .flat()
    .reduce((sum, perSecond) => sum + perSecond * widthS, 0);
  expect(Math.round(total)).toBe(operations.filter((op) => op.endNs !== null).length);
});

test('clock charts exist only if a clock was wrong', () => {
  const normal = [1, 2].map((node) => ({ atNs: 0, node, wallOffsetMs: 1, rate: null }));
  expect(clockSeriesOf(normal, [])).toBeNull();
  const stepped = [...normal, { atNs: 1e9, node: 2, wallOffsetMs: 4000, rate: 1 }];
  const series = clockSeriesOf(stepped, []);
  expect(series?.offsetS).toEqual([
    [0.001, null],
    [0.001, 4],
  ]);
  expect(series?.rate).toBeNull();
});
