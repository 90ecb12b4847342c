/** The verdicts and the wording of runs whose faults stop nodes, or disturb their disks. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { UsageError } from '../base/errors.ts';
import { runFolder } from '../cli/testing/command.ts';
import type { Flaws } from '../testing/virtual/flaws.ts';
import { deliver } from '../testing/virtual/flaws.ts';
import type { AtReplica } from '../testing/virtual/server.ts';
import { refuse } from '../testing/virtual/server.ts';
import { VirtualStore, type VirtualStoreOptions } from '../testing/virtual/virtual-store.ts';
import { planRun } from './plan/plan.ts';
import type { VerdictFile } from './records/results.ts';
import { readRecords } from './records/run-records.ts';

async function run(
  options: VirtualStoreOptions,
  steps: readonly string[],
  ...flags: readonly string[]
) {
  const store = new VirtualStore(options);
  const scenario = join(store.folder, 'steps.yaml');
  writeFileSync(scenario, `name: test\nsteps:\n${steps.map((step) => `  - ${step}\n`).join('')}`);
  const load = ['--seed', '1', '--rate', '50', '--duration', '20s'];
  const { stdout, stderr } = await store.command('run', '--scenario', scenario, ...load, ...flags);
  expect(stdout, stderr).toContain('report');
  const read = (name: string) => readFileSync(join(runFolder(store.results), name), 'utf8');
  return { stdout, read, verdict: JSON.parse(read('verdict.json')) as VerdictFile };
}

test('an ambush finds the crash point at which a store loses its data, although nobody names it', async () => {
  const { stdout, verdict, read } = await run(
    {
      flaws: { onStop: ({ replica, set }) => replica.disk.held === 'rename:next' && set.forget() },
    },
    ['ambush: { target: n2, how: crash }'],
    ...['--duration', '3m', '--stop-on-violation'],
  );
  expect(verdict.sentence).toMatch(/^violation: not linearizable/);
  expect(stdout).toMatch(/^ +[\d.]+ s {2}crash: crashed n2 at rename:next/m);
  expect(read('report.html')).toContain('Before it went wrong: ');
});

test("a correct store passes failing disks and its client's faults, but a fault that throws proves nothing", async () => {
  const healAfter = (time: string) => [
    `{ wait: ${time}, heal: all }`,
    'wait-until: a write succeeds',
  ];
  const { verdict } = await run(
    {
      offers: ['faults'],
      flaws: {
        answer: ({ f }, proceed) => (f === 'compact' ? refuse('no such thing') : proceed()),
      },
    },
    [
      "{ ambush: { target: n1, point: 'rename:next' }, for: 20s, until: reaction }",
      '{ wait: 4s, ambush: { target: n1, how: power-cut, hold: point } }',
      ...healAfter('10s'),
      'slow-disk: { target: n1, latency: 200ms }',
      '{ wait: 1s, pause: n1, for: 1s }',
      ...healAfter('2s'),
      'stalled-disk: n1',
      ...healAfter('2s'),
      'read-only: n1',
      ...healAfter('1s'),
      '{ compact: n1, for: 1s }',
      '{ wait: 1s, disk-error: n1, for: 2s }',
    ],
    ...['--duration', '55s'],
  );
  const byKind = (kind: string) => verdict.faults.filter((fault) => fault.kind === kind);
  expect(verdict.check?.verdict).toBe('valid');
  expect(verdict.reasons).toEqual([
    "no 'compact' fault had a measurable effect (1 injected): not proven: inject failed: no such thing",
  ]);
  expect(byKind('ambush')[0]?.strikes).toMatchObject([{ point: 'rename:next', how: 'crash' }]);
  for (const kind of ['slow-disk', 'pause', 'stalled-disk', 'disk-error', 'read-only'])
    expect(byKind(kind), kind).toMatchObject([{ hadEffect: true }]);
  expect(Object.keys(verdict.crashPoints ?? {}).sort()).toEqual([
    'remove:log-#',
    'rename:next',
    'sync:log-#',
    'sync:next',
  ]);
});

test('a failed restart is a violation after an allowed one, and the log marks both', async () => {
  const { stdout, read } = await run(
    {
      keys: { allowedExits: ['lock is taken'] },
      flaws: {
        onStart: ({ replica }) => {
          if (replica.starts === 2) replica.exit(1, 'the lock is taken');
          if (replica.starts === 3) replica.exit(0, 'FATAL bad table');
        },
      },
    },
    ['{ at: 0s, crash: n2, for: 100ms }'],
  );
  expect(stdout).toMatch(
    /^violation: failed restart: .* n2 fails to start.* exit code was 0\..*\|> FATAL bad table$/ms,
  );
  expect(stdout).toMatch(/^ {2}exits +n2 exited with code 1 .*: the lock is taken$/m);
  expect(read('nodes/n2.log').replaceAll(/^\S+ /gm, '').trim().split('\n').slice(-9)).toEqual([
    '--- splitbrain: the node was killed by a fault',
    '--- splitbrain: the node started',
    'starting release 1',
    'the lock is taken',
    "--- splitbrain: the node exited with code 1 (listed in 'allowedExits')",
    '--- splitbrain: the node started',
    'starting release 1',
    'FATAL bad table',
    '--- splitbrain: the node exited with code 0 (unexpected)',
  ]);
});

test('a node may exit when it is retired, and the page shows the releases of an upgrade', async () => {
  const { verdict, read } = await run(
    {
      offers: ['retireNode', 'enrollNode', 'promoteNode'],
      flaws: {
        answer: ({ f, key, set }, proceed) => {
          if (f === 'retireNode') set.get(key).exit(0, 'this node is no member');
          return proceed();
        },
      },
    },
    ['{ at: 2s, replace-node: n3 }', '{ at: 9s, upgrade-node: n3 }'],
    ...['--upgrade', 'release=1..2'],
  );
  expect(verdict.sentence).toMatch(/^valid: .*all nodes moved from 1 to 2$/);
  expect(verdict.effects['replace-node']?.effective).toBe(1);
  expect(read('nodes/n3.log')).toContain('no member');
  expect(read('report.html')).toContain('>release 2<');
});

test.each<[string, Flaws, RegExp]>([
  [
    'silences watches',
    deliver((events, { set }) => (set.hasRestarted ? [] : events)),
    /^violation: silent watch/,
  ],
  [
    'keeps watches from opening on one node',
    {
      answer: ({ f, replica }, proceed) =>
        f === 'watch' && replica.starts > 1 ? refuse('oops') : proceed(),
    },
    /^violation: failed watch: no watch opened on n1 .*oops/,
  ],
  [
    'keeps watches from resuming',
    {
      answer: ({ f, value, set }, proceed) =>
        f === 'watch' && value !== null && set.hasRestarted ? refuse('oops') : proceed(),
    },
    /^violation: failed watch/,
  ],
  [
    'lets each watch fail once it is ready',
    {
      answer: ({ f, set }, proceed) =>
        f === 'changes' && set.hasRestarted ? refuse('oops') : proceed(),
    },
    /^violation: failed watch/,
  ],
  [
    'moves the only node with watches',
    {
      answer: ({ f, replica, set }, proceed) =>
        f === 'watch' && set.leader !== replica ? refuse('no') : proceed(),
    },
    /^valid/,
  ],
])('on a busy machine, a crash %s', async (_, flaws, sentence) => {
  const store = new VirtualStore({ offers: ['watch'], flaws });
  store.machine.loadPerCore = 3;
  const { verdict } = await store.run({ steps: [{ at: '2s', crash: 'n1', for: '3s' }] });
  expect(verdict.sentence).toMatch(sentence);
});

test.each([
  ['restart', 1, [], /^valid/],
  ['restart', 139, [], /^violation: .*SIGSEGV/],
  ['crash', 143, [0, 143], /^valid/],
  ['crash', 1, [0, 143], /^violation: unexpected exit/],
])(
  'at a %s, an exit with code %i and the allowed exits %j',
  async (kind, code, allowedExits, sentence) => {
    const flaws: Flaws = {
      onStop: ({ replica }) => replica.exit(code, '2026-01-02 10:14:30.143 bye'),
    };
    const { verdict } = await run({ keys: { allowedExits }, flaws }, [`{ ${kind}: n2, for: 1s }`]);
    expect(verdict.sentence).toMatch(sentence);
  },
);

describe('an upgrade', () => {
  const upgrade = async (isRefused: (at: AtReplica) => boolean) => {
    const flaws: Flaws = {
      answer: (at, proceed) => (isRefused(at) ? refuse('not now') : proceed()),
    };
    const { verdict } = await new VirtualStore({ flaws }).run({
      upgrade: 'release=1..2',
      concurrency: 3,
    });
    expect(verdict.sentence).toMatch(/^valid: .*all nodes moved/);
    return verdict.faults.flatMap(({ releases = [] }) => releases).map(({ atNs }) => atNs / 1e9);
  };

  test('stops a node only when the node before it serves', async () => {
    const [first = 0, second = 0, third = 0] = await upgrade(
      ({ replica }) => replica.release === '2' && replica.uptimeMs < 9000,
    );
    expect(Math.min(second - first, third - second)).toBeGreaterThan(9);
  });

  test('does not wait for followers that never serve', async () => {
    expect(await upgrade(({ replica, set }) => replica !== set.leader)).toHaveLength(3);
  });
});

test('with as many clients as nodes, each node gets requests', async () => {
  const store = new VirtualStore({ keys: { nodes: ['n1', 'n2', 'n3', 'n4'] } });
  const { history } = await readRecords((await store.run({ concurrency: 4 })).folder, () => null);
  const early = history.filter(({ type, time = 0 }) => type === 'ok' && time < 10e9);
  expect(new Set(early.map(({ node }) => node)).size).toBe(4);
});

test('a driver does not hide the writes that one replica has lost', async () => {
  const store = new VirtualStore({
    keys: { workload: 'no-lost-writes' },
    offers: ['connectCluster'],
    flaws: {
      answer: ({ f, replica }, proceed) => (f === 'read' && replica.node === 3 ? null : proceed()),
    },
  });
  expect((await store.run({ rate: 10 })).verdict.sentence).toMatch(/^violation: lost write/);
});

test('a run says so if a cut has leaked', async () => {
  const onCluster: VirtualStoreOptions['onCluster'] = (cluster) =>
    Object.assign(cluster, { block: async () => {} });
  const { stdout } = await run({ onCluster }, ['{ partition: n3, for: 3s }']);
  expect(stdout).toMatch(/^ {2}left out +a cut that leaked: isolated n3.*arrived/m);
});

describe('a store that lists the kinds that seeds may draw', () => {
  const keys = { faults: ['crash', 'power-cut'] };

  test.each<[string, VirtualStoreOptions]>([
    ['engine', { engineLacks: { 'power-cut': 'there is no disk' } }],
    [
      'cluster',
      {
        onCluster: (cluster) =>
          Object.assign(cluster, { obstacles: new Map([['power-cut', 'there is no disk']]) }),
      },
    ],
  ])('goes on without a kind that its %s cannot have', async (_, options) => {
    const store = new VirtualStore({ keys, operationMs: 100, ...options });
    const system = await store.load();
    const seed = [1, 2, 3, 4, 5, 6, 7, 8, 9].find(
      (candidate) =>
        planRun({ seed: candidate, system, durationMs: 30_000 }).config.faults.length === 2,
    );
    const { stdout } = await store.command('run', '--seed', `${seed}`, '--duration', '30s');
    expect(stdout).toMatch(/^valid: /m);
    expect(stdout).toMatch(/^ {2}left out .*power-cut: there is no disk/m);
    expect(readFileSync(join(runFolder(store.results), 'scenario.json'), 'utf8')).not.toContain(
      'power-cut',
    );
  });
});

describe('a store that cannot start as it is described', () => {
  let starts = 0;
  const options: VirtualStoreOptions = {
    onCluster: (cluster) => {
      starts += 1;
      cluster.checkClocks = () => Promise.reject(new UsageError('no node listens on 5432'));
    },
  };

  test("keeps the nodes' logs, and says where", async () => {
    const error = await new VirtualStore(options).run().catch((caught) => caught);
    expect(error).toBeInstanceOf(UsageError);
    const [, logs = ''] = /logs are in (.*)\): no node listens/.exec(error.message) ?? [];
    expect(readFileSync(join(logs, '1.log'), 'utf8')).toContain('starting release 1');
  });

  test('stops a night after its second try', async () => {
    starts = 0;
    const { page } = await new VirtualStore(options).night('1h');
    expect(starts).toBe(2);
    expect(page.sentence).toMatch(
      /^error: the night stopped, .* no node listens on 5432\. The nodes' logs/,
    );
  });
});
