import { expect, test } from 'vitest';
import { Chance } from '../../../testing/histories/chance.ts';
import { historyOf } from '../../../testing/histories/history-of.ts';
import { smallPlan } from '../../../testing/histories/random-run.ts';
import { randomCases } from '../../../testing/random-cases.ts';
import {
  type ByEngine,
  stream,
  zonesAgainstFrontierTrial,
} from '../../../testing/trials/stream-trial.ts';
import { tryMany } from '../../../testing/trials/try-many.ts';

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

/** A linearizable history, in which many failed cas may compete for a few slow writes. */
function drawSlowWrites(chance: Chance): string {
  const values: (number | null)[] = [null];
  const drawSpan = () => 1 + chance.int(chance.pick([5, 5, 30, 150]));
  const lines = Array.from({ length: 6 + chance.int(10) }, (_, process) => {
    const at = 200 + 10 * process;
    const times = `${process} ${at - drawSpan()} ${at + drawSpan()}`;
    const held = values.at(-1);
    if (held !== null && chance.int(2) === 0) return `${times} cas ${values.at(-2)} 99 mismatch`;
    values.push(process + 1);
    const isCas = chance.int(4) === 0;
    return `${times} ${isCas ? `cas ${held}` : 'write'} ${process + 1}${chance.int(20) === 0 ? ' info' : ''}`;
  });
  return lines.join('\n');
}

const SLOW = randomCases(200_000, 28_000, 1);

test(`failed cas beside slow writes are no violation (${SLOW.title})`, () => {
  for (let seed = SLOW.seed; seed < SLOW.seed + SLOW.runs; seed++) {
    const text = drawSlowWrites(new Chance(seed));
    const options = { keptOperations: 0, cutEvery: seed % 2 ? 1 : 100 };
    expect(stream(historyOf(text), 'cas-register', options).verdict, text).toBe('valid');
  }
});
