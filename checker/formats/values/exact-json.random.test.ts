import fc from 'fast-check';
import { expect, test } from 'vitest';
import { randomCases } from '../../testing/random-cases.ts';
import { parseExactJson } from './exact-json.ts';

test('whatever JavaScript can write is read as JSON.parse reads it, next to any long number', () => {
  fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 3 }), fc.bigInt(2n ** 53n, 2n ** 70n), (value, long) => {
      fc.pre(!/\d{16}|e\+/.test(JSON.stringify(value).replace(/"(?:[^"\\]|\\.)*"/g, '')));
      const text = `[${JSON.stringify(value)},${long}]`;
      expect(parseExactJson(text)).toEqual([JSON.parse(JSON.stringify(value)), `${long}`]);
    }),
    randomCases(1_000, 20_261_224),
  );
});
