import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { thisProcess } from '../base/process-identity.ts';
import { temporaryFolder } from '../cli/testing/command.ts';
import {
  hasRoomForFailure,
  pruneValidRuns,
  readNightFolder,
  saveFailures,
  saveNight,
} from './night-folder.ts';
import { listNights } from './pages/list-nights.ts';
import type { NightRecord } from './records.ts';
import { lineOf, nightOf, PROMISE, tallyOf, VALID } from './testing/nights.ts';

it('removes the oldest valid runs beyond the limit, and no failures', () => {
  const { path, remove } = temporaryFolder();
  const nights = [1, 2, 3].map((number) => {
    const folder = join(path, `night-${number}`);
    for (const run of ['good', 'bad']) {
      mkdirSync(join(folder, run), { recursive: true });
      writeFileSync(join(folder, run, 'history.jsonl'), 'x'.repeat(100));
    }
    return { name: `night-${number}`, validRuns: ['good'], folder };
  });
  pruneValidRuns(path, nights, 250);
  const left = (run: string) => nights.map(({ folder }) => existsSync(join(folder, run)));
  expect(left('good')).toEqual([false, true, true]);
  expect(left('bad')).toEqual([true, true, true]);
  remove();
});

it('lists nights by their start, with shards and those that are going on', () => {
  const results = mkdtempSync(join(tmpdir(), 'splitbrain-nights-'));
  const save = (name: string, number: number, changes: Partial<NightRecord>) => {
    mkdirSync(join(results, name));
    saveNight(join(results, name), nightOf(number, changes).night);
  };
  save('night-a', 2, { endedAt: null, harness: thisProcess() });
  save('night-b', 1, { endedAt: null, shard: { index: 2, count: 3 } });
  mkdirSync(join(results, 'night-damaged'));
  const nights = listNights(results).map(({ subject, isRunning }) => [subject, isRunning]);
  expect(nights).toEqual([
    ['store, shard 2/3', false],
    ['store', true],
  ]);
  rmSync(results, { recursive: true });
});

it('reads what an older night left out, and which rules its passes lacked', () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-night-'));
  const old = {
    leftOut: { skew: 'no library' },
    trials: [{ withoutRule: { 'broken invariant': 3 } }],
  };
  saveNight(folder, nightOf(1, old as unknown as Partial<NightRecord>).night);
  expect(readNightFolder(folder)?.night).toMatchObject({
    coverage: { skew: { missing: 'no library' } },
    trials: [{ without: { 'rules of Raft': 3 } }],
  });
  rmSync(folder, { recursive: true });
});

it('knows claims again whose names had line breaks when they were recorded', () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-night-'));
  const claim = 'Reads by lease\n';
  const tallies = [tallyOf({ ...PROMISE, name: claim }, VALID)];
  saveNight(folder, nightOf(1, { tallies }).night);
  saveFailures(folder, [lineOf(1, { claim })]);
  const stored = readNightFolder(folder);
  expect(stored?.night.tallies[0]?.claim).toBe('Reads by lease');
  expect(stored?.failures[0]?.claim).toBe('Reads by lease');
  rmSync(folder, { recursive: true });
});

it('has room for failures until those that were kept reach the limit', () => {
  const { path, remove } = temporaryFolder();
  mkdirSync(join(path, 'bad'));
  writeFileSync(join(path, 'bad', 'history.jsonl'), 'x'.repeat(100));
  const kept = [{ run: 'bad' }, { run: null }, { run: 'gone' }];
  expect([101, 100].map((bytes) => hasRoomForFailure(path, kept, bytes))).toEqual([true, false]);
  remove();
});
