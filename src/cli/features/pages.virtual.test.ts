import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Chance } from '../../../checker/testing/histories/chance.ts';
import { randomCases } from '../../../checker/testing/random-cases.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import { temporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';
import { expectTrueNight, expectTrueReport } from '../testing/compare-pages.ts';
import { combine, FEATURES, listFlags } from './testing/features.ts';

const FAULTS = ['partition', 'crash', 'pause', 'power-cut', 'hold', 'slow'];

/** Flaws that need no feature, each with the verdict that it leads to. */
const FLAWS: Readonly<Record<string, Flaws>> = {
  none: {},
  'lost data': { onStop: ({ set, how }) => how === 'crash' && set.forget() },
  outage: {
    answer: ({ set }, proceed) => (set.hasRestarted ? Promise.reject(Error('stuck')) : proceed()),
  },
  'a write that fails after it took effect': {
    answer: async ({ f, set }, proceed) => {
      const answer = await proceed();
      if (f !== 'write' || set.changes.length % 40 !== 0) return answer;
      throw Object.assign(Error('refused'), { definite: true });
    },
  },
};

function listSeeds(allRuns: number, percent: number): number[] {
  const { seed, runs } = randomCases(allRuns, 1, percent);
  return Array.from({ length: runs }, (_, at) => seed + at);
}

function expectTrueReports(results: string): void {
  const runs = readdirSync(results).filter((name) => name.includes('-seed'));
  expect(runs).toHaveLength(1);
  for (const run of runs) expectTrueReport(join(results, run));
}

test.each(listSeeds(40, 10))(
  'the report of a run agrees with its records (seed %i)',
  async (seed) => {
    const chance = new Chance(seed);
    const all = Object.values(FLAWS);
    const store = new VirtualStore({ offers: ['leads'], flaws: all[seed % all.length] as Flaws });
    const faults = [...new Set(['crash', chance.pick(FAULTS), chance.pick(FAULTS)])];
    const reads = `reads=${chance.pick(['leader', 'leader', 'local'])}`;
    const flags = ['--faults', faults.join(), '--set', reads, '--duration', '60s', '--rate', '20'];
    const { exitCode, stderr } = await store.command('run', '--seed', `${seed}`, ...flags);
    expect(exitCode, stderr).toBeLessThan(3);
    expectTrueReports(store.results);
  },
);

test.each(listSeeds(27, 7))('so does the report of a flaw in a feature (seed %i)', async (seed) => {
  const all = Object.values(FEATURES);
  const feature = all[(seed + 2) % all.length] ?? FEATURES.watch;
  const store = new VirtualStore({ ...combine(feature), flaws: feature.flaws });
  await store.command('run', '--seed', `${seed}`, ...listFlags(feature));
  expectTrueReports(store.results);
});

test.each(listSeeds(10, 10))(
  'so does a simulated run, whose answers have log indices (seed %i)',
  async (seed) => {
    const { path, remove } = temporaryFolder();
    onTestFinished(remove);
    const flags =
      '--reads stale --workload register --duration 20s --keys 3 --faults partition --no-shrink';
    await commandHere('run', '--seed', `${seed}`, '--results', path, ...flags.split(' '));
    expectTrueReports(path);
  },
);

test.each(listSeeds(8, 10))(
  'the pages of a red night and of the next one agree with their records (seed %i)',
  async (seed) => {
    const all = Object.values(FLAWS).slice(1);
    const store = new VirtualStore({
      flaws: all[(seed - 1) % all.length] as Flaws,
      operationMs: 600,
    });
    const first = await store.night('4m', '--seed', `${seed}`);
    expectTrueNight(first.folder);
    store.change({ build: 'second', flaws: {} });
    expectTrueNight((await store.night('4m', '--seed', `${seed}`)).folder);
  },
);
