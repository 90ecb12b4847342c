import fc from 'fast-check';
import { expect, test } from 'vitest';
import { findRows, sortRows } from './rows.ts';

test('rows are sorted by time, and equal times keep their order (seed 1)', () => {
  const time = fc.oneof(fc.nat(20), fc.constant(Number.POSITIVE_INFINITY));
  const property = fc.property(fc.array(time, { maxLength: 100, size: 'max' }), (list) => {
    const times = Float64Array.from(list);
    const rows = findRows(times.length, (row) => row % 5 !== 0);
    const expected = [...rows].sort((a, b) => (times[a] as number) - (times[b] as number) || a - b);
    expect([...sortRows(rows, times)]).toEqual(expected);
  });
  fc.assert(property, { seed: 1, numRuns: 300 });
});
