import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { Chance } from '../../testing/histories/chance.ts';
import { randomRun, smallPlan } from '../../testing/histories/random-run.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { Checker } from './checker.ts';

const { seed, runs, title } = randomCases(3_000, 69_100_000);

test.each(['kv', 'versioned-kv', 'set'])(
  `%s: a stream that forks in the middle of a history agrees with check (${title})`,
  (model) => {
    for (let run = 0; run < runs; run++) {
      const chance = new Chance(seed + run);
      const small = smallPlan(model, chance, 50);
      const style = { ...small.style, answers: true };
      const plan = { ...small, style, keys: 2, crashes: 8, wrongAnswers: chance.pick([0, 3]) };
      const firstAnswer = chance.int(plan.operations);
      const isAlwaysTrue = chance.percent(30);
      const history = randomRun(plan, chance).map((event) => {
        const { index, type, f, value } = event;
        if (type !== 'ok' || !['delete', 'add', 'remove'].includes(f)) return event;
        const isSilent = index < firstAnswer || (value !== 0 && value !== 1);
        return { ...event, value: isSilent ? null : isAlwaysTrue || value === 1 };
      });
      const checker = new Checker(model, {
        cutEvery: 3,
        keptOperations: chance.pick([0, 100]),
        minimizingMs: 0,
      });
      for (const event of history) checker.push(event);
      const { verdict } = check(history, model, { minimizingMs: 0 });
      expect(checker.verdict().verdict, `seed ${seed + run}`).toBe(verdict);
    }
  },
);
