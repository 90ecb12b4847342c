import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { listTour, OPENERS } from '../../nemesis/classics/library.ts';
import { refuse } from '../../testing/virtual/server.ts';
import { VirtualStore, type VirtualStoreOptions } from '../../testing/virtual/virtual-store.ts';
import { readRealLengthMs } from '../bugs/reproducers.ts';
import { type EndedRun, Journal } from '../journal.ts';
import { readNightFolders, type StoredNight } from '../night-folder.ts';

const FAULTS = ['partition', 'crash', 'pause', 'hold'];
const NO_EVIDENCE = { operations: 1, time: '10s', faults: {} };

function makeStore({ keys, ...options }: VirtualStoreOptions = {}): VirtualStore {
  const usual = { faults: FAULTS, snapshotAfter: 50 };
  return new VirtualStore({
    operationMs: 300,
    offers: ['leads'],
    keys: { ...usual, ...keys },
    ...options,
  });
}

/** A claim that can play only the classics with partitions, which keeps a test short. */
const partitions = (more: object = {}) => ({
  claims: [{ name: 'a', faults: ['partition'], evidence: NO_EVIDENCE, ...more }],
});

/** Collects the runs of all nights from now on. */
function watchRuns(): EndedRun[] {
  const runs: EndedRun[] = [];
  const { end } = Journal.prototype;
  const spy = vi.spyOn(Journal.prototype, 'end').mockImplementation(function (
    this: Journal,
    ...args
  ) {
    runs.push(args[0]);
    end.apply(this, args);
  });
  onTestFinished(() => spy.mockRestore());
  return runs;
}

const listRounds = (runs: readonly EndedRun[]) =>
  runs.flatMap(({ job, result }) =>
    job.tour ? (result.chains ?? []).flatMap(({ classic }) => classic ?? []) : [],
  );
const sumMs = (runs: readonly EndedRun[]) => runs.reduce((sum, run) => sum + run.result.timeMs, 0);

/** A leader that has lost its majority still answers reads. */
const OLD_LEADER: VirtualStoreOptions['flaws'] = {
  answer: ({ f, key = '', replica, set }, proceed) =>
    f === 'read' && set.leader !== replica && !set.findLeader(replica) && replica.data.has(key)
      ? (replica.data.get(key) ?? null)
      : proceed(),
};

