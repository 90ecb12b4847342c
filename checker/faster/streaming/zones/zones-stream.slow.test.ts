import { expect, test } from 'vitest';
import { Chance } from '../../../testing/histories/chance.ts';
import { busyRegisterPlan, randomRun } from '../../../testing/histories/random-run.ts';
import { syntheticHistory, withStaleRead } from '../../../testing/histories/synthetic.ts';
import { stream } from '../../../testing/trials/stream-trial.ts';
import { Checker } from '../checker.ts';

const plan = { operations: 20_000, clients: 50, keys: 1, infoPerMille: 20, seed: 9 };

test.each([
  ['few cas fail', syntheticHistory(plan)],
  [
    'most cas fail',
    randomRun(busyRegisterPlan(plan.operations, plan.clients, 2), new Chance(plan.seed)),
  ],
])(
  '%s: 20,000 operations of 50 clients on one register, of which 1 in 50 info, are valid, and a stale read is found',
  (_, history) => {
    const checker = new Checker('cas-register');
    const most = { blocks: 0, values: 0 };
    let info = 0;
    for (const event of history) {
      expect(checker.push(event)).toBe('undecided');
      if (event.type === 'info') info += 1;
      const { configurations, states } = checker.held;
      most.blocks = Math.max(most.blocks, configurations);
      most.values = Math.max(most.values, states - info);
    }
    const { verdict, engine } = checker.verdict();
    expect({ verdict, engine }).toEqual({ verdict: 'valid', engine: 'streaming zones' });
    expect(most.blocks).toBeLessThan(3 * plan.clients);
    expect(most.values).toBeLessThan(4 * plan.clients);
    const stale = stream(withStaleRead(history), 'cas-register');
    expect(stale).toMatchObject({ verdict: 'violation', engine: 'streaming zones' });
    expect(stale.violation?.refutedBy).toBe('search');
  },
);
