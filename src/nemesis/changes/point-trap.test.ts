import { expect, test } from 'vitest';
import { Random } from '../../base/random.ts';
import { drawDelays } from './point-trap.ts';

const AT_FIRST_START = Array.from({ length: 30 }, (_, i) => [`remove:setup${i}`, 1] as const);
const CALLS = new Map([
  ['sync:log', 5000],
  ['sync:db', 4000],
  ['sync:compacted', 30],
  ...AT_FIRST_START,
]);

const draw = (seed: number, strikes: Record<string, number>) =>
  Object.fromEntries(drawDelays(new Random(seed), CALLS, new Map(Object.entries(strikes))));

test('a rare point is trapped at once, however many are rarer, and the most common one last', () => {
  expect(draw(1, {})).toMatchObject({ 'sync:compacted': 0.003, 'sync:db': 0.4, 'sync:log': 0.5 });
});

test.each([1, 3])('after %i strikes, a point leaves most turns to others', (strikes) => {
  const turns = Array.from({ length: 2000 }, (_, seed) =>
    draw(seed, { 'sync:compacted': strikes }),
  );
  const spared = turns.filter((delays) => delays['sync:compacted'] === 1);
  expect(spared.length / turns.length).toBeCloseTo(strikes / (strikes + 1), 1);
});
