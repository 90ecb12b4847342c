/** A known bug takes neither the night's time, nor the place of another bug. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listUnchecked } from '../../report/night/scope.ts';
import { listRuns } from '../../run/records/list.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { refuse } from '../../testing/virtual/server.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import { aimSearch, type ShrunkExample } from '../bugs/enter-search.ts';
import type { Bug, RunResult, Tally } from '../records.ts';

const LINK = 'https://example.com/issues/1';
const PANIC = ['panic: nil map', '', 'goroutine 1 [running]:', 'main.stop()', '\t/main.go:1'];
const SHORT = ['--duration', '30s'];
const faults = ['partition', 'crash', 'restart', 'pause'];

/** After such a stop, no read finds a value. */
function loseAfter(...kinds: readonly string[]): Flaws {
  const broken = new WeakSet<object>();
  return {
    onStop: ({ set, how }) => kinds.includes(how) && broken.add(set),
    answer: ({ f, set }, proceed) => (f === 'read' && broken.has(set) ? null : proceed()),
  };
}

test('a known loss is avoided, keeps three folders, and does not hide a loss with another trigger', async () => {
  const keys = { faults, knownBugs: { 'lost-write': LINK } };
  const store = new VirtualStore({ keys, flaws: loseAfter('crash'), operationMs: 400 });
  const { page, folder } = await store.night('20m', ...SHORT);
  expect(page.sentence).toMatch(/^valid/);
  expect(listUnchecked(page)).toContainEqual(expect.stringMatching(/skipped a fault .*: crash$/));
  expect(page.bugs[0]?.nights[0]?.failed).toBeGreaterThan(8);
  const failed = listRuns(folder).filter(({ verdict }) => verdict?.verdict === 'violation');
  // One has the bug that the night plants.
  expect(failed).toHaveLength(3 + 1);

  store.change({ build: 'worse', flaws: loseAfter('crash', 'shutdown') });
  const second = (await store.night('16m', ...SHORT)).page;
  expect(second.sentence).toBe('violation: 1 new bug: lost-write-b');
  expect(second.bugs).toMatchObject([
    {
      name: 'lost-write-b',
      resembles: 'lost-write',
      link: null,
      simplest: { faults: ['restart'] },
    },
    { name: 'lost-write', link: LINK, simplest: { faults: ['crash'] } },
  ]);
});

test('a bug with three folders still gets one for each further symptom', async () => {
  const flaws: Flaws = {
    answer: ({ f, set }, proceed) =>
      set.hasRestarted && f !== 'status'
        ? refuse(set.machine.nowMs() < 1_500_000 ? 'no quorum' : 'disk is full')
        : proceed(),
  };
  const keys = { faults: ['crash'], knownBugs: { outage: LINK } };
  const store = new VirtualStore({ keys, flaws, operationMs: 400 });
  const { folder } = await store.night('35m', ...SHORT);
  const details = listRuns(folder).flatMap(({ verdict }) => verdict?.symptom?.detail ?? []);
  expect(details.filter((detail) => detail.includes('no quorum'))).toHaveLength(3);
  expect(details.filter((detail) => detail.includes('disk is full'))).toHaveLength(1);
});

test('a search for one bug does not end with the failure of another that looks alike', () => {
  const symptoms = [{ kind: 'lost write', what: 'a', group: 'answer' }] as const;
  const makeBug = (name: string, kind: string) =>
    ({
      name,
      symptoms,
      aliases: [],
      reproducers: [{ id: name, trigger: [kind] }],
      lastSeen: '',
    }) as unknown as Bug;
  const after = (kind: string) =>
    ({ what: 'a', facts: { symptoms, faults: [kind] } }) as unknown as RunResult;
  const { isOtherBug } = aimSearch(
    { bug: 'rare', line: after('pause') } as unknown as ShrunkExample,
    [makeBug('known', 'crash'), makeBug('rare', 'pause')],
  );
  expect(isOtherBug?.(after('crash'), symptoms[0])).toBe(true);
  expect(isOtherBug?.(after('pause'), symptoms[0])).toBe(false);
});

test('a night that has replayed a bug counts the operations and faults of that run', async () => {
  const claims = [{ name: 'a', faults: ['crash'] }];
  const store = new VirtualStore({ keys: { claims }, flaws: loseAfter('crash'), operationMs: 400 });
  await store.night('3m', ...SHORT);
  store.change({ build: 'repaired', flaws: {} });
  const { page, folder } = await store.night('150s', ...SHORT);
  const { tallies } = JSON.parse(readFileSync(join(folder, 'night.json'), 'utf8'));
  const { answered, operations } = tallies.find(({ claim }: Tally) => claim === 'a');
  expect(page.bugs[0]?.proof?.passed).toBeGreaterThan(0);
  expect(answered).toBeGreaterThan(operations);
  expect(page.coverage.faults.find(({ name }) => name === 'crash')?.why).not.toBe(
    'not injected yet',
  );
});

