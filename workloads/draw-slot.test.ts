import { expect, test } from 'vitest';
import { Random } from '../src/base/random.ts';
import { drawSlot } from './draw-slot.ts';

test.each([1, 2, 60])('beside a few hot keys, each of %i keys is used', (keys) => {
  const random = new Random(1);
  const slots = Array.from({ length: 2000 }, () => drawSlot(random, { keys, hasColdKeys: true }));
  expect(new Set(slots)).toEqual(new Set(Array(keys).keys()));
  expect(slots.filter((slot) => slot < 3).length).toBeGreaterThan(900);
});
