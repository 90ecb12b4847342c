import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { NS_PER_S } from '../../base/time.ts';
import { planRun } from '../../run/plan/plan.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { refuse } from '../../testing/virtual/server.ts';
import { VirtualStore, type VirtualStoreOptions } from '../../testing/virtual/virtual-store.ts';
import { getKind } from '../faults/list.ts';
import { checkScenario } from '../scenario/check-scenario.ts';
import { scenarioFile, toScenario, toScenarioFile } from '../scenario/file-schema.ts';
import { readScenario } from '../scenario/read-scenario.ts';
import { faultActions, withRepeated } from '../scenario/scenario.ts';
import { formatScenario } from '../scenario/write-scenario.ts';
import { clockProfiles, findClockDriftPpm } from '../targets/clock-profiles.ts';
import { drawChains } from '../testing/draw-chains.ts';
import { toSequence } from './script.ts';

const KINDS =
  'partition slow hold crash restart power-cut ambush pause slow-disk stalled-disk disk-error skew transfer compact'.split(
    ' ',
  );
const RICH: VirtualStoreOptions = {
  keys: { faults: KINDS },
  offers: ['leads', 'lead', 'faults', 'delete', 'watch'],
  operationMs: 100,
};
const BY_SEED = { faults: undefined, rate: undefined, concurrency: undefined } as object;
const withNodes = (count: number) => ({
  ...RICH,
  keys: { faults: KINDS, nodes: Array.from({ length: count }, (_, i) => `n${i + 1}`) },
});
const STORES: Record<string, VirtualStoreOptions> = {
  'all features': RICH,
  'no feature': { operationMs: 100 },
  'only a driver': { offers: ['connectCluster'], operationMs: 100 },
  'only restarts': { keys: { faults: ['restart'] }, operationMs: 100 },
  'one node': withNodes(1),
  'two nodes': withNodes(2),
  'five nodes': withNodes(5),
  roles: {
    ...RICH,
    keys: { faults: KINDS, roles: { first: { nodes: ['n1'] }, others: { nodes: ['n2', 'n3'] } } },
  },
};

async function draw(options: VirtualStoreOptions, count: number, more = {}) {
  const system = await new VirtualStore(options).load();
  const { scenario, config } = planRun({ seed: 7, system, ...more });
  const { random: chains, ofCells } = drawChains({ scenario, system }, count);
  return { system, config, chains, ofCells };
}

describe.each(Object.entries(STORES))('a store with %s', (_, options) => {
  test('gets flat chains that a scenario file could have, with one line for each step', async () => {
    const { system, config, chains, ofCells } = await draw(options, 150);
    for (const { steps } of [...chains, ...ofCells]) {
      const scenario = { name: 'chain', steps, expect: [] };
      checkScenario(scenario, { system, nodes: config.nodes });
      expect(toScenario(scenarioFile.parse(toScenarioFile(scenario)))).toEqual(scenario);
      expect(steps.filter(({ action }) => action === undefined)).toEqual([]);
      expect(formatScenario(scenario).trim().split('\n')).toHaveLength(2 + steps.length);
    }
    const listKinds = (some: typeof chains) =>
      some.flatMap(faultActions).map(({ fault }) => getKind(fault));
    for (const some of [chains, ofCells])
      expect(new Set(listKinds(some))).toEqual(new Set(config.faults));
    for (const kinds of chains.map((chain) => listKinds([chain]))) {
      expect(kinds.length).toBeGreaterThanOrEqual(2);
      expect(kinds.filter((kind) => !/^slow|^stalled/.test(kind)).length).toBeLessThanOrEqual(12);
    }
  });

  test('passes them if it is correct', async () => {
    const { verdict } = await new VirtualStore(options).run({ ...BY_SEED, durationMs: 90_000 });
    expect(verdict.sentence).toMatch(/^valid/);
    expect(verdict.faults.filter(({ hadEffect }) => hadEffect).length).toBeGreaterThan(8);
  });
});

