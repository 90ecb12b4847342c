import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { UsageError } from '../../base/errors.ts';
import { Stop } from '../../run/stop.ts';
import type { ReplicaSet } from '../../testing/virtual/replica-set.ts';
import { refuse } from '../../testing/virtual/server.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import { DEFAULT_CLAIM } from '../claims/claim.ts';
import { fitClaims } from '../claims/claim-runs.ts';
import { readNightFolders, saveNight } from '../night-folder.ts';
import { runNight } from '../whole-night.ts';

type Flaw = 'exits' | 'forgets' | 'stalls' | 'expires' | 'does not start' | null;

/** A store with `speed: 5`, and with one flaw for each clock. It exits or forgets at a crash. */
function makeStore(fast: Flaw, slow: Flaw, electionTimeout = '750ms'): VirtualStore {
  const findFlaw = ({ config }: ReplicaSet) => (config.speed ? fast : slow);
  return new VirtualStore({
    // A night begins with a crash of all nodes, which explains the exit of a node that has peers.
    keys: { speed: 5, electionTimeout, ...(fast === 'exits' && { nodes: ['n1'] }) },
    operationMs: 100,
    flaws: {
      answer: ({ set }, proceed) => {
        const isExpired = findFlaw(set) === 'expires' && set.clock.aheadMs > 60_000;
        return isExpired || (findFlaw(set) === 'stalls' && set.hasRestarted)
          ? refuse('gone')
          : proceed();
      },
      onStop: ({ set, replica }) => {
        if (findFlaw(set) === 'forgets') set.forget();
        if (findFlaw(set) === 'exits') replica.exit(1, 'it gave up');
      },
    },
    onCluster: (cluster) => {
      if (findFlaw(cluster.set) === 'does not start')
        cluster.checkClocks = () => Promise.reject(new UsageError('n2 is static.'));
    },
  });
}

/** A night that is stopped after some runs, or after its first search. */
async function playNight(store: VirtualStore, count: number) {
  const system = await store.load();
  const stop = new Stop();
  const runs: string[] = [];
  const lengths: number[] = [];
  let hasSearched = false;
  const outcome = await runNight({
    results: store.results,
    systems: [system],
    source: { definition: null },
    claims: fitClaims([{ ...DEFAULT_CLAIM, faults: ['crash'] }], system, {
      durationMs: 25_000,
      isChosen: false,
    }),
    knownBugs: new Map(),
    target: [],
    version: 'v1',
    commit: null,
    command: 'nightly',
    budgetMs: 3_600_000,
    durationMs: 25_000,
    firstSeed: 1,
    stop,
    onBegin: () => {},
    onSearch: () => {
      hasSearched = true;
    },
    onRun: ({ reproducer, durationMs }, _, { verdict, speed = 1 }) => {
      lengths.push(durationMs / 1000);
      runs.push(`${reproducer ? 'replay' : 'new'} at ${speed}: ${verdict}`);
      if (runs.length === count || hasSearched) stop.set();
    },
  });
  return { ...outcome, runs, lengths };
}

test('the fifth new run keeps the true time, and only that one is made longer for it', async () => {
  const { runs, lengths } = await playNight(makeStore(null, null, '1500ms'), 6);
  expect(lengths).toEqual([25, 25, 25, 25, 39, 25]);
  expect(runs).toEqual([5, 5, 5, 5, 1, 5].map((speed) => `new at ${speed}: valid`));
});

function endNights({ results }: VirtualStore): void {
  for (const { folder, night } of readNightFolders(results))
    saveNight(folder, { ...night, endedAt: night.startedAt });
}

test('an exit on a fast clock leads the nights, until three of them were quiet', async () => {
  const store = makeStore('exits', null);
  const { runs, page, index } = await playNight(store, 3);
  expect(runs).toEqual(['new at 5: inconclusive', 'replay at 1: valid', 'new at 1: valid']);
  expect(page.sentence).toMatch(
    /^inconclusive: unexpected-exit-\w+ is in doubt \(seed \d+\): at speed 5, .*it gave up/,
  );
  expect(page).toMatchObject({ bugs: [], doubts: [{ failed: 1, runs: 2, passed: 0, needed: 3 }] });
  expect(readFileSync(index, 'utf8')).toMatch(/possible bug<\/h1>.*id="doubts".*store survives/s);
  expect(readFileSync(join(index, '..', page.doubts?.[0]?.href ?? ''), 'utf8')).toContain(
    'it gave up',
  );
  expect(readFileSync(index, 'utf8')).toContain('<h1>1 possible bug</h1>');
  store.change({ flaws: {}, operationMs: 400 });
  for (const runs of [26, 4]) {
    endNights(store);
    expect((await playNight(store, runs)).page.sentence).toBe(page.sentence);
  }
  endNights(store);
  expect((await playNight(store, 4)).page.doubts).toEqual([]);
});

test('an exit that also shows at true speed is a bug, if need be in the next night', async () => {
  const store = makeStore('exits', 'exits');
  await playNight(store, 1);
  endNights(store);
  // The first lap comes before the doubt.
  const { runs, page } = await playNight(store, 2);
  expect(runs).toEqual(['new at 5: inconclusive', 'replay at 1: violation']);
  expect(page).toMatchObject({ verdict: 'violation', bugs: [{ state: 'open' }], doubts: [] });
});

test('an outage that stays at normal speed makes the night red', async () => {
  const { page } = await playNight(makeStore('stalls', null), 1);
  expect(page.sentence).toMatch(/^violation: 1 new bug: outage/);
});

test('a store that refuses its clients at a future date is cleared, and goes on at normal speed', async () => {
  const { runs, page } = await playNight(makeStore('expires', null), 3);
  expect(runs).toEqual(['new at 5: inconclusive', 'new at 1: valid', 'new at 1: valid']);
  expect([page.bugs, page.doubts]).toEqual([[], []]);
  expect(page.leftOut?.['runs on a fast clock']).toContain('its date had run ahead');
});

test('a store that cannot follow runs in true time, and the night says why', async () => {
  const { runs, page } = await playNight(makeStore('does not start', null), 1);
  expect(runs).toEqual(['new at 1: valid']);
  expect(page.leftOut).toMatchObject({ 'runs on a fast clock': 'at speed 5, n2 is static' });
});

test.each([
  ['forgets', 'It has also failed at normal speed.'],
  [null, 'One run at normal speed has passed.'],
] as const)(
  'a wrong answer is shrunk at its speed, and tried at true speed (flaw there: %s)',
  async (slow, text) => {
    const { page, index } = await playNight(makeStore('forgets', slow), Infinity);
    const [bug] = page.bugs;
    expect(bug?.examples[0].speed).toBe(5);
    const report = readFileSync(join(index, '..', bug?.simplest?.href ?? ''), 'utf8');
    expect(report).toContain('ran 5 times as fast');
    expect(report).toContain(text);
  },
);
