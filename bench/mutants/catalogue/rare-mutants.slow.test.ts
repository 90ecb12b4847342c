import { describe, expect, it } from 'vitest';
import { brokenInvariantOf, DETECTED, SLOW_TEST_SEEDS } from './testing.ts';

/** The mutants that need many seeds. The others are in `mutants.test.ts`. */
describe('the simulation of the Raft core detects a mistake that rarely has an effect', () => {
  for (const mutant of DETECTED.filter(({ seeds }) => seeds >= SLOW_TEST_SEEDS)) {
    it(`${mutant.title} (seeds 1 to ${mutant.seeds})`, () => {
      expect(mutant.breaks).toContain(brokenInvariantOf(mutant));
    });
  }
});
