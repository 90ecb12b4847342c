import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';
import { temporaryFolder } from '../../cli/testing/command.ts';
import { commandHere } from '../../cli/testing/command-here.ts';
import { readNightFolders, type StoredNight } from '../../nightly/night-folder.ts';
import { planRun } from '../../run/plan/plan.ts';
import { simulate } from '../../run/simulate/simulate.ts';
import { bundledSystem } from '../../systems/index.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import { withRepeated } from '../scenario/scenario.ts';
import { listClassics } from './library.ts';

const play = (scenario: string, options = {}) =>
  simulate(planRun({ seed: 1, system: bundledSystem('sim'), scenario, ...options }));

describe.each(listClassics().map((file) => [file.name, file] as const))('%s', (name, file) => {
  test('states its situation and its sources, and the guide shows it', () => {
    expect(file.isClassic).toBe(true);
    expect(withRepeated(file.steps).some(({ isExpected }) => isExpected)).toBe(true);
    expect(Object.keys(file.sources ?? {})).not.toEqual([]);
    const guide = readFileSync(join(packageFolder(), 'docs/classics.md'), 'utf8');
    expect(guide).toContain(`/${name}.yaml) | ${file.about} |`);
  });

  test('arises three times on the bundled store, which survives it', async () => {
    const verdict = await play(name, { nodes: name.length % 2 === 0 ? 3 : 5 });
    expect(verdict.sentence).toMatch(/^valid/);
    expect(verdict.rounds.happened).toBe(3);
  });
});

test('a classic catches the mistake that it aims at', async () => {
  const settings = { reads: 'lease', mistake: 'long-lease' };
  const verdict = await play('deposed-read', { settings });
  expect(verdict.symptoms?.map(({ kind }) => kind)).toContain('stale read');
  expect(verdict.tried?.cells['deposed-read: classic']?.outcome).toBe('failed');
});

test.each([
  [['leads'], 3],
  [[], 0],
] as const)('with a client that offers %j, a classic brings %i scouts', async (offers, scouts) => {
  const store = new VirtualStore({ offers });
  const { folder } = await store.run({ scenario: 'broken-link', faults: ['partition'], rate: 20 });
  const { steps } = JSON.parse(readFileSync(join(folder, 'scenario.json'), 'utf8'));
  expect(steps[0].steps[0].clients.scouts).toBe(scouts);
});

test.each([
  [['partition', 'crash'], 'crash'],
  [['partition', 'power-cut'], 'power-cut'],
  [['partition'], 'power-cut'],
])('with the faults %j in splitbrain.yaml, a step uses %s', (faults, kind) => {
  const system = {
    ...bundledSystem('sim'),
    faultList: { kinds: faults, error: () => new Error('unused') },
  };
  const { config } = planRun({ seed: 1, system, scenario: 'only-witness' });
  expect(config.faults).toContain(kind);
  if (faults.length > 1) expect(config.faults).toHaveLength(2);
});

test.each([
  [{ everyMs: 5000 }, "Remove 'every'"],
  [{ steps: [{ action: { type: 'heal', what: 'cut' } }] }, "there is no fault 'cut'"],
] as const)('a classic with %j is refused', (change, message) => {
  const scenario = { name: 'mine', isClassic: true, steps: [], expect: [], ...change };
  expect(() => planRun({ seed: 1, system: bundledSystem('sim'), scenario })).toThrow(message);
});

test('`other-follower` stays the same node when `follower` is down', async () => {
  const steps = [
    { crash: 'follower', for: '2s' },
    { wait: '1s', pause: 'other-follower', for: '1s' },
  ];
  const store = new VirtualStore({ offers: ['leads'] });
  const { verdict } = await store.run({ steps });
  const nodes = verdict.faults.flatMap((fault) => fault.nodes);
  expect(new Set([...nodes, verdict.leaders[0]?.node]).size).toBe(3);
});

