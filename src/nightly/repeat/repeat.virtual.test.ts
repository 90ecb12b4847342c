import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { NightPage } from '../../report/night/night-page-data.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';

const SHORT = ['--duration', '30s'];
const claims = [
  {
    name: 'a',
    faults: ['crash', 'partition'],
    evidence: { operations: 50, time: '20s', faults: {} },
  },
];

/**
 * No read finds a value after the crash of a cluster that has this number, and after which its node
 * was down so long.
 */
function loseAt(number: number, downMs = 0): Flaws {
  const crashes = new WeakMap<object, number[]>();
  const broken = new WeakSet<object>();
  return {
    onStop: ({ set }) => crashes.set(set, [...(crashes.get(set) ?? []), set.machine.nowMs()]),
    onStart: ({ set }) => {
      const times = crashes.get(set) ?? [];
      if (times.length >= number && set.machine.nowMs() - (times.at(-1) ?? 0) >= downMs)
        broken.add(set);
    },
    answer: ({ f, set }, proceed) => (f === 'read' && broken.has(set) ? null : proceed()),
  };
}

async function findBug(flaws: Flaws, budget = '10m') {
  const store = new VirtualStore({ keys: { claims }, flaws, operationMs: 400 });
  const [bug] = (await store.night(budget, ...SHORT)).page.bugs;
  return { store, bug, name: bug?.name ?? '' };
}

test('a fix of a bug that needs several crashes takes as long as repeat has said', async () => {
  const { store, name } = await findBug(loseAt(4), '15m');
  store.change({ build: 'repaired', flaws: {} });
  const startMs = store.machine.nowMs();
  const { stdout } = await store.command('repeat', name);
  expect(stdout).toMatch(/^fixed: .* runs of its scenario and 2 random runs have passed$/m);
  const minutes = Number(/verifying a fix takes about (\d+) minutes/.exec(stdout)?.[1]);
  expect((store.machine.nowMs() - startMs) / 60_000 / minutes).toBeCloseTo(1, 0);
});

test('a change that only spoils the times of a scenario is no fix', async () => {
  const { store, bug, name } = await findBug(loseAt(1));
  expect(bug?.proof).toMatchObject({ source: 'simplest' });
  // As after a longer timeout, the times of the scenario no longer trigger it.
  store.change({ build: 'half repaired', flaws: loseAt(1, 2500) });
  expect(await store.ask('repeat', name)).toMatchObject({ result: 'reproduced' });
});

test("the user's own scenario verifies a fix, but only once it has shown the bug", async () => {
  const { store, name } = await findBug(loseAt(1), '100s');
  const file = join(store.results, 'mine.yaml');
  writeFileSync(file, 'name: mine\nrun: { duration: 15s }\nsteps:\n  - { crash: n2, for: 1s }\n');
  const repeat = async () => (await store.command('repeat', name, '--scenario', file)).stdout;

  store.change({ build: 'repaired', flaws: {} });
  expect(await repeat()).toMatch(/^cannot tell yet: .* with the code that failed$/m);
  store.change({ build: 'first', flaws: loseAt(1) });
  expect(await repeat()).toMatch(/^reproduced: .* 5 of 5 runs of your scenario$/m);
  store.change({ build: 'repaired', flaws: {} });
  expect(await repeat()).toMatch(/^fixed: .* runs of your scenario/m);
  expect((await store.ask<NightPage>('bugs')).bugs).toMatchObject([{ name, state: 'fixed' }]);
});

test('a short budget gains a pass with each call, says that it is too short, and a short night makes a fresh run', async () => {
  const { store, name } = await findBug(loseAt(1));
  store.change({ build: 'repaired', flaws: {} });
  for (const passed of [1, 2]) {
    const { stdout, stderr } = await store.command('repeat', name, '--budget', '5s', '--json');
    expect(stderr).toMatch(/One run takes about \d:\d\d, which is more than --budget/);
    expect(JSON.parse(stdout)).toMatchObject({ runs: 1, passed });
  }
  store.change({ build: 'later' });
  expect((await store.night('100s', ...SHORT)).page.claims[0]?.runs).toBe(1);
});

test('the runs for one bug also verify a second bug that its scenario has shown', async () => {
  const loss = loseAt(1);
  const onStart: Flaws['onStart'] = (start) => {
    loss.onStart?.(start);
    if (start.replica.starts > 1) start.replica.print('ERROR digest mismatch');
  };
  const keys = { claims, logFindings: ['digest mismatch'] };
  const store = new VirtualStore({ keys, flaws: { ...loss, onStart }, operationMs: 400 });
  await store.night('10m', ...SHORT);
  store.change({ build: 'repaired', flaws: {} });
  expect(await store.ask('repeat', 'lost-write', '--budget', '2h')).toMatchObject({
    result: 'fixed',
  });
  const { bugs } = await store.ask<NightPage>('bugs');
  expect(bugs.map(({ state }) => state)).toEqual(['fixed', 'fixed']);
});
