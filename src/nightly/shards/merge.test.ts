import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { thisProcess } from '../../base/process-identity.ts';
import { readPastNights } from '../ledger/past-nights.ts';
import { saveFailures, saveNight } from '../night-folder.ts';
import type { NightRecord } from '../records.ts';
import type { StoreIdentity } from '../store-identity.ts';
import {
  lineOf,
  makePromises,
  nightOf,
  PROMISE,
  tallyOf,
  VALID,
  VIOLATION,
} from '../testing/nights.ts';
import { mergeShards } from './merge.ts';

let folder: string;
let store: StoreIdentity;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-merge-'));
  store = { name: 'store', definition: join(folder, 'splitbrain.yaml') };
  writeFileSync(join(folder, 'splitbrain.yaml'), 'name: store');
});
afterEach(() => rmSync(folder, { recursive: true }));

const merge = () => {
  const [results, shards] = ['results', 'shards'].map((name) => join(folder, name));
  return mergeShards({
    results: results ?? '',
    folders: [shards ?? ''],
    store: { ...store, ...makePromises(PROMISE) },
    command: 'merge',
  });
};

/** Writes what a shard of two left behind, with half of the evidence. */
function shard(
  index: number,
  changes: Partial<NightRecord> = {},
  failures = [] as ReturnType<typeof lineOf>[],
): string {
  const half = { ...VALID, operations: 50, timeMs: 30_000, faults: { crash: 1 } };
  const { night } = nightOf(1, {
    startedAt: `2026-01-01T01:00:0${index}Z`,
    command: `npx splitbrain nightly --shard ${index}/2`,
    shard: { index, count: 2 },
    tallies: [tallyOf(PROMISE, half)],
    ...changes,
  });
  const path = join(folder, 'shards', `night-${night.startedAt}`);
  mkdirSync(path, { recursive: true });
  saveNight(path, night);
  saveFailures(path, failures);
  return path;
}

describe('merging the shards of a night', () => {
  it('adds up their evidence to one night, which the next one remembers', () => {
    shard(1);
    shard(2);
    expect(merge().page.verdict).toBe('valid');
    const [night, ...others] = readPastNights(join(folder, 'results'), store).nights;
    expect(others).toEqual([]);
    expect(night?.night).toMatchObject({ number: 1, verdict: 'valid', spentMs: 7_200_000 });
  });

  it('shows failures of every shard, with their reports', () => {
    shard(1);
    const tallies = [tallyOf(PROMISE, VIOLATION)];
    const run = join(shard(2, { tallies }, [lineOf(3, { run: 'seed3' })]), 'seed3');
    mkdirSync(run);
    writeFileSync(join(run, 'report.html'), '');
    const { page, folder: merged } = merge();
    expect(page.verdict).toBe('violation');
    expect(existsSync(join(merged, page.bugs[0]?.examples[0].href ?? 'missing'))).toBe(true);
  });

  it('is an error if a shard died, until it has run again', () => {
    shard(1);
    const again = 'Run it again, then merge again: npx splitbrain nightly --shard 2/2';
    expect(merge().page.sentence).toBe(`error: shard 2/2 did not finish. ${again}`);
    shard(2, { endedAt: null });
    expect(merge().page.verdict).toBe('error');
    shard(2, { startedAt: '2026-01-01T09:00:00Z' });
    const { page } = merge();
    expect(page.verdict).toBe('valid');
    expect(page.claims[0]?.runs).toBe(2);
    expect(page.nights).toHaveLength(1);
  });

  it('refuses shards that do not belong together', () => {
    expect(merge).toThrow(/there are no shards in/);
    shard(1, { system: 'other' });
    expect(merge).toThrow(/the shards tested other, not store\. Name the store with --system/);
    shard(1);
    shard(2, { version: 'v2' });
    expect(merge).toThrow(/tested different versions of the store/);
    shard(2, { shard: { index: 2, count: 3 } });
    expect(merge).toThrow(/have different shard counts/);
    shard(2, { endedAt: null, harness: thisProcess() });
    expect(merge).toThrow(/is still working on/);
  });
});