describe('a round that misses its situation', () => {
  const options = {
    scenario: 'deposed-read',
    durationMs: undefined,
    rate: 20,
    faults: ['partition'],
  };
  const listLimitsMs = (folder: string) =>
    JSON.parse(readFileSync(join(folder, 'scenario.json'), 'utf8'))
      .steps.flatMap(({ steps = [] }) => steps)
      .filter((step: { expect?: string }) => step.expect === 'another node leads')
      .map(({ limit }: { limit: string }) => Number.parseInt(limit, 10));

  test('makes the next one wait longer, but not in a replay', async () => {
    const keys = { electionTimeout: '1s' };
    const store = new VirtualStore({ offers: ['leads'], failoverMs: 10_000, keys });
    const { verdict, folder } = await store.run({ ...options, durationMs: 100_000 });
    expect(verdict.chains?.slice(0, 2).map(({ outcome }) => outcome)).toEqual([
      'no effect',
      'passed',
    ]);
    expect(listLimitsMs(folder).slice(0, 3)).toEqual([8000, 16_000, 16_000]);
    expect(verdict.shownRound).toMatchObject({
      round: 1,
      problem: expect.stringContaining("'partition' led to no new leader"),
    });
    expect(verdict.shownRound?.steps.map(({ wasMet }) => wasMet).at(-1)).toBe(false);
    expect(verdict.shownRound?.steps[1]?.text).toMatch(
      /^waited 200 ms, then isolated n\d \(leader\)$/,
    );
    const steps = JSON.parse(readFileSync(join(folder, 'scenario.json'), 'utf8')).steps;
    store.change({ failoverMs: 1e6 });
    const replay = await store.run({ steps, durationMs: 100_000, rate: 20 });
    expect(listLimitsMs(replay.folder)).toEqual(listLimitsMs(folder));
  });

  test('is the last one if it is the third in a row', async () => {
    const store = new VirtualStore({ offers: ['leads'], failoverMs: 1e6 });
    const { verdict } = await store.run({ ...options, durationMs: 300_000 });
    expect(verdict.rounds).toMatchObject({ total: 3, happened: 0 });
    expect(verdict.verdict).toBe('inconclusive');
  });
});

test.each([
  ['spoils no run if it ends a varied round', 'deposed-read', /^valid/],
  ['spoils the run if the file asks for it', 'dead-writes', /^inconclusive: .*'crash' had no/],
])('a crash without effect %s', async (_, scenario, sentence) => {
  const ignore = async () => {};
  const store = new VirtualStore({
    offers: ['leads'],
    operationMs: 200,
    onCluster: (cluster) => Object.assign(cluster, { crash: ignore, restart: ignore }),
  });
  const faults = ['partition', 'crash'];
  const { verdict } = await store.run({
    seed: 4,
    scenario,
    durationMs: undefined,
    rate: 20,
    faults,
  });
  expect(verdict.faults).toContainEqual(
    expect.objectContaining({ kind: 'crash', hadEffect: false }),
  );
  expect(verdict.sentence).toMatch(sentence);
});

describe('a client without leads', () => {
  test("lets each node take the leader's part", async () => {
    const options = { scenario: 'deposed-read', durationMs: undefined, faults: ['partition'] };
    const { verdict } = await new VirtualStore({ operationMs: 50 }).run(options);
    expect(verdict.sentence).toMatch(/^valid/);
    expect(verdict.faults.map(({ nodes }) => nodes)).toEqual([[1], [2], [3]]);
  });

  test('plays blind, also in a replay, and no output says that a round played out', async () => {
    const store = new VirtualStore({ operationMs: 200 });
    const options = { scenario: 'deposed-read', durationMs: undefined, faults: ['partition'] };
    const { verdict, folder } = await store.run(options);
    expect(verdict.rounds).toEqual({ total: 3, happened: 0, blind: 3 });
    expect(verdict.tried?.cells['deposed-read: classic']).toMatchObject({ outcome: 'blind' });
    const replay = await store.command('run', '--scenario', join(folder, 'scenario.json'));
    expect(replay.exitCode).toBe(0);
    expect(replay.stdout).toContain('played blind in 3 of 3 rounds');
    expect(replay.stdout).toContain("nothing shows which node leads without 'leads'");
    expect(replay.stdout).not.toContain('played out');
  });

  test('cannot play a classic that hits the next leader', async () => {
    const system = await new VirtualStore({}).load();
    expect(() => planRun({ seed: 1, system, scenario: 'leaders-in-turn' })).toThrow(
      "needs 'leads' in the client",
    );
  });
});

