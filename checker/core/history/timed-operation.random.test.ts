import fc from 'fast-check';
import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { randomHistory } from '../../testing/histories/random-run.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { toOperations } from './operations.ts';

test('operations that were made of events get the verdict of the events', () => {
  fc.assert(
    fc.property(randomHistory(), fc.infiniteStream(fc.nat()), (events, numbers) => {
      const ranked = toOperations(events).operations.map((operation) => ({
        operation,
        rank: numbers.next().value ?? 0,
      }));
      const shuffled = ranked.sort((a, b) => a.rank - b.rank).map(({ operation }) => operation);
      const expected = check(events, 'cas-register').verdict;
      expect(check(shuffled, 'cas-register').verdict).toBe(expected);
    }),
    randomCases(200, 20_261_217),
  );
});