test('a night with a known bug needs its evidence too', async () => {
  const claims = [{ name: 'a', faults: ['crash', 'partition'], evidence: { time: '1h' } }];
  const keys = { claims, knownBugs: { 'lost-write': LINK } };
  const store = new VirtualStore({ keys, flaws: loseAfter('crash'), operationMs: 400 });
  expect((await store.night('3m', ...SHORT)).page.sentence).toMatch(
    /^inconclusive: 'a' needs about .* \(seconds under test: [1-9]\d* of 3,600/,
  );
});

test('with a frequent known panic, a night collects half of its usual evidence, and reports a second flaw', {
  tags: 'nightly',
}, async () => {
  const panic: Flaws = {
    onStop: ({ how, replica }) => how === 'shutdown' && replica.exit(2, ...PANIC),
  };
  const store = new VirtualStore({ keys: { faults }, operationMs: 400 });
  const usualMs = (await store.night('10m')).page.claims[0]?.timeMs ?? 0;
  store.change({ build: 'panics', flaws: panic });
  const { name = '' } = (await store.night('10m', '--seed', '100')).page.bugs[0] ?? {};

  store.change({ build: 'still panics', keys: { faults, knownBugs: { [name]: LINK } } });
  const { page } = await store.night('10m', '--seed', '200');
  expect(page.sentence).toMatch(/^valid/);
  expect(page.claims[0]?.timeMs).toBeGreaterThan(usualMs / 2);
  expect(page.claims[0]?.faults.restart).toBeGreaterThan(0);

  // It needs the faults of the panic, and a cluster that has survived one.
  let shutdowns = new WeakMap<object, number>();
  const onStop: Flaws['onStop'] = (stop) => {
    shutdowns = shutdowns.set(
      stop.set,
      (shutdowns.get(stop.set) ?? 0) + Number(stop.how === 'shutdown'),
    );
    if (shutdowns.get(stop.set) === 2) stop.set.forget();
    return panic.onStop?.(stop);
  };
  store.change({ build: 'worse', flaws: { onStop } });
  expect((await store.night('15m', '--seed', '300')).page.sentence).toMatch(
    /^violation: 1 new bug: (lost|missed|stale)/,
  );
});

test('if a known exit keeps its node down, the run ends, and other runs bring the evidence', async () => {
  const crashed = new WeakSet<object>();
  const flaws: Flaws = {
    onStop: ({ how, replica }) => how === 'crash' && crashed.add(replica),
    onStart: ({ replica }) => crashed.has(replica) && replica.exit(2, ...PANIC),
  };
  const store = new VirtualStore({ keys: { faults }, flaws, operationMs: 400 });
  const { name = '' } = (await store.night('10m')).page.bugs[0] ?? {};
  store.change({ keys: { faults, knownBugs: { [name]: LINK } } });
  const { page } = await store.night('10m', '--seed', '100');
  expect(page.sentence).toMatch(/^valid: 1 claim passed/);
  expect(page.bugs).toMatchObject([{ name, state: 'open' }]);
});

test('a bug that was named after a farewell keeps matching, but only for one cause', async () => {
  const notes = Array.from({ length: 30 }, () => '09:30:02 INFO a socket is done');
  const exitAfter = (...causes: readonly string[]): Flaws => ({
    onStop: ({ how, replica }) =>
      how === 'shutdown' && replica.exit(134, ...causes, ...notes, '09:30:03 FATAL Exiting now'),
  });
  const keys = { claims: [{ name: 'a', faults: ['restart'] }] };
  const store = new VirtualStore({ keys, flaws: exitAfter(), operationMs: 600 });
  const listNames = async () =>
    (await store.night('100s', ...SHORT)).page.bugs.map(({ name }) => name).sort();
  const names = await listNames();
  expect(names).toHaveLength(1);
  store.change({ build: 'says why', flaws: exitAfter('09:30:01 ERROR the log has a gap') });
  expect(await listNames()).toEqual(names);
  store.change({ build: 'another bug', flaws: exitAfter('09:30:01 ERROR the term is too low') });
  expect(await listNames()).toHaveLength(2);
});

test('a known passing error that turns out to lose data stays one bug, and is announced again', async () => {
  const keys = { faults, knownBugs: { 'stale-read': LINK } };
  const crashedMs = new WeakMap<object, number>();
  const flaws: Flaws = {
    onStop: ({ set, how }) => how === 'crash' && crashedMs.set(set, set.machine.nowMs()),
    answer: ({ f, set }, proceed) =>
      f === 'read' && set.machine.nowMs() < (crashedMs.get(set) ?? -Infinity) + 4000
        ? null
        : proceed(),
  };
  const store = new VirtualStore({ keys, flaws, operationMs: 400 });
  const [{ name = '' } = {}] = (await store.night('8m', ...SHORT)).page.bugs;
  store.change({
    build: 'worse',
    flaws: loseAfter('crash'),
    keys: { faults, knownBugs: { [name]: LINK } },
  });
  const { page } = await store.night('4m', ...SHORT);
  expect(page.verdict).toBe('violation');
  expect(page.bugs).toMatchObject([{ name, worseAs: 'lost-write', link: null }]);
});
