import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { repetitions } from '../../../checker/testing/random-cases.ts';
import { Random } from '../../base/random.ts';
import { makeTried } from '../../contract/tried.ts';
import { listCells } from '../../report/night/grid.ts';
import type { ClaimRow, NightPage } from '../../report/night/night-page-data.ts';
import { listUnchecked } from '../../report/night/scope.ts';
import { planRun } from '../../run/plan/plan.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { VirtualStore, type VirtualStoreOptions } from '../../testing/virtual/virtual-store.ts';
import { countRun } from '../bugs/exposure.ts';
import { makeClaimReproducer } from '../bugs/reproducers.ts';
import type { NightOutcome } from '../pages/live-page.ts';
import { CELL_FLAWS, watchCellFlaws } from '../testing/cell-flaws.ts';
import { summarizeRun } from './run-in-folder.ts';

const faults =
  'partition slow hold crash restart power-cut ambush pause slow-disk stalled-disk disk-error skew'.split(
    ' ',
  );
const makeStore = ({ keys, ...options }: VirtualStoreOptions = {}) =>
  new VirtualStore({
    offers: ['leads'],
    operationMs: 300,
    ...options,
    keys: { faults, snapshotAfter: 60, ...keys },
  });
const readCells = (page: NightPage) => page.claims[0]?.tried?.cells ?? {};
const listTried = (page: NightPage) =>
  Object.entries(readCells(page)).flatMap(([name, { tries }]) => (tries > 0 ? name : []));
const isBasic = (name: string) => /leader|(crash|power-cut): all/.test(name);
const flawedAt = (flaw: string): VirtualStoreOptions => ({
  onCluster: (cluster) => watchCellFlaws(cluster, (name) => name === flaw && cluster.set.forget()),
});

test('a store that changes daily gets its basics every night, and all single faults within three', {
  tags: 'nightly',
}, async () => {
  const seen = new Set<string>();
  const tried = new Set<string>();
  const store = makeStore({
    onCluster: (cluster) => watchCellFlaws(cluster, (name) => seen.add(name)),
  });
  for (const night of [1, 2, 3]) {
    store.change({ build: `build ${night}` });
    // Classics take a third, which leaves the ten minutes of a default night.
    const { page } = await store.night('15m');
    const { single = 0, moment = 0, random = 0 } = page.claims[0]?.tried?.spentMs ?? {};
    expect(page.sentence).toMatch(/^valid/);
    expect(Math.abs(900_000 - page.spentMs)).toBeLessThan(40_000);
    expect([single <= 200_000, random >= (single + moment + random) / 3]).toEqual([true, true]);
    expect(readCells(page)['power-cut: all nodes']).toMatchObject({
      outcome: 'passed',
      pauseMs: expect.toSatisfy((ms) => ms > 1000),
    });
    expect([...seen]).toEqual(
      expect.arrayContaining(CELL_FLAWS.filter((flaw) => night === 3 || isBasic(flaw))),
    );
    for (const name of listTried(page)) tried.add(name);
  }
  expect([...tried]).toEqual(expect.arrayContaining([...CELL_FLAWS]));
});

test.each(repetitions(new Random(1).shuffle(CELL_FLAWS)))(
  'a flaw at %s is found in time',
  async (flaw) => {
    const store = makeStore(flawedAt(flaw));
    let verdict = '';
    for (let night = 0; night < (isBasic(flaw) ? 1 : 3) && verdict !== 'violation'; night++)
      ({ verdict } = (await store.night('10m')).page);
    expect(verdict).toBe('violation');
  },
);

