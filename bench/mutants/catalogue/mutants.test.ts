import { describe, expect, it } from 'vitest';
import { RULES } from '../../../src/store/raft/index.ts';
import { brokenInvariantOf, DETECTED, MASKED, SLOW_TEST_SEEDS } from './testing.ts';

/**
 * A simulation that never fails proves nothing. Each mutant overrides one rule with a mistake. The
 * simulation must detect it, or its entry in the catalogue says why it cannot.
 */
describe('the simulation of the Raft core detects a mistake in a rule', () => {
  for (const mutant of DETECTED.filter(({ seeds }) => seeds < SLOW_TEST_SEEDS)) {
    it(`${mutant.title} (seeds 1 to ${mutant.seeds})`, () => {
      expect(mutant.breaks).toContain(brokenInvariantOf(mutant));
    });
  }

  it('every rule has a mutant', () => {
    const rules = [...DETECTED, ...MASKED].flatMap(({ override }) => Object.keys(override));
    expect([...new Set(rules)].sort()).toEqual(Object.keys(RULES).sort());
  });
});