describe('the first lap', () => {
  test('follows the self-check, with each classic and each basic on one cluster', async () => {
    const runs = watchRuns();
    const { page } = await makeStore({ operationMs: 150 }).night('6m');
    const [check, lap] = runs as [EndedRun, EndedRun];
    const possible = page.claims[0]?.classics?.filter(({ why }) => !why?.startsWith('needs')) ?? [];
    const order = listTour().flatMap(({ name }) =>
      possible.some((row) => row.name === name) ? name : [],
    );
    expect(check.job.why).toBe('expected violation');
    expect(listRounds([lap])).toEqual(order);
    expect(order.length).toBeGreaterThan(15);
    const openers = order.filter((name) => OPENERS.includes(name)).length;
    const afterOpeners = lap.result.chains?.slice(openers, openers + FAULTS.length);
    expect(afterOpeners?.map(({ classic }) => classic)).toEqual(FAULTS.map(() => undefined));
    expect(lap.result.tried?.cells['crash: all nodes']?.outcome).toBe('passed');
    expect(page.sentence).toBe(
      `valid: 1 claim passed; survived ${order.length} of ${order.length} classics`,
    );
  });

  test('gets a second cluster for the other way of skewing clocks', async () => {
    const runs = watchRuns();
    await makeStore({ keys: partitions({ faults: ['partition', 'skew'] }) }).night('8m');
    const [, first, second] = runs.map((run) => listRounds([run]));
    expect(first).toContain('slow-clock');
    expect(second).toEqual(['clock-set-back']);
  });

  test('goes on after a bug, which is then shrunk from its classic', async () => {
    const runs = watchRuns();
    const store = makeStore({ keys: partitions(), flaws: OLD_LEADER });
    const { page } = await store.night('20m');
    const firstForBug = runs.findIndex(({ job }) => job.reproducer !== undefined);
    const rounds = listRounds(runs.slice(0, firstForBug));
    const possible = page.claims[0]?.classics?.filter(({ why }) => !why?.startsWith('needs')) ?? [];
    expect(rounds.toSorted()).toEqual(possible.map(({ name }) => name).toSorted());
    expect(runs[1]?.result.chains?.at(-1)).toMatchObject({
      classic: 'deposed-read',
      outcome: 'failed',
    });
    expect(runs[1]?.result.timeMs).toBeLessThan(60_000);
    const { night } = readNightFolders(store.results)[0] as StoredNight;
    expect(night.studies.at(-1)?.simplest).toMatchObject({ faults: [expect.anything()] });
    expect(page.bugs).toHaveLength(1);
  });

  test('yields to shrinking if the store fails without any fault', async () => {
    const runs = watchRuns();
    const flaws: VirtualStoreOptions['flaws'] = {
      answer: ({ f }, proceed) => (f === 'read' ? -1 : proceed()),
    };
    const store = makeStore({ keys: partitions(), flaws });
    await store.night('10m');
    const firstForBug = runs.findIndex(({ job }) => job.reproducer !== undefined);
    expect(runs.slice(0, firstForBug).filter(({ job }) => job.tour)).toHaveLength(2);
  });

  test('reaches its last classic, although each crash before it fails', async () => {
    const runs = watchRuns();
    const flaws: VirtualStoreOptions['flaws'] = { onStop: ({ set }) => set.forget() };
    const keys = partitions({ faults: ['crash'] });
    await makeStore({ keys, flaws, offers: [] }).night('6m');
    expect(listRounds(runs)).toEqual(['pass-it-on', 'contention']);
    expect(runs.filter(({ job }) => job.tour)).toHaveLength(4);
  });

  test('is divided among shards', async () => {
    const runs = watchRuns();
    const laps = [];
    for (const shard of ['1/2', '2/2']) {
      await makeStore({ keys: partitions() }).night('5m', '--shard', shard);
      laps.push(new Set(listRounds(runs.splice(0))));
    }
    const [first = new Set(), second = new Set()] = laps;
    expect([...first].filter((name) => second.has(name))).toEqual([]);
    expect(Math.abs(first.size - second.size)).toBeLessThanOrEqual(1);
    expect(first.size).toBeGreaterThan(3);
  });
});

describe('a budget that cuts a lap off', () => {
  test('still passes, and the next night goes on from there on a new version', async () => {
    const runs = watchRuns();
    const store = makeStore();
    const first = await store.night('200s');
    const played = listRounds(runs.splice(0));
    store.change({ build: 'second' });
    const second = await store.night('200s');
    const next = listRounds(runs);
    for (const { page } of [first, second])
      expect(page.sentence).toMatch(/^valid: 1 claim passed; survived \d+ of \d+ classics$/);
    const left = first.page.claims[0]?.classics?.filter(
      ({ outcome, why }) => outcome === 'not tried' && !why,
    );
    expect(left?.length).toBeGreaterThan(2);
    expect(left?.map(({ name }) => name)).toEqual(expect.arrayContaining(next.slice(0, 2)));
    expect(played).not.toContain(next[0]);
  });

  test('leaves half of the next night to other faults, unless the store has changed', async () => {
    const runs = watchRuns();
    const store = makeStore();
    await store.night('8m');
    const playNight = async () => {
      runs.length = 0;
      await store.night('4m');
      expect(runs[1]?.job.tour).toBeDefined();
      return sumMs(runs.filter(({ job }) => job.tour));
    };
    expect(await playNight()).toBeLessThan(2 * 60_000);
    store.change({ build: 'second' });
    expect(await playNight()).toBeGreaterThan(2 * 60_000);
  });

  test('leaves time for shrinking a bug that fails most classics', async () => {
    const { page } = await makeStore({ flaws: OLD_LEADER }).night('8m');
    expect(
      page.claims[0]?.classics?.some(({ outcome, why }) => outcome === 'not tried' && !why),
    ).toBe(true);
    expect(page.bugs).toMatchObject([{ simplest: { faults: [expect.any(String)] } }]);
  });

  test('says so if a claim has played no classic', async () => {
    const keys = { claims: [{ name: 'a', scenario: 'leader-crash', evidence: NO_EVIDENCE }] };
    const store = makeStore({ keys });
    expect((await store.night('3m')).page.sentence).toBe(
      'valid: 1 claim passed; survived 0 classics',
    );
    expect((await store.command('claims')).stdout).toContain('survived 0 classics');
  });
});

