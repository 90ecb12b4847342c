import { describe, expect, it } from 'vitest';
import { randomCases } from '../../../checker/testing/random-cases.ts';
import { MASKED, simulateCore } from './testing.ts';

const { runs } = randomCases(100, 1);

/**
 * The simulation checks safety, so it cannot detect a mistake that only delays progress; the
 * `paper-*` and `thesis-*` tests do. If it does detect one, make that a bug with `seeds` and
 * `breaks`.
 */
describe('the simulation of the Raft core does not detect a masked mistake', () => {
  for (const mutant of MASKED) {
    it(`${mutant.title} Masked because ${mutant.maskedBecause} (seeds 1 to ${runs})`, () => {
      expect(simulateCore(mutant, runs)).toBeNull();
    });
  }
});
