import { expect, test } from 'vitest';
import { modelByName } from '../../core/models/index.ts';
import type { Chance } from '../../testing/histories/chance.ts';
import { smallPlan } from '../../testing/histories/random-run.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { verdictTrial } from '../../testing/trials/check-trial.ts';
import { engineTrial } from '../../testing/trials/engine-trial.ts';
import { prunedTrial, searchTrial } from '../../testing/trials/search-trials.ts';
import { type ByEngine, shareOfZones, streamTrial } from '../../testing/trials/stream-trial.ts';
import type { Tally } from '../../testing/trials/try-many.ts';
import { tryTogether } from '../../testing/trials/try-many.ts';
import { counterEngine } from './counter/counter.ts';
import type { Engine } from './engine.ts';
import { listAppendEngine } from './list-append/list-append.ts';
import { queueEngine } from './queue/queue.ts';
import { zones } from './register/zones.ts';
import { setEngine } from './set/set.ts';

const CASES = randomCases(30_000, 2_000_000);

compareWithBruteForce('register', zones, { undecided: [5, 70], streamsByZones: 80 });
compareWithBruteForce('cas-register', zones, { undecided: [5, 70], streamsByZones: 75 });
compareWithBruteForce('kv', zones, { undecided: [5, 70], streamsByZones: 35 });
compareWithBruteForce('list-append', listAppendEngine, { undecided: [2, 20] });
compareWithBruteForce('set', setEngine, { undecided: [2, 40] });
compareWithBruteForce('fifo-queue', queueEngine, { undecided: [0, 0.2] });
compareWithBruteForce('counter', counterEngine, { undecided: [0, 20] });

/** How much the engines must decide, so that a test cannot pass because an engine never answers. */
interface Coverage {
  /** The minimum and maximum percentage of histories that the engine leaves to the search. */
  readonly undecided: readonly [number, number];
  /**
   * The minimum percentage of streams that `zones` must decide. No other engine decides streams.
   */
  readonly streamsByZones?: number;
}

/** Defines tests that compare every method of deciding a model with brute force. */
function compareWithBruteForce(name: string, engine: Engine, coverage: Coverage): void {
  test(`${name}: check, the search, an engine and streams agree with brute force (${CASES.title})`, () => {
    const byEngine: ByEngine = new Map();
    const cuts = { keptOperations: 0, cutEvery: 1, minimizingMs: 0 };
    const trials = {
      check: verdictTrial,
      search: searchTrial(modelByName(name)),
      engine: engineTrial(engine),
      stream: streamTrial({ minimizingMs: 0 }),
    };
    const { streamsByZones } = coverage;
    const more =
      streamsByZones === undefined ? {} : { 'stream with cuts': streamTrial(cuts, byEngine) };
    const tallies = tryTogether<keyof typeof trials>(name, { ...trials, ...more }, CASES);
    expectBoth(tallies.search);
    expectCoverage(engine, coverage, tallies.engine);
    if (streamsByZones !== undefined) expectZones(streamsByZones, byEngine);
  });

  test(`${name}: a search that prunes from its first step, and an engine, agree with brute force on larger histories (${CASES.title})`, () => {
    const trials = { pruned: prunedTrial, engine: engineTrial(engine) };
    const plan = (chance: Chance) => smallPlan(name, chance, 11);
    const tallies = tryTogether(name, trials, { ...CASES, plan });
    expectBoth(tallies.pruned);
    expectCoverage(engine, coverage, tallies.engine);
  });
}

function expectBoth({ valid, violation }: Tally): void {
  expect(valid).toBeGreaterThan(0.1 * CASES.runs);
  expect(violation).toBeGreaterThan(0.1 * CASES.runs);
}

function expectCoverage(engine: Engine, { undecided }: Coverage, tally: Tally): void {
  const { valid, violation, unknown } = tally;
  expect(valid).toBeGreaterThan(0.15 * CASES.runs);
  // `zones` leaves every kv history with an append to the search.
  expect(violation).toBeGreaterThan((engine.name === 'zones' ? 0.05 : 0.1) * CASES.runs);
  const percent = (100 * unknown) / (valid + violation + unknown);
  expect(percent).toBeGreaterThanOrEqual(undecided[0]);
  expect(percent).toBeLessThanOrEqual(undecided[1]);
}

function expectZones(percent: number, byEngine: ByEngine): void {
  expect(shareOfZones(byEngine)).toBeGreaterThan(percent);
  expect(byEngine.get('streaming zones: valid')).toBeGreaterThan(0.1 * CASES.runs);
  expect(byEngine.get('streaming zones: violation')).toBeGreaterThan(0.02 * CASES.runs);
}
