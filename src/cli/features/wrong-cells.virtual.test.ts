/**
 * The pairs of a feature and a command that easily give a wrong result. Those that still do are
 * expected failures.
 */
import { writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { refuse } from '../../testing/virtual/server.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import { workInTemporaryFolder } from '../testing/command.ts';
import { repeat, run, SHORT, share } from './testing/commands.ts';
import { combine, FEATURES, type Feature, listFlags } from './testing/features.ts';

workInTemporaryFolder();

/**
 * `today` marks a cell as wrong, and pins its result, so that it cannot fail for another reason.
 * Delete `today` together with the bug.
 */
function cell(
  title: string,
  { right, today }: { right: RegExp; today?: RegExp },
  act: () => Promise<string>,
) {
  describe(title, () => {
    let result = '';
    test(today ? 'has its known result' : 'holds', async () => {
      result = await act();
      expect(result).toMatch(today ?? right);
    });
    if (today) test.fails('holds', () => expect(result).toMatch(right));
  });
}

/** A store whose night has found the flaw of this feature. */
async function findBug(feature: Feature): Promise<VirtualStore> {
  const store = new VirtualStore({ ...combine(feature), flaws: feature.flaws });
  const { page } = await store.night('6m', ...SHORT);
  expect(page.bugs).toMatchObject([{ name: feature.bug }]);
  return store;
}

const refuseAll = (method: string): Flaws => ({
  answer: ({ f }, proceed) => (f === method ? refuse('internal error') : proceed()),
});

/** What `repeat --bisect`, `repeat` and the next night say about a bug. */
async function verifyFix(store: VirtualStore, bug: string): Promise<string> {
  const result = await repeat(store, bug);
  const bisected = await repeat(store, bug, '--bisect');
  const { page } = await store.night('2m', ...SHORT);
  return `repeat: ${result}, bisect: ${bisected}, night: ${page.bugs[0]?.state}`;
}

const NOT_FIXED = {
  right: /^repeat: cannot tell yet, bisect: cannot tell yet, night: (not reproduced|open)$/,
};

cell('speed, nightly: a rare segfault is a bug', { right: /^violation/ }, async () => {
  let crashes = 0;
  const flaws: Flaws = {
    onStop: ({ replica, set }) =>
      set.config.faults?.join() === 'slow,crash' &&
      ++crashes === 2 &&
      set.get((replica.node % 3) + 1).exit(139, 'Segmentation fault'),
  };
  const { page } = await new VirtualStore({ ...combine(FEATURES.speed), flaws }).night(
    '5m',
    ...SHORT,
  );
  expect(JSON.stringify(page)).toContain('Segmentation fault');
  return page.sentence;
});

for (const method of ['watch', 'delete'] as const) {
  cell(
    `${method}, repeat and nightly: a bug is not fixed if every ${method} fails`,
    NOT_FIXED,
    async () => {
      const store = await findBug(FEATURES[method]);
      store.change({ build: 'worse', flaws: refuseAll(method) });
      return await verifyFix(store, FEATURES[method].bug);
    },
  );
}

cell(
  'large values, repeat and nightly: removing maxValueSize fixes nothing',
  NOT_FIXED,
  async () => {
    const feature = FEATURES['large values'];
    const store = await findBug(feature);
    store.change(combine({ ...feature, keys: {} }));
    return await verifyFix(store, feature.bug);
  },
);

cell('watch, run: watches must open again after a crash', { right: /^violation/ }, async () => {
  const store = new VirtualStore({
    offers: ['watch'],
    flaws: {
      answer: ({ f, set }, proceed) =>
        f === 'watch' && set.hasRestarted ? refuse('internal error') : proceed(),
    },
  });
  return (await store.run({ steps: [{ crash: 'all', for: '1s' }] })).verdict.sentence;
});

cell(
  'delete, nightly: a store that begins to ignore deletes does not pass',
  { right: /^inconclusive: .*'delete' worked in earlier nights/ },
  async () => {
    const store = new VirtualStore(combine(FEATURES.delete));
    expect((await store.night('3m', ...SHORT)).page.verdict).toBe('valid');
    store.change({
      build: 'worse',
      flaws: { answer: ({ f }, proceed) => (f === 'delete' ? null : proceed()) },
    });
    expect((await run(store, '--faults', 'none')).leftOut?.delete).toMatch(/after delete/);
    return (await store.night('3m', ...SHORT)).page.sentence;
  },
);

cell(
  'delete, run: a store that has always ignored deletes does not pass',
  { right: /^inconclusive: .*delete succeeded.*the value stayed/ },
  async () => {
    const store = new VirtualStore({
      ...combine(FEATURES.delete),
      flaws: { answer: ({ f }, proceed) => (f === 'delete' ? null : proceed()) },
    });
    return (await run(store, '--faults', 'none')).sentence;
  },
);

cell(
  'no-lost-writes, run: replicas that lag behind a driver have lost nothing',
  { right: /^valid/ },
  async () => {
    const store = new VirtualStore({
      keys: { workload: 'no-lost-writes' },
      offers: ['connectCluster'],
      lagMs: 15_000,
    });
    return (await store.run({ settings: { reads: 'local' } })).verdict.sentence;
  },
);

cell(
  'upgrade, run: a panic during a shutdown is a violation',
  { right: /^violation/ },
  async () => {
    const panic = [
      'panic: close of closed channel',
      '',
      'goroutine 1 [running]:',
      'main.stop()',
      '\t/src/main.go:12 +0x1d',
    ];
    const flaws: Flaws = {
      onStop: ({ replica, how }) => how === 'shutdown' && replica.exit(2, ...panic),
    };
    const store = new VirtualStore({ ...combine(FEATURES.upgrade), flaws });
    return (await run(store, ...listFlags(FEATURES.upgrade))).sentence;
  },
);

cell(
  'upgrade, shrink and share: innocent crashes are left out, or the issue warns',
  { right: /^(?!.*crashed)|may need only some/is },
  async () => {
    const { upgrade } = FEATURES.upgrade;
    const flaws: Flaws = { onStart: ({ replica, set }) => replica.release === '2' && set.forget() };
    const keys = { faults: ['crash'], claims: [{ name: 'Upgrades', upgrade }] };
    const store = new VirtualStore({ keys, flaws, operationMs: 400 });
    await store.night('10m', '--seed', '1000');
    return (await share(store, 'lost-write'))('issue.md').split('## How often')[0] ?? '';
  },
);

/** The issue of a run with these options, on a store with the flaw of this feature. */
async function shareRun({ flaws }: Feature, ...flags: readonly string[]): Promise<string> {
  const store = new VirtualStore({ flaws });
  const { folder } = await run(store, '--rate', '30', ...flags);
  return (await share(store, folder))('issue.md').split('## How often')[0] ?? '';
}

cell('upgrade, share: the title names the new release', { right: /^# virtual [^:]*2/ }, () =>
  shareRun(FEATURES.upgrade, '--upgrade', 'release=1..2', '--faults', 'none'),
);

cell('torn cuts, share: the steps name the tear', { right: /torn|unsynced pages/ }, () => {
  writeFileSync(
    'torn.yaml',
    'name: torn\nsteps: [{ power-cut: { target: n1, torn: true }, for: 1s }]',
  );
  return shareRun(FEATURES['torn cuts'], '--scenario', './torn.yaml');
});

cell('upgrade, repeat: a new release can fix a bug', { right: /^fixed/ }, async () => {
  const store = await findBug(FEATURES.upgrade);
  store.change(combine({ ...FEATURES.upgrade, upgrade: 'release=1..3' }));
  return await repeat(store, 'lost-write', '--bisect');
});

cell(
  'replace-node, nightly: a replacement that kills the cluster leads the verdict',
  { right: /^inconclusive: outage is in doubt .*replacement/ },
  async () => {
    const flaws: Flaws = {
      answer: ({ f, set }, proceed) =>
        f !== 'status' && set.members.size < 3 ? refuse('no leader') : proceed(),
    };
    const store = new VirtualStore({ ...combine(FEATURES['replace-node']), flaws });
    return (await store.night('8m', ...SHORT)).page.sentence;
  },
);

cell(
  'nightly: a loss has one name, also if later writes hide it in the first run',
  { right: /^[^,]+$/ },
  async () => {
    const flaws: Flaws = { onStop: ({ set }) => set.forget() };
    const { page } = await new VirtualStore({ ...combine(FEATURES.speed), flaws }).night(
      '5m',
      ...['--seed', '40'],
      ...SHORT,
    );
    return page.bugs.map(({ name }) => name).join();
  },
);