describe('later laps', () => {
  test('are two without a budget, and alternate with ten minutes of other faults', async () => {
    const runs = watchRuns();
    const { exitCode, stdout } = await makeStore({ keys: partitions() }).command(
      'nightly',
      '--seed',
      '1',
    );
    expect(exitCode).toBe(0);
    expect(stdout.match(/this night will take about \d\d minutes/g)).toHaveLength(1);
    const rounds = listRounds(runs);
    for (const name of rounds) expect(rounds.filter((other) => other === name)).toHaveLength(3);
    expect(runs.map(({ job }) => (job.tour ? 't' : 'o')).join('')).toMatch(/^oto+to+to*$/);
    expect(sumMs(runs.filter(({ job }) => !job.tour))).toBeGreaterThan(8 * 60_000);
  });

  test('leave half of a long night to the other faults', { tags: 'nightly' }, async () => {
    const runs = watchRuns();
    await makeStore({ keys: partitions(), operationMs: 600 }).night('40m');
    const tourMs = sumMs(runs.filter(({ job }) => job.tour));
    expect(tourMs / sumMs(runs)).toBeLessThanOrEqual(0.5);
    expect(listRounds(runs).filter((name) => name === 'deposed-read').length).toBeGreaterThan(3);
  });

  test('give twice the time to a round that has missed its situation, and vary the others', {
    tags: 'nightly',
  }, async () => {
    const runs = watchRuns();
    const keys = { ...partitions(), electionTimeout: '1s', quorum: 'other' };
    await makeStore({ keys, failoverMs: 10_000 }).command('nightly', '--seed', '1');
    const readSteps = (name: string) =>
      runs.flatMap(({ result }) =>
        (Object(result.played).steps ?? []).filter((step: { name?: string }) => step.name === name),
      );
    const limits = readSteps('deposed-read').map(
      ({ steps }) => steps.find(({ expect }: { expect?: string }) => expect)?.limit,
    );
    expect(limits).toEqual(['8000ms', '16000ms', '16000ms']);
    const waits = readSteps('broken-link').map(({ steps }) => steps[1].wait);
    expect(waits[0]).toBe('200ms');
    expect(new Set(waits).size).toBeGreaterThan(1);
  });
});

test('an outage is waited out only once', async () => {
  const runs = watchRuns();
  const store = makeStore({
    keys: partitions({ faults: ['partition', 'crash'] }),
    flaws: { answer: ({ set }, proceed) => (set.hasRestarted ? refuse('stuck') : proceed()) },
  });
  const { page } = await store.night('15m');
  expect(page.bugs.map(({ name }) => name)).toEqual([expect.stringMatching(/^outage/)]);
  const tours = runs.filter(({ job }) => job.tour);
  const later = tours.slice(1).filter(({ result }) => result.faults.crash);
  expect(tours[0]?.result.verdict).toBe('violation');
  expect(later.length).toBeGreaterThan(1);
  for (const { result } of later)
    expect([result.verdict, result.chains?.at(-1)?.outcome]).toEqual(['inconclusive', 'failed']);
  const possible = page.claims[0]?.classics?.filter(({ why }) => !why?.startsWith('needs')) ?? [];
  expect(new Set(listRounds(runs))).toEqual(new Set(possible.map(({ name }) => name)));
});

describe('a lone run', () => {
  const BY_SEED = { faults: FAULTS, durationMs: 90_000, seed: 1 };

  test('begins with the same tour, and leaves time for random chains', async () => {
    const { verdict } = await makeStore().run(BY_SEED);
    const chains = verdict.chains ?? [];
    expect(chains.slice(0, 3).map(({ classic }) => classic)).toEqual([
      'deposed-read',
      'mute-leader',
      'pass-it-on',
    ]);
    expect(chains.map(({ source }) => source)).toContain('random');
    expect(verdict.otherRounds?.[0]).toMatchObject({ classic: 'mute-leader' });
    expect(verdict.sentence).toMatch(/^valid/);
  });

  test('writes no key again after the round that has written it', async () => {
    const { verdict, folder } = await makeStore().run(BY_SEED);
    const history = readFileSync(join(folder, 'history.jsonl'), 'utf8').trim().split('\n');
    const writes = history
      .map((line) => JSON.parse(line))
      .filter(({ type, f }) => type === 'invoke' && f === 'write');
    const endNs = verdict.shownRound?.steps.at(-1)?.endNs ?? 0;
    const before = new Set(writes.flatMap(({ time, key }) => (time < endNs ? key : [])));
    expect(before.size).toBeGreaterThan(0);
    expect(writes.filter(({ time, key }) => time > endNs + 1e9 && before.has(key))).toEqual([]);
  });
});

