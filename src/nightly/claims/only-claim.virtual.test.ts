/** `nightly --claim` tests one claim, and says nothing about the others. */
import { expect, test } from 'vitest';
import type { NightPage } from '../../report/night/night-page-data.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import { readNightFolder } from '../night-folder.ts';
import { readRuns } from '../run-list.ts';
import { PLANTED_BUG } from './claim.ts';

const SHORT = ['--duration', '30s'];
const evidence = { operations: 50, time: '20s', faults: {} };
// They have the same settings, so each would pass for the successor of the other.
const PAUSES = { name: 'Survives pauses', faults: ['pause'], evidence };
const CRASHES = { name: 'Survives crashes', faults: ['crash'], evidence };
const LOCAL = { name: 'Local reads', set: { reads: 'local' }, expect: 'violation' };
const LOSS: Flaws = { onStop: ({ set, how }) => how === 'crash' && set.forget() };

function makeStore(claims: readonly object[], flaws: Flaws = {}): VirtualStore {
  return new VirtualStore({ keys: { claims }, flaws, operationMs: 300 });
}

async function readClaim(store: VirtualStore, name: string) {
  const { claims } = await store.ask<NightPage>('claims');
  const { history: _, before: __, ...row } = claims.find((claim) => claim.name === name) ?? {};
  return row;
}

async function readBugs(store: VirtualStore) {
  const { bugs } = await store.ask<NightPage>('bugs');
  return bugs.map(({ name, state, claims, rate, isQuiet, fixedIn }) => {
    return { name, state, claims, rate, isQuiet, fixedIn };
  });
}

function listTestedClaims(folder: string): readonly string[] {
  return [...new Set(readRuns(folder).map(({ claim }) => claim))].sort();
}

test('an unknown name is a usage error that lists the claims', async () => {
  const store = makeStore([PAUSES, CRASHES]);
  for (const name of ['survives pases', 'pauses']) {
    const { exitCode, stderr } = await store.command('nightly', '--claim', name);
    expect(exitCode).toBe(64);
    expect(stderr.replaceAll(/\s+/g, ' ')).toContain(
      "Did you mean 'Survives pauses'? Choose from 'Survives pauses', 'Survives crashes'.",
    );
  }
  expect((await store.command('nightly', '--claim', '')).exitCode).toBe(64);
});

test('the other claim and its bug stay as they were, also on a new version', async () => {
  const store = makeStore([PAUSES, CRASHES], LOSS);
  await store.night('6m', ...SHORT);
  const [claim, bugs] = [await readClaim(store, CRASHES.name), await readBugs(store)];
  expect(bugs).toMatchObject([{ name: 'lost-write', state: 'open', claims: [CRASHES.name] }]);

  for (const build of ['first', 'second', 'second', 'second']) {
    store.change({ build, flaws: build === 'first' ? LOSS : {} });
    const { page, folder } = await store.night('2m', ...SHORT, '--claim', ' survives  PAUSES');
    expect(page).toMatchObject({
      sentence: expect.stringMatching(
        /^valid: only 'Survives pauses' was tested; 1 claim passed; survived \d of 2 classics$/,
      ),
      claims: [{ name: PAUSES.name }],
      skippedClaims: [CRASHES.name],
      plantedBug: { isFound: true },
      bugs: [],
    });
    expect(page.command).toContain("--claim 'Survives pauses'");
    expect(readNightFolder(folder)?.night.headline).toMatch(/^Only 'Survives pauses'/);
    expect(listTestedClaims(folder)).toEqual([PLANTED_BUG.name, PAUSES.name]);
    expect(await readBugs(store)).toEqual(bugs);
    expect(await readClaim(store, CRASHES.name)).toMatchObject(claim);
  }
  expect((await store.command('claims')).stdout).toMatch(/last tested on another version: .*first/);

  store.change({ build: 'third', flaws: LOSS });
  const { page } = await store.night('4m', ...SHORT);
  expect(page.sentence).toBe('violation: no new bug; still open: lost-write');
  expect(page.claims[1]).toMatchObject({ state: 'refuted', before: 'refuted' });
  expect(page.bugs[0]?.nights.map(({ state }) => state)).not.toContain('fixed');
});

test('the chosen claim gets its bugs found, and their fixes verified', async () => {
  const store = makeStore([PAUSES, CRASHES], LOSS);
  const only = [...SHORT, '--claim', CRASHES.name];
  expect((await store.night('5m', ...only)).page.sentence).toBe(
    "violation: only 'Survives crashes' was tested; 1 new bug: lost-write",
  );
  expect(await readClaim(store, PAUSES.name)).toMatchObject({ state: 'not shown', runs: 0 });
  store.change({ build: 'repaired', flaws: {} });
  expect((await store.night('10m', ...only)).page.sentence).toMatch(/^valid: .*fixed: lost-write$/);
});

test('a claim that expects a violation is skipped too, and the planted bug replaces it', async () => {
  const store = makeStore([PAUSES, LOCAL]);
  await store.night('3m', ...SHORT);
  const local = await readClaim(store, LOCAL.name);
  expect(local).toMatchObject({ state: 'refuted' });

  const { page, folder } = await store.night('2m', ...SHORT, '--claim', PAUSES.name);
  expect(page).toMatchObject({ verdict: 'valid', plantedBug: { isFound: true } });
  expect(listTestedClaims(folder)).toEqual([PLANTED_BUG.name, PAUSES.name]);
  expect(await readClaim(store, LOCAL.name)).toEqual(local);

  const check = await store.night('2m', ...SHORT, '--claim', LOCAL.name);
  expect(check.page).toMatchObject({ verdict: 'valid', plantedBug: null });
  expect(listTestedClaims(check.folder)).toEqual([LOCAL.name]);
});

test('shards must have tested the same claim', async () => {
  const store = makeStore([PAUSES, CRASHES]);
  const runShard = (shard: string, { name }: typeof PAUSES) =>
    store.night('2m', ...SHORT, '--shard', shard, '--claim', name);
  await runShard('1/2', PAUSES);
  await runShard('2/2', CRASHES);
  expect((await store.command('nightly merge', store.results)).stderr).toMatch(
    /different\s+claims/,
  );
  await runShard('2/2', PAUSES);
  expect((await store.command('nightly merge', store.results)).stdout).toMatch(
    /^valid: only 'Survives pauses' was tested/,
  );
});