test('latencies range from milliseconds to several election timeouts', async () => {
  const { chains } = await draw(RICH, 500);
  const latencies = chains
    .flatMap(faultActions)
    .flatMap(({ fault }) => ('latency' in fault ? fault.latency : []));
  expect(Math.min(...latencies)).toBeLessThan(30);
  expect(Math.max(...latencies)).toBeGreaterThan(2000);
});

test('chains keep the rate that a user has chosen', async () => {
  const listRates = async (more: object) =>
    (await draw(RICH, 20, more)).chains
      .flatMap((chain) => withRepeated([toSequence(chain)]))
      .flatMap(({ action }) => (action?.type === 'clients' ? (action.rate ?? []) : []));
  expect(await listRates({ rate: 70 })).toEqual([]);
  expect(new Set(await listRates({})).size).toBeGreaterThan(10);
});

test.each([1, 2, 3])(
  'each kind that a user asks for has an effect, even in the shortest run (seed %i)',
  async (seed) => {
    const faults = ['partition', 'crash', 'pause', 'skew', 'slow', 'transfer'];
    const { verdict } = await new VirtualStore(RICH).run({ seed, faults, durationMs: 35_000 });
    expect(verdict.sentence).toMatch(/^valid/);
  },
);

test.each([1, 2, 3])(
  'no such kind is left to the end of a run, where a slow chain could take its time (seed %i)',
  async (seed) => {
    const faults = ['partition', 'crash', 'pause', 'skew', 'slow', 'transfer', 'compact'];
    const { verdict } = await new VirtualStore(RICH).run({ seed, faults, durationMs: 90_000 });
    const early = verdict.faults.filter(
      ({ hadEffect, startNs }) => hadEffect && (startNs ?? 0) < 60 * NS_PER_S,
    );
    expect(new Set(early.map(({ kind }) => kind))).toEqual(new Set(faults));
  },
);

test('the stored scenario has the chains that were played, and plays them again', async () => {
  const store = new VirtualStore(RICH);
  const first = await store.run({ ...BY_SEED, durationMs: 60_000 });
  const scenario = join(first.folder, 'scenario.json');
  const ids = faultActions(readScenario(scenario).scenario).map(({ id }) => id);
  expect(first.verdict.faults.map(({ id }) => id).sort()).toEqual(ids.sort());
  const again = await store.run({ ...BY_SEED, scenario, durationMs: 80_000 });
  expect(again.verdict.faults.map(({ id }) => id).sort()).toEqual(ids);
});

test('a store that stays dead gets no further chain, and its final reads do not wait again', async () => {
  const flaws: Flaws = {
    answer: ({ set }, proceed) => (set.hasRestarted ? refuse('it is gone') : proceed()),
  };
  const { verdict } = await new VirtualStore({ flaws }).run({
    faults: ['crash'],
    durationMs: 300_000,
  });
  expect(verdict.failure?.kind).toBe('outage');
  expect(verdict.verdict).toBe('violation');
  expect(verdict.faults.every(({ id }) => id.startsWith('c1f'))).toBe(true);
  expect(verdict.ending.atNs / NS_PER_S).toBeLessThan(100);
});

test('a disk that stalls at a point holds that moment for any fault, even while its node starts', async () => {
  const held: unknown[] = [];
  const flaws: Flaws = {
    onStart: ({ replica }) => replica.persist('rename:lock'),
    onStop: ({ replica, how }) => how === 'power-cut' && held.push(replica.disk.held),
  };
  const stall = { 'stalled-disk': { target: 'n2', point: 'rename:lock' }, for: '2s' };
  const steps = [
    { background: true, steps: [stall, { 'power-cut': 'n2', for: '1s' }] },
    { crash: 'n2', for: '1s' },
  ];
  const { verdict } = await new VirtualStore({ flaws }).run({ steps });
  expect(held).toEqual(['rename:lock']);
  expect(verdict.faults.map(({ what }) => what)).toContain('stalled the disk of n2 at rename:lock');
});

