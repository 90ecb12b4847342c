import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Chance } from '../../../checker/testing/histories/chance.ts';
import { randomCases } from '../../../checker/testing/random-cases.ts';
import type { NightPage } from '../../report/night/night-page-data.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import { frontPage } from '../serve/front-page.ts';
import { temporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';
import {
  expectTrueFrontPage,
  expectTrueNight,
  expectTrueReport,
  readCoverage,
} from '../testing/compare-pages.ts';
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

async function expectTruePages(store: VirtualStore, folder: string): Promise<void> {
  expectTrueNight(folder);
  const { bugs } = await store.ask<NightPage>('bugs');
  const { claims } = await store.ask<NightPage>('claims');
  expectTrueFrontPage(frontPage(store.results), folder, { bugs, claims });
}

test.each(listSeeds(8, 10))(
  'the pages of a red night, of the next one and of serve after repeat agree with the records (seed %i)',
  async (seed) => {
    const all = Object.values(FLAWS).slice(1);
    const store = new VirtualStore({
      flaws: all[(seed - 1) % all.length] as Flaws,
      operationMs: 600,
    });
    const first = await store.night('4m', '--seed', `${seed}`);
    await expectTruePages(store, first.folder);
    store.change({ build: 'second', flaws: {} });
    const { folder, page } = await store.night('4m', '--seed', `${seed}`);
    await expectTruePages(store, folder);
    for (const { name } of page.bugs) await store.command('repeat', name);
    await expectTruePages(store, folder);
  },
);

const CLAIM = { name: 'It works', evidence: { operations: 50, time: '20s', faults: {} } };

test('once repeat has verified the fix that a night waited for, serve gives one answer', async () => {
  const store = new VirtualStore({
    flaws: FLAWS['lost data'] as Flaws,
    keys: { claims: [{ ...CLAIM, faults: ['crash'] }] },
    operationMs: 600,
  });
  await store.night('6m');
  store.change({ build: 'second', flaws: {} });
  const { folder, page } = await store.night('100s', '--duration', '30s');
  expect(page.headline).toBe('Needs more runs to verify a fix');
  expect(await store.ask('repeat', 'lost-write')).toMatchObject({ result: 'fixed' });
  await expectTruePages(store, folder);
  expect(frontPage(store.results)).toContain('<h1>Passed</h1>');
  expect(frontPage(store.results)).not.toContain('not verified');
});

test('Coverage says why a claim with one kind of fault has not had the others, or a classic', async () => {
  const store = new VirtualStore({ keys: { claims: [{ ...CLAIM, faults: ['partition'] }] } });
  const { folder, index } = await store.night('80s', '--duration', '30s');
  await expectTruePages(store, folder);
  const html = readFileSync(index, 'utf8');
  const [faults, classics] = [readCoverage(html, 'fault'), readCoverage(html, 'classic')];
  expect([faults.tested, classics.tested]).toEqual([['partition'], []]);
  expect(Object.fromEntries([...faults.untested, ...classics.untested])).toMatchObject({
    pause: 'not requested by any claim',
    rivals: 'no night on this version has had the time yet',
    'slow-clock': expect.stringMatching(/^needs the fault skew/),
  });
});
