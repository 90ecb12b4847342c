import { expect, test, vi } from 'vitest';
import { memoize } from './memoize.ts';

test('the result for a repeated word is computed once, even if it is undefined', () => {
  const compute = vi.fn((word: string) => (word === 'ok' ? 1 : undefined));
  expect(['ok', '', 'ok', ''].map(memoize(compute))).toEqual([1, undefined, 1, undefined]);
  expect(compute).toHaveBeenCalledTimes(2);
});

test('words that share a slot get their own results', () => {
  // These differ only in the first character, which does not choose the slot.
  const words = ['aone', 'bone', 'aone', 'a long word, not kept', 'b long word, not kept'];
  const toUpperCase = (word: string) => word.toUpperCase();
  expect(words.map(memoize(toUpperCase))).toEqual(words.map(toUpperCase));
});
