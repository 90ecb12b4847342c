import fc from 'fast-check';
import { expect, test } from 'vitest';
import { quoteWithoutValues } from './quote.ts';

test('a list or an object reaches to the last bracket, and a text to the next quotation mark', () => {
  const line = fc.array(fc.constantFrom(...'{}[]"a ')).map((marks) => `<${marks.join('')}>`);
  const property = fc.property(line, (text) => {
    const hidden = text.replaceAll(/\{.*\}|\[.*\]|"[^"]*"/g, '…');
    const tidy = hidden.replaceAll(/…(\W*…)+/g, '…').replaceAll(/ +/g, ' ');
    expect(quoteWithoutValues(text, undefined)).toBe(`'${tidy}'`);
  });
  fc.assert(property, { seed: 1, numRuns: 2000 });
});
