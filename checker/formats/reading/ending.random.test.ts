import fc from 'fast-check';
import { expect, test } from 'vitest';
import { randomCases } from '../../testing/random-cases.ts';
import { interpretObjects } from '../testing/interpret.ts';

const CASES = randomCases(2_000, 20_261_224, 100);

test('any record is read or refused', () => {
  const names = ['type', 'f', 'process', 'callAt', 'returnAt', 'error', 'ok', 'status', 'outcome'];
  const words = fc.constantFrom<unknown>('end', 'timeout', 'ok', 'READ', 'cas', 'mismatch', '', 7);
  const value = fc.oneof(words, fc.jsonValue({ maxDepth: 2 }));
  fc.assert(
    fc.property(fc.array(fc.dictionary(fc.constantFrom(...names), value)), (records) => {
      try {
        interpretObjects(records);
      } catch (error) {
        expect((error as Error).message).toMatch(/^history:\d+: /);
      }
    }),
    CASES,
  );
});