test('filling a log takes few keys, small values and no watch at the nodes that do it', async () => {
  let longest = 0;
  const store = new VirtualStore({
    offers: ['leads', 'cas', 'watch'],
    keys: { maxValueSize: '10kB' },
    flaws: {
      answer: ({ f, value }, proceed) => {
        if (f === 'write' && /^1\d{9}-/.test(String(value)))
          longest = Math.max(longest, String(value).length);
        return proceed();
      },
    },
    operationMs: 50,
  });
  const steps = [
    { clients: { writers: 100, avoid: 'n3', rate: 1000, fill: true } },
    { expect: '2000 writes succeed' },
  ];
  const { verdict, folder } = await store.run({ steps, concurrency: 24, keys: 5, rate: 20 });
  expect(verdict.sentence).toMatch(/^valid: \d+ operations on \d\d keys/);
  expect(longest).toBe(11);
  const lines = readFileSync(join(folder, 'watches.jsonl'), 'utf8').trim().split('\n');
  const items = lines.map((line) => JSON.parse(line));
  const nodes = new Map(items.flatMap(({ watch, node }) => (node ? [[watch, node]] : [])));
  const countEvents = (node: number) =>
    items.reduce(
      (sum, { watch, events = [] }) => sum + (nodes.get(watch) === node ? events.length : 0),
      0,
    );
  expect(countEvents(3)).toBeGreaterThan(2000);
  expect(countEvents(1)).toBeLessThan(1000);
});

test('a fill that is far too slow is given up after a third of its limit', async () => {
  const steps = [
    { clients: { writers: 100, rate: 1000, fill: true } },
    { expect: '6000 writes succeed', limit: '60s' },
  ];
  const { verdict } = await new VirtualStore({ operationMs: 300 }).run({
    steps,
    concurrency: 6,
    durationMs: 90_000,
  });
  const { startNs = 0, endNs = 0, wasMet } = verdict.shownRound?.steps.at(-1) ?? {};
  expect(wasMet).toBe(false);
  expect((endNs - startNs) / 1e9).toBeCloseTo(20, 0);
});

test('a short run of the tour takes no length from the other runs that speak against a bug', async () => {
  const store = makeStore({ keys: partitions({ faults: ['partition', 'skew'] }) });
  await store.night('6m', '--duration', '60s');
  const { counts } = (readNightFolders(store.results)[0] as StoredNight).night;
  const lengthsMs = counts.map(({ durationMs = 0 }) => durationMs);
  expect(lengthsMs).toContain(60_000);
  expect(Math.min(...lengthsMs)).toBeLessThan(40_000);
  expect(Math.max(...lengthsMs)).toBeGreaterThan(100_000);
});

test('the replay of a failed tour begins with the round that has failed, and is short', async () => {
  const runs = watchRuns();
  const flaws: VirtualStoreOptions['flaws'] = { onStop: ({ set }) => set.forget() };
  const store = makeStore({ keys: partitions({ faults: ['partition', 'crash'] }), flaws });
  await store.night('4m');
  const { chains = [], played } = (runs[1] as EndedRun).result;
  expect(chains.map(({ classic }) => classic).indexOf('dead-writes')).toBe(3);
  expect(readRealLengthMs(played, { cluster: 'docker' })).toBeLessThan(80_000);
  const scenario = join(store.folder, 'replay.json');
  writeFileSync(scenario, JSON.stringify(played));
  const { verdict } = await new VirtualStore({ offers: ['leads'], flaws }).run({
    scenario,
    faults: undefined as never,
  });
  expect(verdict.chains).toMatchObject([{ classic: 'dead-writes', outcome: 'failed' }]);
});
