import { expect, test } from 'vitest';
import { engines } from '../../faster/engines/index.ts';
import { replay } from '../../replay.ts';
import type { Chance } from '../../testing/histories/chance.ts';
import { smallPlan } from '../../testing/histories/random-run.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { verdictTrial } from '../../testing/trials/check-trial.ts';
import { engineTrial } from '../../testing/trials/engine-trial.ts';
import { prunedTrial } from '../../testing/trials/search-trials.ts';
import { streamTrial } from '../../testing/trials/stream-trial.ts';
import { type Trial, tryTogether } from '../../testing/trials/try-many.ts';

const { seed: SEED, runs: RUNS } = randomCases(1_500, 14_000_000, 25);
const MODELS = [
  'register',
  'cas-register',
  'kv',
  'versioned-kv',
  'revision-kv',
  'set',
  'counter',
  'porcupine-kv',
  'lock',
];

/** An explainer is a proof, so it must find nothing in a linearizable history. */
const silenceTrial: Trial = ({ model, operations, subject, answer }) => {
  if (answer === 'violation') return answer;
  for (const violatingOperation of operations.filter(({ outcome }) => outcome === 'ok')) {
    const text = model.explain?.({ operations, clock: subject.clock, violatingOperation }) ?? null;
    if (text !== null) throw new Error(`a right answer is called wrong: ${text}`);
  }
  if (model.findImpossibleAnswer?.(subject.operations)) throw new Error('arithmetic is wrong');
  return answer;
};

/** The verifier of orders must notice each wrong answer on its own. */
const verifierTrial: Trial = ({ model, subject: { operations }, answer }) => {
  const order = operations.map(({ id }) => id);
  if (answer === 'violation' && replay(operations, order, model) === null)
    throw new Error('a violation replays in the order of the calls');
  return answer;
};

test.each(MODELS)(
  `%s: changes that say what they found agree with brute force (from seed ${SEED})`,
  (name) => {
    const plan = (chance: Chance) => {
      const small = smallPlan(name, chance, 11);
      return { ...small, style: { ...small.style, answers: true } };
    };
    const engine = engines.find(
      (candidate) => candidate.name !== 'witness' && candidate.models.includes(name),
    );
    const tallies = tryTogether(
      name,
      {
        verdictTrial,
        prunedTrial,
        silenceTrial,
        verifierTrial,
        stream: streamTrial({ keptOperations: 0, cutEvery: 1 }),
        engine: engine === undefined ? verdictTrial : engineTrial(engine),
      },
      { seed: SEED, runs: RUNS, plan },
    );
    expect(tallies.verdictTrial.valid).toBeGreaterThan(RUNS / 10);
    expect(tallies.verdictTrial.violation).toBeGreaterThan(RUNS / 10);
    expect(tallies.engine.valid).toBeGreaterThan(RUNS / 20);
  },
);
