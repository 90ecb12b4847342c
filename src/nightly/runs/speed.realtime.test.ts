import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Json } from '../../../checker/history/event.ts';
import { UsageError } from '../../base/errors.ts';
import { ExitError } from '../../base/exits/exit-errors.ts';
import type { System } from '../../contract/system.ts';
import { Stop } from '../../run/stop.ts';
import { fakeStore } from '../../run/testing/fake-store.ts';
import { DEFAULT_CLAIM } from '../claims/claim.ts';
import { fitClaims } from '../claims/read-claims.ts';
import { runNight } from '../night.ts';
import { readNightFolders, saveNight } from '../night-folder.ts';

type Flaw = 'exits' | 'forgets' | 'does not start' | null;

/** Counts as a store in containers with `speed: 5`, but takes no real time. It exits or forgets at a crash. */
function makeStore(fast: Flaw, slow: Flaw): System {
  const values = new Map<unknown, Json>();
  const { maxLatency: _, ...plain } = fakeStore(() => ({ f, key, value = null }) => {
    const old = values.get(key) ?? null;
    if (f === 'read') return { type: 'ok', value: old };
    const [expected, next = null] = f === 'cas' ? (value as Json[]) : [old, value];
    if (expected !== old) return { type: 'fail', value, error: 'mismatch' };
    values.set(key, next);
    return { type: 'ok', value };
  });
  return {
    ...plain,
    cluster: 'docker',
    speed: 5,
    electionTimeoutMs: 750,
    servesWithMajority: false,
    workloads: ['register'],
    abilities: new Set(['crash']),
    makeCluster: (config) => {
      values.clear();
      const flaw = config.speed ? fast : slow;
      const cluster = plain.makeCluster(config);
      const crash = cluster.crash.bind(cluster);
      if (flaw === 'does not start')
        cluster.start = () => Promise.reject(new UsageError('n2 is static.'));
      const failure = new Promise<Error>((fail) => {
        cluster.crash = async (node) => {
          await crash(node);
          if (flaw === 'forgets') values.clear();
          if (flaw === 'exits')
            fail(new ExitError(node, { what: 'it gave up', hasExited: true, output: [] }));
        };
      });
      return Object.assign(cluster, { failure });
    },
  };
}

function makeResults(): string {
  const results = mkdtempSync(join(tmpdir(), 'splitbrain-night-'));
  onTestFinished(() => rmSync(results, { recursive: true }));
  return results;
}

/** A night that is stopped after some runs, or after its first search. */
async function playNight(system: System, count: number, results = makeResults()) {
  const stop = new Stop();
  const runs: string[] = [];
  const lengths: number[] = [];
  let hasSearched = false;
  const outcome = await runNight({
    results,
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
  const { runs, lengths } = await playNight(
    { ...makeStore(null, null), electionTimeoutMs: 1500 },
    6,
  );
  expect(lengths).toEqual([25, 25, 25, 25, 39, 25]);
  expect(runs).toEqual([5, 5, 5, 5, 1, 5].map((speed) => `new at ${speed}: valid`));
});

test('an exit that needs the fast clock is shown, is no bug, and leaves time for evidence', async () => {
  const { runs, page, index } = await playNight(makeStore('exits', null), 3);
  expect(runs).toEqual(['new at 5: inconclusive', 'replay at 1: valid', 'new at 1: valid']);
  expect(page.bugs).toEqual([]);
  expect(readFileSync(index, 'utf8')).toContain('it gave up');
});

test('an exit that also shows at true speed is a bug, if need be in the next night', async () => {
  const [store, results] = [makeStore('exits', 'exits'), makeResults()];
  await playNight(store, 1, results);
  for (const { folder, night } of readNightFolders(results))
    saveNight(folder, { ...night, endedAt: night.startedAt });
  const { runs, page } = await playNight(store, 1, results);
  expect(runs).toEqual(['replay at 1: violation']);
  expect(page).toMatchObject({ verdict: 'violation', bugs: [{ state: 'open' }] });
});

test('a store that cannot follow runs in true time, and the night says why', async () => {
  const { runs, page } = await playNight(makeStore('does not start', null), 1);
  expect(runs).toEqual(['new at 1: valid']);
  expect(page.leftOut).toMatchObject({ 'runs on a fast clock': 'at speed 5, n2 is static' });
});

test.each([
  ['forgets', 'It has also failed at true speed.'],
  [null, 'One run at true speed has passed.'],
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
