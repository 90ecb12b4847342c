import fc from 'fast-check';
import { expect, test } from 'vitest';
import { makeAbbreviator } from './abbreviate.ts';

const piece = fc.string({
  unit: fc.constantFrom('a', '1', '…', '😀', '\n', ' (#2)'),
  maxLength: 4,
});
const padding = fc.constantFrom('', 'x'.repeat(40), '7'.repeat(300));
const text = fc.array(fc.tuple(padding, piece), { maxLength: 4 }).map((all) => all.flat().join(''));

test('different texts never look equal, and each is short and printable', () => {
  const property = fc.property(fc.uniqueArray(text, { maxLength: 8 }), (texts) => {
    const forms = texts.map(makeAbbreviator(texts));
    expect(new Set(forms).size).toBe(texts.length);
    for (const form of forms) {
      expect(form.length).toBeLessThan(80);
      expect(form).not.toMatch(/\p{Cc}|\p{Surrogate}/u);
    }
  });
  fc.assert(property, { seed: 1, numRuns: 500 });
});

test('the place where two long texts differ stays', () => {
  const texts = ['old', 'new'].map((word) => `${'a'.repeat(100)}${word}${'z'.repeat(100)}`);
  expect(texts.map(makeAbbreviator(texts))).toEqual([
    'aaaaaaaa…aaaaaaoldzzz…zzzzzzzz',
    'aaaaaaaa…aaaaaanewzzz…zzzzzzzz',
  ]);
});

test('a list is not cut within a number', () => {
  const list = JSON.stringify(Array.from({ length: 50 }, (_, at) => 1000 + at));
  expect(makeAbbreviator([list])(list).match(/\d+/g)).toEqual(['1000', '1049']);
});
