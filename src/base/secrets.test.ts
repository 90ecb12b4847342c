import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createMask } from './secrets.ts';

const variable = (name: string) => `\${${name}}`;

test('a long value is replaced by its name, and a short one stays', () => {
  const mask = createMask([
    ['TOKEN', 'a.b*c(d)e'],
    ['LONGER', 'a.b*c(d)e-f'],
    ['DEBUG', 'true'],
  ]);
  expect(mask('a.b*c(d)e a.b*c(d)e-f aXb*c(d)e true')).toBe(
    `${variable('TOKEN')} ${variable('LONGER')} aXb*c(d)e true`,
  );
});

test('the lines of a key and the password of a URL are masked alone, too', () => {
  const mask = createMask([
    ['KEY', 'first line of it\r\nsecond line of it'],
    ['URL', 'postgres://me:open-sesame@db/x'],
  ]);
  expect(mask('> second line of it')).toBe(`> ${variable('KEY')}`);
  expect(mask('password open-sesame')).toBe(`password ${variable('URL')}`);
});

test('no value survives as plain text, in JSON or in a URL', () => {
  const property = fc.property(fc.string({ unit: 'binary' }), (middle) => {
    const value = `made${middle}-up-xyz`;
    const mask = createMask([['V', value]]);
    for (const form of [value, JSON.stringify(value).slice(1, -1), encodeURIComponent(value)]) {
      expect(mask(`<${form}>`)).toBe(`<${variable('V')}>`);
    }
  });
  fc.assert(property, { seed: 1 });
});
