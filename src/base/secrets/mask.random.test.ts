import fc from 'fast-check';
import { expect, test } from 'vitest';
import { randomCases } from '../../../checker/testing/random-cases.ts';
import { createMask } from './mask.ts';

const CASES = randomCases(5000, 1);
const variable = (name: string) => `\${${name}}`;

const secretName = fc.constantFrom('DB_PASSWORD', 'api_token', 'MYSQL_PWD', 'ACCESS_KEY');
const innocentName = fc.constantFrom('DB_USER', 'ROLE', 'V');
const anyName = fc.oneof(secretName, innocentName);
const letters = fc.stringMatching(/^[a-z]{1,5}$/);
const word = fc.stringMatching(/^[A-Za-z][a-z]{5,14}$/);
const password = fc.string({ unit: 'binary' }).map((middle) => `made${middle}-up-xyz`);
/** What logs have before and after a password. */
const surroundings = fc.constantFrom(
  ['', ''],
  ['mysql -p', ' -h db'],
  ['--password=', ''],
  ['pg://me:', '@db/x'],
  ['pg%3A%2F%2Fme%3A', '%40db'],
  ['{"password":"', '"}'],
  ['"password:\\n', '\\n"'],
  ['\u001b[32m', '\u001b[0m'],
);

test(`no password survives as text, in JSON or in a URL, under any name: ${CASES.title}`, () => {
  const property = fc.property(anyName, password, letters, (name, value, glued) => {
    const mask = createMask([[name, value]]);
    for (const form of [value, JSON.stringify(value).slice(1, -1), encodeURIComponent(value)]) {
      expect(mask(`${glued}${form}${glued}`)).toBe(`${glued}${variable(name)}${glued}`);
    }
  });
  fc.assert(property, CASES);
});

test(`a word is masked if any of its variables looks secret: ${CASES.title}`, () => {
  const property = fc.property(secretName, word, surroundings, (name, value, [before, after]) => {
    fc.pre(!`${before}${after}`.includes(value));
    const mask = createMask([
      ['DB_USER', value],
      [name, value],
      ['DB_NAME', value],
    ]);
    expect(mask(`${before}${value}${after}`)).toBe(`${before}${variable(name)}${after}`);
  });
  fc.assert(property, CASES);
});

test(`a word never changes a longer one: ${CASES.title}`, () => {
  const property = fc.property(anyName, word, letters, (name, value, more) => {
    const text = `${value}${more}.conf /${more}${value}/ ${more}_${value}`;
    expect(createMask([[name, value]])(text)).toBe(text);
  });
  fc.assert(property, CASES);
});

test(`a word under an innocent name changes nothing: ${CASES.title}`, () => {
  const property = fc.property(innocentName, word, surroundings, (name, value, around) => {
    const text = around.join(value);
    expect(createMask([[name, value]])(text)).toBe(text);
  });
  fc.assert(property, CASES);
});

test(`masking twice is the same as masking once: ${CASES.title}`, () => {
  const values = fc.oneof(word, password, secretName);
  const property = fc.property(secretName, values, surroundings, (name, value, around) => {
    const mask = createMask([[name, value]]);
    const once = mask(around.join(value));
    expect(mask(once)).toBe(once);
  });
  fc.assert(property, CASES);
});
