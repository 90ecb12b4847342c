import fc from 'fast-check';
import { expect, test } from 'vitest';
import { randomCases } from '../../testing/random-cases.ts';
import { toJsonText } from '../models/json-text.ts';
import type { Json } from './event.ts';
import { fromJsonKey, jsonKey, sameJson } from './json.ts';

/** Few names and values, so that many pairs are equal. */
const { value } = fc.letrec<{ value: Json }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 2 },
    fc.constantFrom<Json>(null, 1, '1'),
    fc.array(tie('value'), { maxLength: 1 }),
    fc.dictionary(fc.constantFrom('a', '0', 'toString'), tie('value'), { maxKeys: 2 }),
  ),
}));

test('two values are the same exactly if their keys are, and their sorted texts', () => {
  fc.assert(
    fc.property(value, value, (a, b) => {
      const isSame = toJsonText(a) === toJsonText(b);
      expect(sameJson(a, b)).toBe(isSame);
      expect(jsonKey(a) === jsonKey(b)).toBe(isSame);
      expect(sameJson(fromJsonKey(jsonKey(a)), a)).toBe(true);
    }),
    randomCases(5_000, 20_270_108),
  );
});