describe('a store that shows no snapshots', () => {
  const options = { scenario: 'dead-writes-snapshot', durationMs: undefined, rate: 400 };
  const faults = ['partition', 'crash'];

  test.each(['leads', 'status'] as const)('plays blind with %s', async (offer) => {
    const { verdict } = await new VirtualStore({ offers: [offer] }).run({ ...options, faults });
    expect(verdict.sentence).toMatch(/^valid/);
    expect(verdict.rounds).toEqual({ total: 3, happened: 0, blind: 3 });
    expect(verdict.assumptions?.join()).toContain("'snapshotAfter' is not set");
  });

  test('reaches the situation by missing the writes that it states', async () => {
    const store = new VirtualStore({ offers: ['leads'], keys: { snapshotAfter: 70 } });
    const { verdict, folder } = await store.run({ ...options, faults });
    expect(verdict.rounds).toEqual({ total: 3, happened: 3 });
    const played = readFileSync(join(folder, 'scenario.json'), 'utf8');
    expect(new Set(played.match(/\d+ writes succeed/g))).toEqual(new Set(['70 writes succeed']));
  });
});

test('a violation under drift names the rate, and the key that limits it', async () => {
  const store = new VirtualStore({
    offers: ['leads'],
    operationMs: 100,
    flaws: {
      answer: ({ f, set }, proceed) =>
        f === 'read' && set.replicas.some((one) => one.readClocks().wallOffsetMs < -20)
          ? -1
          : proceed(),
    },
  });
  const faults = ['partition', 'skew'];
  const { verdict } = await store.run({ scenario: 'slow-clock', durationMs: undefined, faults });
  expect(verdict.verdict).toBe('violation');
  expect(verdict.assumptions?.join()).toMatch(/drift by 8%.* at 0\.92x speed.*set 'maxClockDrift'/);
});

