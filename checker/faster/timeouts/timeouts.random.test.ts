import { expect, test } from 'vitest';
import { models } from '../../core/models/index.ts';
import { smallPlan } from '../../testing/histories/random-run.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { timeoutsTrial } from '../../testing/trials/timeouts-trial.ts';
import { tryMany } from '../../testing/trials/try-many.ts';

const cases = randomCases(1_500, 7_000_000);

test.each(models.map(({ name }) => name))(
  `%s: dive and sweep agree with brute force on ${cases.title}`,
  (name) => {
    const tally = tryMany(name, timeoutsTrial, {
      ...cases,
      plan: (chance) => ({ ...smallPlan(name, chance, 11), crashes: chance.pick([20, 50]) }),
    });
    expect(tally.unknown).toBeLessThan(cases.runs / 100);
    expect(tally.valid).toBeGreaterThan(cases.runs / 10);
    expect(tally.violation).toBeGreaterThan(cases.runs / 50);
  },
);
