import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { toKind } from '../../nemesis/faults/list.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { refuse } from '../../testing/virtual/server.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import { planRun } from '../plan/plan.ts';
import type { VerdictFile } from '../records/results.ts';

const AGED = { seed: 3, upgrade: 'release=1..2', durationMs: 40_000 };
const FAULTS = ['crash', 'replace-node', 'compact'].map(toKind);

function makeStore(flaws: Flaws = {}) {
  const offers = ['leads', 'faults', 'retireNode', 'enrollNode', 'promoteNode'] as const;
  return new VirtualStore({ offers, flaws });
}

function listEarly({ faults }: VerdictFile) {
  return faults.slice(0, 6).map(({ kind, nodes, hadEffect }) => `${kind} ${nodes} ${hadEffect}`);
}

test('every second seed of an upgrade with replacements has steps before it', async () => {
  const system = await makeStore().load();
  const count = (options: object, seeds = [0, 1, 2, 3, 4, 5, 6, 7]) =>
    seeds.filter((seed) =>
      planRun({ ...AGED, system, faults: FAULTS, seed, ...options }).scenario.steps.some(
        ({ isBeforeUpgrade }) => isBeforeUpgrade,
      ),
    ).length;
  expect(count({})).toBe(4);
  expect(count({}, [1, 3, 5, 7])).toBe(2);
  expect(count({ upgrade: undefined })).toBe(0);
  expect(count({ faults: ['crash', 'compact'] })).toBe(0);
});

test.each([
  ['chains', FAULTS],
  ['a drawn scenario', ['replace-node', 'compact']],
])('each node is replaced before %s and the rollout, also in a replay', async (_, faults) => {
  const store = makeStore();
  const first = await store.run({ ...AGED, faults });
  const scenario = join(first.folder, 'scenario.json');
  const replay = await store.ask<VerdictFile>('run', '--scenario', scenario);
  for (const verdict of [first.verdict, replay]) {
    expect(verdict.sentence).toMatch(/^valid: .*all nodes moved from 1 to 2/);
    expect(listEarly(verdict)).toEqual(
      ['replace-node', 'compact'].flatMap((kind) => [1, 2, 3].map((n) => `${kind} ${n} true`)),
    );
    const agedNs = verdict.faults[5]?.endNs ?? Infinity;
    const later = verdict.faults.slice(6).flatMap(({ startNs }) => startNs ?? []);
    expect(Math.min(...later)).toBeGreaterThanOrEqual(agedNs);
  }
});

test('a release that cannot start after two replacements is found, and the run shrinks', async () => {
  const promoted = new WeakMap<object, Set<string>>();
  const store = makeStore({
    answer: ({ f, key, set }, proceed) => {
      if (f === 'promoteNode') promoted.set(set, new Set(promoted.get(set)).add(key));
      return proceed();
    },
    onStart: ({ replica, set }) =>
      replica.release === '2' &&
      (promoted.get(set)?.size ?? 0) >= 2 &&
      replica.exit(1, 'too many learners'),
  });
  const { verdict, folder } = await store.run({ ...AGED, faults: FAULTS });
  expect(verdict.sentence).toMatch(/^violation: failed restart: .*too many learners/);
  await store.command('shrink', folder, '--budget', '30m');
  const shrunk = readFileSync(join(folder, 'shrunk', 'scenario.yaml'), 'utf8');
  expect(shrunk).toContain('replace-node');
});

test('no node is stopped after a replacement that has not finished', async () => {
  const store = makeStore({
    answer: ({ f }, proceed) => (f === 'promoteNode' ? refuse('not yet') : proceed()),
  });
  const { verdict } = await store.run({ ...AGED, faults: FAULTS });
  expect(verdict.faults).toMatchObject([{ kind: 'replace-node', isUnfinished: true }]);
  expect(verdict.verdict).not.toBe('valid');
});

test.each([
  [{ 'before-upgrade': true, 'upgrade-node': 'n1' }, 'cannot come before'],
  [{ steps: [{ 'before-upgrade': true, 'replace-node': 'n1' }] }, 'within another step'],
])('%j is refused', async (step, message) => {
  await expect(makeStore().run({ ...AGED, steps: [step] })).rejects.toThrow(message);
});

test('a classic meets nodes with different releases, and its run ends with its rounds', async () => {
  const options = ['--scenario', 'deposed-read', '--upgrade', 'release=1..2', '--seed', '1'];
  const { sentence, faults } = await makeStore().ask<VerdictFile>('run', ...options);
  expect(sentence).toMatch(/^valid: .*all nodes moved from 1 to 2/);
  const listStarts = (kind: string) =>
    faults.filter((fault) => fault.kind === kind).map(({ startNs }) => startNs ?? 0);
  const [moves, cuts] = [listStarts('upgrade-node'), listStarts('partition')];
  expect(cuts.some((ns) => ns > Math.min(...moves) && ns < Math.max(...moves))).toBe(true);
});
