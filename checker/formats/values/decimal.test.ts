import fc from 'fast-check';
import { expect, test } from 'vitest';
import { normalizeDecimal, parseDigits } from './decimal.ts';

test.each([
  ['7', '7'],
  ['+7.0', '7'],
  ['-0.00', '0'],
  ['007.50', '7.5'],
  ['-1.25e-3', '-0.00125'],
  ['9.007199254740993e15', '9007199254740993'],
  ['1e9999', '1e9999'],
  ['0.100e-9999', '1e-10000'],
])('%s is written as %s', (number, plain) => {
  expect(normalizeDecimal(number)).toBe(plain);
});

test('any way to write a number has the same plain text, which has the same value', () => {
  const digits = fc.bigInt({ min: 0n, max: 10n ** 40n });
  fc.assert(
    fc.property(digits, fc.nat(60), fc.nat(5), (number, places, zeros) => {
      const text = `${number}`.padStart(places + 1, '0');
      const at = text.length - places;
      const withPoint = `${text.slice(0, at)}.${text.slice(at)}${'0'.repeat(zeros)}`;
      const plain = normalizeDecimal(`${number}e-${places}`);
      expect(normalizeDecimal(withPoint)).toBe(plain);
      expect(normalizeDecimal(plain)).toBe(plain);
      expect(Number(plain)).toBe(Number(withPoint));
    }),
    { seed: 20_261_224, numRuns: 500 },
  );
});

test('digits are parsed if they are a short integer as JavaScript prints it, and only then', () => {
  const text = fc.string({ unit: fc.constantFrom(...'00112233456789/:-. '), maxLength: 18 });
  fc.assert(
    fc.property(text, (digits) => {
      const expected = /^(?:0|[1-9]\d{0,14})$/.test(digits) ? Number(digits) : null;
      expect(parseDigits(digits)).toBe(expected);
      expect(parseDigits(`1${digits}1`, 1, digits.length + 1)).toBe(expected);
    }),
    { seed: 20_261_224, numRuns: 500, examples: [['9'.repeat(15)], ['9'.repeat(16)], ['00']] },
  );
});