test.each([
  ['100ms', 1, 'violation'],
  ['2s', 1, 'valid'],
  ['2s', 139, 'violation'],
])(
  'behind a link with a latency of %s, an exit with code %i is %s',
  async (latency, code, expected) => {
    const flaws: Flaws = {
      answer: ({ set }, proceed) => {
        if (set.links.get(1, 2).requests.latencyMs > 0 && !set.hasRestarted)
          set.get(2).exit(code, 'lost the leader');
        return proceed();
      },
    };
    const steps = [{ at: '0s', slow: { target: ['n2', 'n3'], latency }, for: '3s' }];
    expect((await new VirtualStore({ flaws }).run({ steps })).verdict.verdict).toBe(expected);
  },
);

test('clients delete as often as a step says', async () => {
  const countDeletes = async (deletes: number) => {
    const steps = [{ clients: { deletes } }, { wait: '14s' }];
    return Number((await new VirtualStore(RICH).run({ steps })).verdict.coverage?.delete);
  };
  expect(await countDeletes(30)).toBeGreaterThan(3 * (await countDeletes(0)));
});

test.each([1, 2, 3])(
  'a lone run unseats two leaders, and has time for random chains (seed %i)',
  async (seed) => {
    const faults = seed === 1 ? ['partition', 'crash', 'skew'] : undefined;
    const { verdict } = await new VirtualStore(RICH).run({
      ...BY_SEED,
      ...(faults && { faults }),
      seed,
      durationMs: 60_000,
    });
    expect(verdict.leaderChanges?.duringFaults).toBeGreaterThanOrEqual(2);
    const { random = 0, classic = 0 } = verdict.tried?.spentMs ?? {};
    expect(random + classic).toBeGreaterThan(45_000 / 3);
  },
);

test('a lone run of a store that names no leader owes nothing, so random chains follow its tour', async () => {
  const store = new VirtualStore({ operationMs: 300 });
  const { verdict } = await store.run({ ...BY_SEED, durationMs: 60_000 });
  const next = verdict.chains?.find(({ source }) => source !== 'classic');
  expect([verdict.verdict, next?.source]).toEqual(['valid', 'random']);
});

describe('the chains about elections', () => {
  const THREE_KINDS = {
    ...BY_SEED,
    faults: ['partition', 'crash', 'skew'] as const,
    durationMs: 60_000,
  };

  test('all come in a lone run with three kinds, and leave time for the rest', async () => {
    const { verdict } = await new VirtualStore({
      ...RICH,
      keys: { faults: KINDS, electionTimeout: '500ms' },
      failoverMs: 500,
    }).run({ ...THREE_KINDS, seed: 1 });
    const faults = verdict.faults.map(({ what }) => what).join('\n');
    expect(verdict.sentence).toMatch(/^valid/);
    expect(faults).toMatch(/\(leader\) at 0.92x speed\nisolated n\d \(old leader\)/);
    expect(faults).toMatch(/(isolated all nodes\n){3}/);
    expect(faults).toMatch(/isolated all nodes\nisolated n\d \(old leader\)\nsplit/);
    expect(verdict.chains?.length).toBeGreaterThan(5);
  });

  test('leave most of a run with all kinds to random chains', async () => {
    const store = new VirtualStore({ ...RICH, operationMs: 300 });
    const { tried, chains } = (await store.run({ ...BY_SEED, durationMs: 300_000 })).verdict;
    expect(chains?.[0]?.classic).toBe('deposed-read');
    expect(tried?.spentMs.random).toBeGreaterThan(300_000 / 2);
  });

  test.each([1, 2])('skew clocks only as their run has planned (seed %i)', async (seed) => {
    const system = await new VirtualStore(RICH).load();
    const { scenario, config } = planRun({ ...THREE_KINDS, seed, system });
    const steps = drawChains({ scenario, system }, 200).random.flatMap((chain) => chain.steps);
    const played = { name: 'played', steps, expect: [] };
    expect(clockProfiles(played, config.nodes)).toEqual(clockProfiles(scenario, config.nodes));
    expect(findClockDriftPpm(played)).toBe(findClockDriftPpm(scenario));
  });
});

