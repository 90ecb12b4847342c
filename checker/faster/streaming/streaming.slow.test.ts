import { expect, test } from 'vitest';
import { models } from '../../core/models/index.ts';
import { longPlan, streamTrial } from '../../testing/trials/stream-trial.ts';
import { TestCase } from '../../testing/trials/test-case.ts';
import { tryMany } from '../../testing/trials/try-many.ts';

const SEED = 7_000_000;
const names = models.map(({ name }) => name);

test.each(names)(
  `%s: a stream agrees with check on 32 longer histories (from seed ${SEED})`,
  (name) => {
    const runs = { seed: SEED, runs: 32, plan: longPlan(name) };
    const tally = tryMany(name, streamTrial({ keptOperations: 20, cutEvery: 5 }), runs);
    expect(tally.valid).toBeGreaterThan(1);
    expect(tally.violation).toBeGreaterThan(1);
  },
);

test('lock: processes may have names', () => {
  const trial = streamTrial({ keptOperations: 0, cutEvery: 1 });
  const tally = tryMany(
    'lock',
    ({ history, model }) => {
      const named = history.map((event) => ({ ...event, process: `client ${event.process}` }));
      return trial(new TestCase(named, model));
    },
    { seed: SEED, runs: 120 },
  );
  expect(tally.valid).toBeGreaterThan(8);
  expect(tally.violation).toBeGreaterThan(8);
});
