import fc from 'fast-check';
import { expect, test } from 'vitest';
import { randomCases } from '../../../testing/random-cases.ts';
import { interpret } from '../../testing/interpret.ts';

const read = (text: string) => interpret(text, 'edn');

const call = (value: string) => `{:process 0, :type :invoke, :f :write, :value ${value}}`;
/** Text that EDN ignores between forms. */
const nothing = fc
  .array(
    fc.constantFrom(
      ' ',
      ',',
      '\n',
      ' ; {"\n',
      '#_ [1 {:a #{2}}]',
      '#_ #_ :a "]" ',
      '#_ ##NaN ',
      '#_\\{ ',
    ),
    { maxLength: 3 },
  )
  .map((all) => ` ${all.join('')}`);

test('comments, commas and #_ change nothing, wherever they stand', () => {
  const forms = [
    '{',
    ':process',
    '7',
    ':type',
    ':ok',
    ':f',
    ':read',
    ':value',
    '[',
    '1',
    '{',
    ':a',
    '2',
    '}',
  ];
  const tokens = [...forms, ']', '}'];
  const noise = fc.array(nothing, { minLength: tokens.length, maxLength: tokens.length });
  fc.assert(
    fc.property(noise, nothing, (before, after) => {
      const text = tokens.map((token, index) => `${before[index]}${token}`).join('');
      const event = { index: 0, process: 7, type: 'ok', f: 'read', value: [1, { ':a': 2 }] };
      expect(read(`${text}${after}`)).toEqual([event]);
    }),
    randomCases(500, 20_261_224),
  );
});

test('nonsense is a SyntaxError or an error with its line', () => {
  const pieces = fc.constantFrom(
    '{',
    '}',
    '[',
    ')',
    '#',
    '#_',
    '^',
    '"',
    '\\',
    ':',
    '\n',
    ';',
    '##',
    '1/',
    'a',
    call('1'),
  );
  fc.assert(
    fc.property(fc.array(pieces, { maxLength: 12 }), (all) => {
      try {
        read(all.join(''));
      } catch (error) {
        expect((error as Error).message).toMatch(/^history:\d+: /);
      }
    }),
    randomCases(3_000, 20_261_224),
  );
});
