import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import type { Chance } from '../../testing/histories/chance.ts';
import type { RunPlan } from '../../testing/histories/random-run.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { type Trial, tryMany } from '../../testing/trials/try-many.ts';
import { askEngines, engines } from './index.ts';

const CASES = randomCases(600, 8_000_000, 10);

/**
 * Plans histories too long for brute force. Wrong answers are rare, so some histories are valid.
 */
function largerPlan(model: string, chance: Chance): RunPlan {
  return {
    model,
    operations: 20 + chance.int(60),
    clients: 2 + chance.int(4),
    timed: true,
    crashes: chance.pick([0, 0, 4]),
    wrongAnswers: chance.pick([0, 2, 5]),
    equalTimes: 20,
    style: {
      unique: true,
      reads: chance.percent(50),
      removes: chance.percent(50),
      delta: chance.pick([1, 3]),
    },
  };
}

test.each(['list-append', 'set', 'fifo-queue', 'counter'])(
  `%s: its engine agrees with the search on larger histories (${CASES.title})`,
  (name) => {
    const trial: Trial = ({ paired, model, subject }) => {
      const decision = askEngines(subject, model, engines)?.decision;
      if (decision === undefined) return 'unknown';
      const options = { timeLimitMs: 2_000, memoryLimitBytes: 1e8 };
      const { verdict } = check(paired, { ...model }, options);
      if (verdict === 'inconclusive') return 'unknown';
      if (verdict !== decision.verdict) {
        throw new Error(`the search says ${verdict}, the engine ${decision.verdict}`);
      }
      expect(check(paired, model, options).verdict).toBe(verdict);
      return verdict;
    };
    const plan = (chance: Chance) => largerPlan(name, chance);
    const tally = tryMany(name, trial, { ...CASES, plan });
    expect(tally.valid).toBeGreaterThan(0.13 * CASES.runs);
    expect(tally.violation).toBeGreaterThan(0.13 * CASES.runs);
  },
);
