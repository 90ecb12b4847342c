import { join } from 'node:path';
import { expect, test } from 'vitest';
import { planRun } from '../../run/plan/plan.ts';
import { ofType } from '../../run/records/records.ts';
import { readRecords } from '../../run/records/run-records.ts';
import type { RunOutcome } from '../../run/run.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { refuse } from '../../testing/virtual/server.ts';
import { VirtualStore, type VirtualStoreOptions } from '../../testing/virtual/virtual-store.ts';

/** The store takes no write while n1 is away. */
const NEEDS_N1: Flaws = {
  answer: ({ f, set, replica }, proceed) => {
    const isAway = !set.get(1).isAnswering || !set.hasMajority(set.get(1));
    return f === 'write' && isAway ? refuse(`${replica.name} waits`) : proceed();
  },
};
const OUTAGE = /^violation: no service: no write succeeded for 6\d s, although n2 and n3 were up/;
const CRASH = { crash: 'n1', for: '6s' };

function makeStore({ keys, ...options }: VirtualStoreOptions = {}) {
  return new VirtualStore({
    offers: ['leads', 'lead'],
    flaws: NEEDS_N1,
    keys: { quorum: 'majority', ...keys },
    ...options,
  });
}

async function listMajorities({ folder }: RunOutcome) {
  return ofType((await readRecords(folder, () => null)).observations, 'majority');
}

test.each<[string, readonly object[]]>([
  ['a crash', [CRASH]],
  ['a transfer and a crash', [{ transfer: 'n2' }, CRASH]],
  ['a pause', [{ pause: 'n1', for: '6s' }]],
  ['a partition that a step heals', [{ partition: 'n1' }, { wait: '6s', heal: 'all' }]],
  [
    'a hold that heals link by link',
    [{ hold: 'n1' }, { wait: '6s', heal: { fault: 'hold', from: 'n1' } }],
  ],
  ['a crash until the end of the faults', [{ crash: 'n1' }]],
  ['a round that ends early', [{ crash: 'n1' }, { 'wait-until': '50 writes succeed' }]],
  ['a crash behind a slow link', [{ slow: { from: 'n2', to: 'n1', latency: '50ms' } }, CRASH]],
  [
    'a crash that another one would follow',
    [
      { at: '0s', ...CRASH },
      { at: '8s', crash: 'n2', for: '1s' },
    ],
  ],
])('a standstill is prolonged after %s', async (_, steps) => {
  const { verdict } = await makeStore().run({ steps });
  expect(verdict.sentence).toMatch(OUTAGE);
  expect(verdict.reasons).toHaveLength(1);
});

test.each<[string, readonly object[], VirtualStoreOptions?]>([
  ['the fault is short', [{ crash: 'n1', for: '3s' }]],
  ['the store has promised nothing', [CRASH], { keys: { quorum: undefined } }],
  ['no majority is left', [{ pause: 'n2', for: '6s' }, CRASH]],
  ['the majority has only just returned', [{ pause: 'n2', for: '4s' }, CRASH]],
  ['the node is cut off in one direction', [{ partition: { from: 'n1' }, for: '6s' }]],
  ['a link of the majority is slow', [{ slow: { from: 'n2', to: 'n3', latency: '50ms' } }, CRASH]],
  ['a clock is skewed', [{ skew: { target: 'n2', offset: '5s' } }, CRASH]],
  ['a disk is slow', [{ 'slow-disk': { target: 'n2', latency: '50ms' } }, CRASH]],
  [
    'a disk has failed',
    [
      { 'disk-error': 'n2', for: '1s' },
      { wait: '2s', ...CRASH },
    ],
  ],
  ['clients are cut off', [{ partition: { from: 'clients', to: 'n2' } }, CRASH]],
  ['clients are stopped', [{ clients: { rate: 0 } }, CRASH]],
  ['clients only read', [{ clients: { readers: 100 } }, CRASH]],
  ['clients avoid a node of the majority', [{ clients: { avoid: 'n2' } }, CRASH]],
  [
    'a node was replaced',
    [{ 'replace-node': 'n2' }, CRASH],
    { offers: ['leads', 'retireNode', 'enrollNode', 'promoteNode'] },
  ],
  [
    'a replica without a disk was killed',
    [
      { crash: 'n2', for: '1s' },
      { wait: '2s', ...CRASH },
    ],
    { keys: { roles: { memory: { nodes: ['n1', 'n2', 'n3'], disk: false } } } },
  ],
  [
    'a node is still starting',
    [
      { crash: 'n2', for: '500ms' },
      { wait: '1s', ...CRASH },
    ],
    {
      flaws: {
        onStart: ({ replica, set }) =>
          replica.node === 2 && replica.starts > 1 && set.machine.sleep(9000),
      },
    },
  ],
])('no standstill is prolonged if %s', async (_, steps, options) => {
  const outcome = await makeStore(options).run({ steps });
  expect(await listMajorities(outcome)).toEqual([]);
  expect(outcome.verdict.verdict).not.toBe('violation');
});

test('a slow failover gets its time, and later steps keep their distances', async () => {
  const outcome = await makeStore({ flaws: {}, failoverMs: 12_000 }).run({
    durationMs: 40_000,
    steps: [
      { at: '0s', crash: 'leader', for: '6s' },
      { at: '8s', pause: 'follower', for: '500ms' },
      { at: '10s', pause: 'follower', for: '500ms' },
    ],
  });
  expect(outcome.verdict.verdict).toBe('valid');
  expect(await listMajorities(outcome)).toMatchObject([{ hasServed: true }]);
  const [crash, ...pauses] = outcome.verdict.faults;
  expect(crash).toMatchObject({ hadEffect: true, leaderChanged: true });
  const gaps = pauses.map(({ startNs }) => ((startNs ?? 0) - (crash?.healingNs ?? 0)) / 1e9);
  expect(gaps.map(Math.round)).toEqual([2, 4]);
});

test.each([20_000, 70_000])(
  'on a fast clock, a failover of %i ms is no outage',
  async (failoverMs) => {
    const outcome = await makeStore({ flaws: {}, failoverMs }).run({
      speed: 5,
      steps: [
        { crash: 'leader', for: '2s' },
        { wait: '3s', crash: 'leader', for: '500ms' },
      ],
    });
    expect(await listMajorities(outcome)).toMatchObject([{ hasServed: true }]);
    expect(outcome.verdict.verdict).not.toBe('violation');
  },
);

test('chains find the outage, and their stored scenario shows it again and shrinks', async () => {
  const store = makeStore();
  const system = await store.load();
  const options = { system, faults: ['crash'] as const, durationMs: 60_000 };
  // Bare majorities would find it too.
  const seed = [1, 2, 3, 4, 5, 6, 7, 8, 9].find(
    (candidate) => !planRun({ ...options, seed: candidate }).scenario.majorities,
  );
  const { verdict, folder } = await store.run({ ...options, seed: seed ?? 1 });
  expect(verdict.sentence).toMatch(OUTAGE);
  expect(verdict.chains?.at(-1)?.outcome).toBe('failed');
  const replay = await store.command('run', '--scenario', join(folder, 'scenario.json'));
  expect(replay.stdout).toMatch(
    /^violation: outage: .*No write succeeded for 6\d s, although n2 and n3 were up/ms,
  );
  const shrunk = await store.command('shrink', folder);
  expect(shrunk.stdout).toMatch(/1 fault is enough.*crash: /s);
});
