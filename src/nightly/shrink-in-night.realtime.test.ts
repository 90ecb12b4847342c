import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { Json } from '../../checker/history/event.ts';
import { readVerdictFile } from '../run/records/folder.ts';
import { listRuns } from '../run/records/list.ts';
import { Stop } from '../run/stop.ts';
import { fakeStore } from '../run/testing/fake-store.ts';
import { DEFAULT_CLAIM } from './claims/claim.ts';
import { keepBooks } from './ledger/books.ts';
import { runNight } from './night.ts';
import { readNightFolders } from './night-folder.ts';

const results = mkdtempSync(join(tmpdir(), 'splitbrain-night-'));
afterAll(() => rmSync(results, { recursive: true }));

const values = new Map<unknown, Json>();
const { maxLatency: _, ...plain } = fakeStore(() => {
  values.clear();
  return ({ f, key, value = null }) => {
    const old = values.get(key) ?? null;
    if (f === 'read') return { type: 'ok', value: old };
    const [expected, next = null] = f === 'cas' ? (value as Json[]) : [old, value];
    if (expected !== old) return { type: 'fail', value, error: 'mismatch' };
    values.set(key, next);
    return { type: 'ok', value };
  };
});

/** Forgets everything when a node crashes. It counts as a store that no seed repeats, but takes no real time. */
const forgetful: typeof plain = {
  ...plain,
  cluster: 'processes',
  workloads: ['register'],
  abilities: new Set(['block', 'crash', 'pause']),
  makeCluster: (config) => {
    const cluster = plain.makeCluster(config);
    const crash = cluster.crash?.bind(cluster);
    cluster.crash = async (...nodes) => {
      values.clear();
      await crash?.(...nodes);
    };
    return cluster;
  },
};

test('a night ends the run with a new bug early, shrinks it, and measures it with the short scenario', async () => {
  const stop = new Stop();
  let searches = 0;
  const { page, folder } = await runNight({
    results,
    systems: [forgetful],
    source: { definition: null },
    claims: [{ ...DEFAULT_CLAIM, faults: ['partition', 'pause', 'crash'] }],
    knownBugs: new Map(),
    target: [],
    version: 'v1',
    commit: null,
    command: 'nightly',
    budgetMs: 3_600_000,
    durationMs: 120_000,
    firstSeed: 1,
    stop,
    onBegin: () => {},
    onSearch: () => searches++,
    onRun: () => searches > 0 && stop.set(),
  });
  const [bug] = page.bugs;
  expect(bug).toMatchObject({ simplest: { faults: ['crash'], isMinimal: true }, shrink: null });
  expect(bug?.proof).toMatchObject({ source: 'simplest', failed: 5, runs: 5 });

  // The stored night says the same.
  const [stored] = keepBooks(readNightFolders(results)).ledger.bugs;
  expect(stored?.faults).toEqual(['crash']);
  expect(stored?.reproducers.map(({ source }) => source).sort()).toEqual([
    'claim',
    'original',
    'simplest',
  ]);
  const [first = '', second = ''] =
    stored?.examples.map(({ run }) => join(folder, run ?? '')) ?? [];
  expect(readFileSync(join(first, 'shrunk/scenario.yaml'), 'utf8')).toContain('5 of 5 runs');
  expect(existsSync(join(results, stored?.simplest?.run ?? '', 'report.html'))).toBe(true);
  expect(listRuns(folder)).toHaveLength(2);

  expect(readVerdictFile(first)?.phases.at(-1)?.name).toBe('final');
  expect(readVerdictFile(first)?.ending.atNs).toBeLessThan(60e9);
  // A known bug may hide another one, so it ends no run.
  expect(readVerdictFile(second)?.ending.atNs).toBeGreaterThan(120e9);
});
