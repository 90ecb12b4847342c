import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { Chance } from '../../../testing/histories/chance.ts';
import { type RunPlan, randomRun, smallPlan } from '../../../testing/histories/random-run.ts';
import { syntheticHistory, withStaleRead } from '../../../testing/histories/synthetic.ts';
import { prunedTrial } from '../../../testing/trials/search-trials.ts';
import { tryMany } from '../../../testing/trials/try-many.ts';
import type { Json } from '../../history/event.ts';
import { isList } from '../../history/json.ts';
import { models } from '../../models/index.ts';

const SEED = 5_000_000;

test.each(models.map(({ name }) => name))(
  `%s: a search that prunes from its first step agrees with brute force (500 histories from seed ${SEED})`,
  (name) => {
    const plan = (chance: Chance) => smallPlan(name, chance, 11);
    const tally = tryMany(name, prunedTrial, { seed: SEED, runs: 500, plan });
    expect(tally.valid).toBeGreaterThan(50);
    expect(tally.violation).toBeGreaterThan(50);
  },
);

test.each(models.map(({ name }) => name))(
  `%s: so it does if most operations crash (300 histories from seed ${SEED})`,
  (name) => {
    const plan = (chance: Chance) => ({
      ...smallPlan(name, chance, 11),
      crashes: 70,
      wrongAnswers: 60,
    });
    const tally = tryMany(name, prunedTrial, { seed: SEED, runs: 300, plan });
    expect(tally.valid).toBeGreaterThan(50);
    expect(tally.violation).toBeGreaterThan(5);
  },
);

test.each([
  ['valid', false],
  ['violation', true],
] as const)(
  'values that several wrote among 500 operations by 50 clients: %s',
  (verdict, isStale) => {
    const plan = { operations: 500, clients: 50, keys: 1, infoPerMille: 10, seed: 5 };
    const history = isStale ? withStaleRead(syntheticHistory(plan)) : syntheticHistory(plan);
    // With ten operations on one value, no engine can decide this, and a search without pruning
    // has too many orders to try.
    const same = (value: number) => (value % 200 > 190 ? value - (value % 10) : value);
    const merged = (value: Json | undefined): Json =>
      isList(value) ? value.map(merged) : typeof value === 'number' ? same(value) : null;
    const events = history.map((event) => ({ ...event, value: merged(event.value) }));
    const result = check(events, 'cas-register', { minimizingMs: 0 });
    expect(result).toMatchObject({ verdict, engine: 'search' });
  },
);

const STYLE = { unique: false, reads: true, removes: true, delta: null };
const LONG = {
  operations: 600,
  crashes: 0,
  wrongAnswers: 0,
  equalTimes: 0,
  timed: true,
  style: STYLE,
};

test('three values in a queue: what is left decides 600 operations', () => {
  const history = randomRun({ ...LONG, model: 'fifo-queue', clients: 5 }, new Chance(SEED));
  const result = check(history, 'fifo-queue', { minimizingMs: 0 });
  expect(result).toMatchObject({ verdict: 'valid', engine: 'search' });
});

test.each([
  ['amounts of all sizes', { ...LONG, model: 'counter', clients: 20 }],
  ['amounts, some never answered', { ...LONG, model: 'counter', clients: 10, crashes: 3 }],
] as const)('%s: the search needs no look-ahead for 600 operations', (_, plan: RunPlan) => {
  const result = check(randomRun(plan, new Chance(SEED)), plan.model, { minimizingMs: 0 });
  expect(result).toMatchObject({ verdict: 'valid', engine: 'search' });
});
