import { expect, test } from 'vitest';
import { smallPlan } from '../../testing/histories/random-run.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { type ByEngine, zonesAgainstFrontierTrial } from '../../testing/trials/stream-trial.ts';
import { tryMany } from '../../testing/trials/try-many.ts';

const CASES = randomCases(10_000, 10_000_000, 10);
const SHORT = randomCases(1_200, 9_000_000);

test.each(['register', 'cas-register', 'kv'])(
  `%s: zones and a frontier find the same violations at the same returns (${SHORT.title})`,
  (model) => {
    const runs = { ...SHORT, plan: smallPlan.bind(null, model) };
    const byEngine: ByEngine = new Map();
    tryMany(model, zonesAgainstFrontierTrial(byEngine), runs);
    expect(byEngine.get('streaming zones: valid')).toBeGreaterThan(SHORT.runs / 12);
    expect(byEngine.get('streaming zones: violation')).toBeGreaterThan(SHORT.runs / 120);
    expect(byEngine.get('streaming frontier: valid')).toBeGreaterThan(SHORT.runs / 40);
  },
);

test.each(['register', 'cas-register', 'kv'])(
  `%s: zones and a frontier find the same violations of longer histories at the same returns (${CASES.title})`,
  (name) => {
    const byEngine: ByEngine = new Map();
    tryMany(name, zonesAgainstFrontierTrial(byEngine), {
      ...CASES,
      plan: (chance) => ({
        ...smallPlan(name, chance, 40),
        clients: 1 + chance.int(6),
        wrongAnswers: chance.pick([0, 2, 5]),
        crashes: chance.pick([0, 0, 5, 15]),
      }),
    });
    expect(byEngine.get('streaming zones: valid')).toBeGreaterThan(0.1 * CASES.runs);
    expect(byEngine.get('streaming zones: violation')).toBeGreaterThan(0.025 * CASES.runs);
    expect(byEngine.get('streaming frontier: valid')).toBeGreaterThan(0.1 * CASES.runs);
  },
);
