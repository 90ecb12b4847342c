import { expect, test } from 'vitest';
import { nameKey } from './kv.ts';

test('all keys have different names, and some differ only in what careless stores ignore', () => {
  const names = Array.from({ length: 1000 }, (_, i) => nameKey(i + 1));
  expect(new Set(names).size).toBe(names.length);
  expect(new Set(names.map((name) => name.toLowerCase())).size).toBeLessThan(names.length);
  expect(Math.max(...names.map(({ length }) => length))).toBeLessThan(1024);
});