describe('a night', () => {
  const claims = [{ name: 'Linearizable', faults: ['partition'], evidence: { time: '1m' } }];
  const makeStore = () => new VirtualStore({ operationMs: 300, keys: { claims } });

  test('without a budget plays each classic on top of its ten minutes', async () => {
    const store = makeStore();
    const { exitCode, stdout } = await store.command('nightly', '--seed', '1');
    expect(exitCode).toBe(0);
    expect(stdout.match(/this night will take about \d\d minutes/g)).toHaveLength(1);
    const table = (await store.command('claims', '--format', 'markdown')).stdout;
    expect(table).toMatch(/\| rivals \| 3 \| passed \| \[Raft §5.2\]\(https:/);
    expect(table).toContain('| deposed-read | 0 | played blind: nothing shows which node leads');
    expect(table).toMatch(/survived 2 of \d+ classics; played blind: /);
    expect(table).toContain("| leaders-in-turn | 0 | not tested: needs 'leads' in the client |");
    expect(table).toContain('| slow-clock | 0 | not tested: needs the fault skew');
    expect(table).not.toContain('| not tested yet');
  });

  test('without a budget keeps its ten minutes for other runs while it shrinks a bug', async () => {
    const store = new VirtualStore({
      operationMs: 300,
      keys: { claims: [{ name: 'Linearizable', faults: ['crash'] }] },
      flaws: {
        answer: ({ f, set }, proceed) => (f === 'read' && set.hasRestarted ? null : proceed()),
      },
    });
    await store.command('nightly', '--seed', '1');
    const { night, failures } = readNightFolders(store.results)[0] as StoredNight;
    expect(night.studies.at(-1)?.simplest).toMatchObject({ isMinimal: true });
    // The first run ends early, at the new bug.
    const [, ...later] = failures.filter(({ played }) => Object(played).name === 'drawn');
    expect(later.reduce((sum, { durationMs }) => sum + durationMs, 0)).toBeGreaterThan(7 * 60_000);
  });

  test('without a budget keeps them if the run of a new bug waits minutes for its nodes', async () => {
    let clusters = 0;
    const store = new VirtualStore({
      operationMs: 300,
      keys: { claims: [{ name: 'Linearizable', faults: ['crash'] }] },
      // The first cluster is that of the self-check. On a busy machine, nodes get longer to agree.
      onCluster: ({ set }) => Object.assign(set.machine, { loadPerCore: ++clusters === 2 ? 5 : 0 }),
      flaws: {
        answer: ({ f, set, replica }, proceed) =>
          f === 'read' && clusters === 2 && set.hasRestarted && replica === set.replicas[0]
            ? null
            : proceed(),
      },
    });
    await store.command('nightly', '--seed', '1');
    const { night, failures } = readNightFolders(store.results)[0] as StoredNight;
    expect(failures).toHaveLength(1);
    const { single = 0, random = 0 } = night.tallies.at(-1)?.tried?.spentMs ?? {};
    expect(single + random).toBeGreaterThan(7 * 60_000);
  });
});

test('the report opens the round that failed, and marks the step in which it did', async () => {
  const { path, remove } = temporaryFolder();
  onTestFinished(remove);
  const flags = '--scenario deposed-read --seed 1 --reads lease --mistake long-lease --no-shrink';
  await commandHere('run', '--results', path, ...flags.split(' '));
  const folder = join(path, readdirSync(path).find((name) => name.includes('seed')) ?? '');
  const { check, shownRound } = JSON.parse(readFileSync(join(folder, 'verdict.json'), 'utf8'));
  const firstNs = Math.min(...check.counterexamples.map(({ atNs }: { atNs: number }) => atNs));
  expect(shownRound.steps[0].startNs).toBeLessThan(firstNs);
  expect(shownRound.steps.at(-1).endNs).toBeGreaterThan(firstNs);
  const html = readFileSync(join(folder, 'report.html'), 'utf8');
  expect(html.match(/<details class="round"/g)).toHaveLength(3);
  expect(html.match(/<details class="round" open><summary>[^,]*/g)).toEqual([
    expect.stringContaining(`Round ${shownRound.round}`),
  ]);
  expect(html).toMatch(/<code>deposed-read<\/code>: <span class="failure">✗ failed/);
  expect(html).toMatch(/<tr class="failed">.*?The failure came in this step/);
});

test("a night's table counts the classics, leads with a failed one, and has commands that work", async () => {
  const evidence = { operations: 10, time: '10s', faults: {} };
  const store = new VirtualStore({
    operationMs: 300,
    offers: ['leads'],
    keys: { claims: [{ name: 'a', set: { reads: 'local' }, faults: ['partition'], evidence }] },
  });
  const { page, index } = await store.night('10m');
  const { classics = [] } = page.claims[0] ?? {};
  expect(classics[0]).toMatchObject({ outcome: 'failed', href: expect.stringMatching(/html$/) });
  expect(readFileSync(index, 'utf8')).toMatch(/>\d+ classics: \d+ failed, .*\d+ not tested</);
  for (const { name, href, command, why } of classics)
    expect(href ?? command ?? why, name).toBeTruthy();
  const { name, command = '' } = classics.find((row) => row.command) ?? {};
  const flags = command.replace(/^.* run | --system \S+/g, '').split(' ');
  expect(flags.join(' ')).toContain('--set reads=local');
  const { exitCode, stdout } = await store.command('run', ...flags);
  expect([0, 1]).toContain(exitCode);
  expect(stdout).toContain(name);
});