test('a requested kind is tried again until it has an effect', async () => {
  let calls = 0;
  const flaws: Flaws = {
    answer: ({ f }, proceed) => (f === 'compact' && ++calls < 5 ? refuse('busy') : proceed()),
  };
  const { verdict } = await new VirtualStore({ ...RICH, flaws }).run({
    faults: ['crash', 'compact'],
    durationMs: 60_000,
  });
  expect(verdict.sentence).toMatch(/^valid/);
  expect(verdict.effects.compact?.effective).toBeGreaterThan(0);
});

test('a run gets the faults and cells that its night needs', async () => {
  const chains = { faults: { pause: 3, 'disk-error': 1, transfer: 1 }, cells: ['skew: follower'] };
  const { verdict } = await new VirtualStore(RICH).run({ ...BY_SEED, chains, durationMs: 60_000 });
  expect(verdict.chains?.[0]).toMatchObject({
    cell: { row: 'skew', column: 'follower' },
    outcome: 'passed',
  });
  for (const [kind, count] of Object.entries(chains.faults))
    expect(verdict.effects[kind]?.effective, kind).toBeGreaterThanOrEqual(count);
});

test('a loss that shows only in the final reads counts against its chain', async () => {
  let lost: readonly string[] | undefined;
  const flaws: Flaws = {
    onStop: ({ set, how }) => {
      if (how === 'crash') lost ??= set.changes.map(({ key }) => key);
    },
    answer: ({ f, key, set }, proceed) => {
      const isOld =
        lost?.includes(key) &&
        set.changes.findLastIndex((change) => change.key === key) < lost.length;
      if (f !== 'read' || !isOld) return proceed();
      return set.machine.nowMs() > 55_000 ? null : refuse('still loading');
    },
  };
  const chains = {
    faults: {},
    cells: ['partition: leader', 'slow: leader', 'hold: leader', 'crash: leader'],
  };
  const { verdict } = await new VirtualStore({
    ...RICH,
    offers: ['leads', 'lead', 'faults'],
    flaws,
    operationMs: 20,
  }).run({ chains, faults: ['partition', 'slow', 'hold', 'crash'], rate: 200, durationMs: 60_000 });
  expect(verdict.chains?.filter(({ outcome }) => outcome === 'failed')).toMatchObject([
    { cell: { row: 'crash' } },
  ]);
  expect(verdict.chains?.slice(4).map(({ outcome }) => outcome)).not.toContain('passed');
});

test.each(['1s', '7s', '60s'])(
  'with an election timeout of %s, the shortest run still has a fault',
  async (electionTimeout) => {
    const { verdict } = await new VirtualStore({ keys: { electionTimeout }, failoverMs: 300 }).run({
      ...BY_SEED,
      durationMs: 10_000,
    });
    expect(verdict.faults.some(({ hadEffect }) => hadEffect)).toBe(true);
  },
);

test('a failure is shrunk from its chain to the faults that it needs', async () => {
  // A node that is killed on a slow link has a segfault.
  const flaws: Flaws = {
    onStop: ({ set, replica }) =>
      set.replicas.some(({ node }) => set.links.get(node, replica.node).requests.latencyMs > 0) &&
      replica.exit(139),
  };
  const store = new VirtualStore({
    flaws,
    keys: { faults: ['partition', 'slow', 'crash', 'pause'] },
    operationMs: 200,
  });
  const { folder } = await store.run({ ...BY_SEED, seed: 4, durationMs: 300_000 });
  const { stdout, stderr } = await store.command('shrink', folder);
  expect(stderr).toMatch(/run 1 {2}failed in the same way, after slow/);
  expect(stdout).toMatch(/minimal +2 faults are enough/);
});