test('a failed cell links to its report, earlier chains count, and the command and the next night play the same chains', async () => {
  const store = makeStore(flawedAt('hold: leader'));
  const { page, folder, index } = await store.night('3m');
  const { outcome, run = '' } = readCells(page)['hold: leader'] ?? {};
  expect([outcome, readCells(page)['power-cut: all nodes']?.outcome]).toEqual(['failed', 'passed']);
  expect(run).toMatch(/report.html$/);
  expect(existsSync(join(folder, run))).toBe(true);
  expect(readFileSync(index, 'utf8')).toMatch(
    new RegExp(`id="new".*id="claims".*What the store survives.*href="${run}">✗.failed`, 's'),
  );
  expect((await store.command('claims', '--format', 'markdown')).stdout).toMatch(
    /^\| hold \| failed, \d+\.\d s \| /m,
  );

  const { command } = JSON.parse(readFileSync(join(folder, run, '../run.json'), 'utf8'));
  const scenario = join(folder, /scenario-seed-\d+.json/.exec(command)?.[0] ?? '');
  expect(page.bugs[0]?.examples.map((example) => example.command)).toContain(command);
  expect(readFileSync(scenario, 'utf8')).toBe(
    readFileSync(join(folder, run, '../scenario.json'), 'utf8'),
  );
  expect((await store.command('run', '--scenario', scenario)).exitCode).toBe(1);
  store.change({ build: 'no fix' });
  expect((await store.night('3m')).page.bugs).toMatchObject([{ state: 'open' }]);
});

test('shards try different cells, and their night has all of them', async () => {
  const store = makeStore({
    keys: { faults: faults.filter((kind) => kind !== 'ambush' && kind !== 'stalled-disk') },
  });
  const first = listTried((await store.night('7m', '--shard', '1/2')).page);
  const second = listTried((await store.night('7m', '--shard', '2/2')).page);
  const { folder, page } = await store.ask<NightOutcome>('nightly merge', store.results);
  const run = readFileSync(join(folder, page.claims[0]?.href ?? '', '../run.json'), 'utf8');
  expect(run).toContain(`--scenario ${folder}/scenario-seed-`);
  expect(first.filter((cell) => !second.includes(cell)).length).toBeGreaterThan(1);
  expect(new Set(listTried(await store.ask('claims')))).toEqual(new Set([...first, ...second]));
});

test('the default evidence includes the basics, and explicit evidence does not', async () => {
  const play = async (claim: object) => {
    const keys = {
      electionTimeout: '5s',
      faults: faults.filter((kind) => !/partition|crash|pause/.test(kind)),
      claims: [{ name: 'a', ...claim }],
    };
    return (await makeStore({ keys, operationMs: 100 }).night('3m')).page.claims[0];
  };
  expect((await play({}))?.missing).toMatch(/^basic faults tried: \d+ of 10 required/);
  expect((await play({ evidence: { operations: 2000 } }))?.state).toBe('upheld');
});

