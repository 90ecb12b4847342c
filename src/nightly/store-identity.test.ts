import { mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readAllPastNights, readPastNights } from './ledger/past-nights.ts';
import { makeNightFolder, saveNight } from './night-folder.ts';
import { listNights } from './pages/list-nights.ts';
import type { NightRecord } from './records.ts';
import { mergeShards } from './shards/merge.ts';
import { recordStore, type StoreIdentity } from './store-identity.ts';
import { makePromises, nightOf, PROMISE } from './testing/nights.ts';

const BUNDLED = { name: 'raft-kv', definition: null };

let root: string;
let results: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'splitbrain-stores-'));
  results = join(root, 'results');
});
afterEach(() => rmSync(root, { recursive: true }));

/** A user's store with the name of the bundled one. */
function makeStore(folder: string): StoreIdentity {
  const definition = join(root, folder, 'splitbrain.yaml');
  mkdirSync(join(root, folder));
  writeFileSync(definition, 'name: raft-kv\nnode: ./mine\n');
  return { name: 'raft-kv', definition };
}

function addNight(number: number, store: StoreIdentity | null, more: Partial<NightRecord> = {}) {
  const { night } = nightOf(number, { system: 'raft-kv', ...more });
  const folder = makeNightFolder(results, night.startedAt);
  saveNight(folder, { ...night, ...(store && recordStore(store, folder)) });
}

const numbersOf = (store: StoreIdentity) =>
  readPastNights(results, store).nights.map(({ night }) => night.number);

it('stores of the same name have their own nights', () => {
  const stores = [BUNDLED, makeStore('one'), makeStore('two')];
  for (const [i, store] of stores.entries()) addNight(i + 1, store);
  expect(stores.map(numbersOf)).toEqual([[1], [2], [3]]);
  expect(new Set(listNights(results).map(({ store }) => store)).size).toBe(3);
});

it('a store keeps its nights when it moves', () => {
  addNight(1, makeStore('one'));
  renameSync(join(root, 'one'), join(root, 'moved'));
  const moved = { name: 'raft-kv', definition: join(root, 'moved', 'splitbrain.yaml') };
  expect([moved, BUNDLED].map(numbersOf)).toEqual([[1], []]);
});

it('a store keeps its nights under a new name, and a store with its old name gets none', () => {
  const [one, two] = [makeStore('one'), makeStore('two')];
  addNight(1, two);
  addNight(2, one);
  writeFileSync(one.definition ?? '', 'name: better\nnode: ./mine\n');
  const renamed = { ...one, name: 'better' };
  expect([renamed, two].map(numbersOf)).toEqual([[2], [1]]);
  addNight(3, renamed);
  expect(new Set(listNights(results).map(({ store }) => store)).size).toBe(2);
});

it('a store keeps its nights when it moves, and another one takes its place', () => {
  const { definition } = makeStore('one');
  addNight(1, { name: 'raft-kv', definition });
  writeFileSync(definition ?? '', 'name: other\nnode: ./mine\n');
  expect(numbersOf(makeStore('moved'))).toEqual([1]);
});

it('nights of older versions tested the bundled store if they have its version', () => {
  addNight(1, null, { version: 'splitbrain-node:0123456789ab' });
  addNight(2, null, { version: 'mine (0123456789ab)' });
  expect([BUNDLED, makeStore('one')].map(numbersOf)).toEqual([[1], [2]]);
});

it('shards of a store are not merged into a night of another one of the same name', () => {
  addNight(1, BUNDLED, { shard: { index: 1, count: 1 } });
  const request = { results, folders: [results], claims: [PROMISE], command: '' };
  expect(() =>
    mergeShards({ ...request, store: { ...makeStore('one'), ...makePromises() } }),
  ).toThrow('the shards tested another store that is named raft-kv.');
});

it('a program keeps its nights under each spelling of its path, and other programs get none', () => {
  for (const name of ['kv.js', 'other.js']) writeFileSync(join(root, name), '');
  symlinkSync(root, join(root, 'link'));
  const program = (node: string) => ({ name: 'kv', definition: null, node });
  const path = relative('', join(root, 'kv.js'));
  addNight(1, program(`${path} fast`));
  addNight(2, null, { system: 'kv', definition: null, node: `${path} safe` });
  for (const spelled of [`./${path}`, `'${root}/kv.js' `, `${root}/link/kv.js`])
    expect(['fast', 'safe', ''].map((mode) => numbersOf(program(`${spelled} ${mode}`)))).toEqual([
      [1],
      [2],
      [],
    ]);
  expect(numbersOf(program(`${root}/other.js fast`))).toEqual([]);
});

it('a store with a new name and folder keeps its nights by its code, also when it moves back', () => {
  const one = { ...makeStore('one'), fingerprint: 'same' };
  const copy = { ...makeStore('copy'), name: 'copy', fingerprint: 'same' };
  addNight(1, one);
  expect(numbersOf(copy)).toEqual([]);
  renameSync(join(root, 'one'), join(root, 'moved'));
  const moved = { ...one, name: 'better', definition: join(root, 'moved', 'splitbrain.yaml') };
  expect([moved, { ...moved, fingerprint: 'other' }].map(numbersOf)).toEqual([[1], []]);
  addNight(2, moved, { ledger: readPastNights(results, moved).ledger });
  expect(readAllPastNights(results).map(({ ledger }) => ledger.number)).toEqual([2]);
  renameSync(join(root, 'moved'), join(root, 'one'));
  expect(readPastNights(results, one).ledger.number).toBe(2);
});
