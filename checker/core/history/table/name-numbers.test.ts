import { expect, test } from 'vitest';
import { NameNumbers } from './name-numbers.ts';

test('numbers names in the order of their first use, also if their hashes are equal', () => {
  const many = Array.from({ length: 5_000 }, (_, number) => `k${number}`);
  // Null and the empty string have the same hash, as do the two pairs after them.
  const names = [...many, null, '', 'costarring', 'liquid', 'declinate', 'macallums', 'é😀'];
  const numbers = new NameNumbers(names.slice(0, 10));
  for (let pass = 0; pass < 2; pass++)
    expect(names.map((name) => numbers.intern(name))).toEqual([...names.keys()]);
  expect(numbers.all).toEqual(names);
});
