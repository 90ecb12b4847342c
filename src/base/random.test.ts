import { describe, expect, it } from 'vitest';
import { Random } from './random.ts';

const draws = (random: Random) => Array.from({ length: 20 }, () => random.int(1000));

describe('Random', () => {
  it('repeats its numbers for the same seed only', () => {
    expect(draws(new Random(7))).toEqual(draws(new Random(7)));
    expect(draws(new Random(7))).not.toEqual(draws(new Random(8)));
  });

  it('always gives the same numbers, so that old seeds still repeat their runs', () => {
    expect(draws(new Random(1)).slice(0, 5)).toMatchInlineSnapshot(`
      [
        646,
        328,
        81,
        997,
        890,
      ]
    `);
  });

  it('forks independent generators', () => {
    const random = new Random(7);
    const before = draws(random.fork('a'));
    draws(random);
    draws(random.fork('b'));
    expect(draws(random.fork('a'))).toEqual(before);
    expect(draws(random.fork('b'))).not.toEqual(before);
  });

  it('stays within its bounds and reaches both', () => {
    const random = new Random(3);
    const seen = new Set(Array.from({ length: 500 }, () => random.between(2, 5)));
    expect([...seen].sort()).toEqual([2, 3, 4, 5]);
    expect(random.shuffle([1, 2, 3, 4, 5]).sort()).toEqual([1, 2, 3, 4, 5]);
    expect(() => random.pick([])).toThrow(RangeError);
  });
});