test('a store without syncs gets warnings, and its faults without an effect block no claim', async () => {
  const store = makeStore({
    flaws: {
      onStart: ({ replica }) =>
        replica.print('ERROR no peer', `CRITICAL state ${replica.starts} may have <b>diverged`),
    },
    onCluster: ({ set }) =>
      set.replicas.map(({ disk }) => Object.assign(disk, { call: async () => true })),
  });
  const { stdout, exitCode } = await store.command('nightly', '--seed', '1', '--budget', '6m');
  expect(exitCode, stdout).toBe(0);
  expect(stdout).toMatch(/acknowledged [\d,]+ writes, but never synced/);
  expect(stdout).toMatch(
    /warning: the nodes logged 'CRITICAL state \d+ may have <b>diverged', and/,
  );
  const html = readFileSync(/^ {2}page {2}(.*)/m.exec(stdout)?.[1] ?? '', 'utf8');
  expect(html).toMatch(/CRITICAL state \d+ may have &lt;b>diverged.*ERROR no peer.*logFindings/);
  expect(html).toMatch(/disk-error[^:]*: no effect as a single fault \(no disk call was counted/);
});

test.each([[['n1', 'n2', 'n3']], [['n1']]])(
  'a correct store with %j in memory never loses a majority',
  async (nodes) => {
    const flaws: Flaws = {
      onStop: ({ set, replica }) =>
        2 * set.replicas.filter((other) => other === replica || other.state !== 'serving').length >
          nodes.length && set.forget(),
    };
    const { page } = await makeStore({
      flaws,
      operationMs: 100 * nodes.length,
      keys: { nodes, roles: { memory: { nodes, disk: false } } },
    }).night('10m');
    expect(page.sentence).toMatch(/^valid/);
    expect(readCells(page)['crash: leader']?.outcome).toBe(nodes.length > 1 ? 'passed' : undefined);
  },
);

test('a store that names no leader has a column for each role and each other node', async () => {
  const roles = { first: { nodes: ['n1'] }, others: { nodes: ['n2', 'n3'] } };
  const { page } = await makeStore({ offers: [], keys: { roles } }).night('6m');
  expect(page.sentence).toMatch(/^valid/);
  expect([
    ...new Set(listCells(page.claims[0] as ClaimRow, 'single').map(({ column }) => column)),
  ]).toEqual(['first', 'n2', 'n3', 'others', 'all nodes']);
  expect(listUnchecked(page)).toContainEqual(expect.stringMatching(/^\d+ of \d+ single faults/));
});

test.each([
  ['kill before', false],
  ['crash just after', true],
])('a flaw at a rare call of a start is found by a %s', async (column, isAfterCall) => {
  const flaws: Flaws = {
    onStart: ({ replica }) => replica.persist('remove:lock', 'rename:epoch'),
    onStop: ({ set, replica: { disk } }) =>
      disk.held === 'rename:epoch' && disk.isAfterCall === isAfterCall && set.forget(),
  };
  const store = makeStore({ flaws, keys: { faults: ['crash', 'ambush'] } });
  expect((await store.night('6m')).page.verdict, column).toBe('violation');
});

test('an empty trap is tried again, and a call that never returns is forgotten', async () => {
  let starts = 0;
  const flaws: Flaws = {
    onStart: ({ replica }) => replica.persist(`rename:random-${++starts}`, 'sync:epoch'),
  };
  const system = await makeStore({ flaws, keys: { faults: ['crash', 'ambush'] } }).load();
  const chains = { faults: {}, cells: [], lane: { index: 0, count: 1 } };
  const { verdict } = await makeStore().run({
    system,
    chains,
    faults: ['crash', 'ambush'],
    durationMs: 600_000,
  });
  const select = (row: RegExp) =>
    verdict.chains?.filter(({ cell }) => row.test(cell?.row ?? '')).map(({ outcome }) => outcome);
  expect(select(/^start, rename:random/)).toEqual(['no effect', 'no effect', 'no effect']);
  expect(select(/^start, sync:epoch/)?.slice(0, 2)).toEqual(['passed', 'passed']);
});

test('a run whose trap for a bug stays empty is no pass for that bug', async () => {
  const call = { occasion: 'start', point: 'rename:epoch', writes: 0, misses: 0, turn: 1 };
  const chains = {
    faults: {},
    cells: ['start, rename:epoch: kill before'],
    ever: makeTried([], [call]),
  };
  const countPasses = async (point: string) => {
    const store = makeStore({ flaws: { onStart: ({ replica }) => replica.persist(point) } });
    const options = {
      seed: 1,
      chains,
      faults: ['crash', 'ambush'] as const,
      durationMs: 60_000,
      system: await store.load(),
    };
    const result = summarizeRun((await store.run(options)).verdict, planRun(options), null);
    const reproducer = makeClaimReproducer({
      claim: 'a',
      conditions: '{}',
      cluster: 'docker',
      durationMs: 60_000,
    });
    return [result.verdict, countRun(reproducer, result, []).passed];
  };
  expect(await countPasses('rename:epoch')).toEqual(['valid', 1]);
  expect(await countPasses('rename:other')).toEqual(['valid', 0]);
});
