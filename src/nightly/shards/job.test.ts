import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { saveNight } from '../night-folder.ts';
import type { NightRecord } from '../records.ts';
import { makePromises, nightOf, PROMISE } from '../testing/nights.ts';
import { markIfFailed, waitForShards } from './job.ts';
import { mergeShards } from './merge.ts';

let results: string;
beforeEach(() => {
  results = mkdtempSync(join(tmpdir(), 'splitbrain-'));
});
afterEach(() => rmSync(results, { recursive: true }));

function saveShard(index: number, changes: Partial<NightRecord> = {}): string {
  const folder = join(results, `night-${index}`);
  mkdirSync(folder, { recursive: true });
  const shard = { index, count: 2, job: 'a' };
  saveNight(folder, nightOf(1, { shard, definition: null, ...changes }).night);
  return folder;
}

const wait = (onWait: (indexes: readonly number[]) => void) =>
  waitForShards({ results, job: 'a', count: 2 }, Number.POSITIVE_INFINITY, onWait);

it('waits for a shard that has not begun', async () => {
  saveShard(1);
  const folders = await wait((indexes) => indexes.map((index) => saveShard(index)));
  expect(folders).toEqual([join(results, 'night-1'), join(results, 'night-2')]);
});

it('does not wait for a shard that has failed, and the night says why it did', async () => {
  markIfFailed(saveShard(1));
  markIfFailed(saveShard(2, { endedAt: null, verdict: 'error', summary: 'no start' }));
  const folders = await wait(() => expect.unreachable());
  const store = { name: 'store', definition: null };
  const { page } = mergeShards({
    results,
    folders,
    store: { ...store, ...makePromises(PROMISE) },
    command: '',
  });
  expect(page.sentence).toBe('error: shard 2/2 did not finish: no start');
});
