import { expect, test } from 'vitest';
import { indexById } from './positions-by-id.ts';

test.each([
  ['close together', 4, 9],
  ['far apart', 4, 9_000_000_000],
])('finds ids that are %s, and no others', (_, a, b) => {
  const positionOf = indexById(Float64Array.of(a, b));
  expect([a, b, 0, 5, b + 1, -1, 4.5, Number.NaN].map(positionOf)).toEqual([
    ...[0, 1, -1, -1, -1, -1, -1, -1],
  ]);
});

test('finds nothing in an empty list', () => {
  expect(indexById(new Float64Array(0))(0)).toBe(-1);
});

test.each([
  ['two apart, as in most histories', 2],
  ['too far apart for a table', 50],
])('finds each of 2,000 ids %s, and no others', (_, apart) => {
  const ids = Array.from({ length: 2_000 }, (_, position) => 7 + position * apart);
  const positionOf = indexById(Float64Array.from(ids));
  const asked = Array.from({ length: 2_010 * apart }, (_, at) => at - 10);
  expect(asked.map(positionOf)).toEqual(asked.map((id) => positionIn(id, apart)));
  expect([7.5, Number.NaN, 1e12].map(positionOf)).toEqual([-1, -1, -1]);
});

function positionIn(id: number, apart: number): number {
  const position = (id - 7) / apart;
  return Number.isInteger(position) && position >= 0 && position < 2_000 ? position : -1;
}

test('finds ids that do not rise', () => {
  const positionOf = indexById(Float64Array.of(9, 4, 7));
  expect([9, 4, 7, 8].map(positionOf)).toEqual([0, 1, 2, -1]);
});
