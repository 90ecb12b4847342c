import { expect, test } from 'vitest';
import { at, crash, runFaults } from '../../testing/run-faults.ts';

const step = (kind: 'replace-node' | 'upgrade-node', node: number, atMs: number) => ({
  ...at(atMs, 100, `f${atMs}`),
  kind,
  target: { node },
});
const REPLACEMENTS = [step('replace-node', 1, 100), step('replace-node', 2, 200)];
const UPGRADE = { releases: ['old', 'new'], endMs: 3000 };

/** Also returns the calls that concern disks and releases. */
async function run(...args: Parameters<typeof runFaults>) {
  const result = await runFaults(...args);
  return {
    ...result,
    calls: result.cluster.calls.filter((call) => /^(wipe|joined|give)/.test(call)),
  };
}

test('a second disk is wiped only after the first node has joined, and the last one joins after the phase', async () => {
  const { calls, records } = await run(REPLACEMENTS, { endMs: 1500 });
  expect(calls).toEqual(['wipe 1', 'joined 1', 'wipe 2', 'joined 2']);
  expect(records.map(({ what }) => what)).toEqual(['replaced n1', 'replaced n2']);
});

test('nothing follows a replacement that does not finish', async () => {
  const { calls, records } = await run(REPLACEMENTS, { ...UPGRADE, flaws: { joinMs: Infinity } });
  expect(calls).toEqual(['wipe 1']);
  expect(records.filter((record) => record.isUnfinished).map(({ nodes }) => nodes)).toEqual([[1]]);
});

test('a replacement that the end of a run interrupts excuses nothing', async () => {
  const { records } = await run(REPLACEMENTS, { stopAtMs: 500 });
  expect(records.filter((record) => record.isUnfinished || record.hadEffect)).toEqual([]);
});

test('a rollout spreads its moves over the faults, and waits for a node that is down', async () => {
  const { records } = await run([{ ...at(100, 1150), ...crash(2) }], UPGRADE);
  const moves = records.flatMap((record) => record.releases ?? []);
  expect(moves.map(({ atNs }) => Math.round(atNs / 1e8))).toEqual([5, 13, 15, 20, 25]);
});

test('no node goes back before all have moved, and the run makes the moves that steps leave over', async () => {
  const steps = [step('upgrade-node', 4, 100), step('upgrade-node', 4, 500)];
  const { calls } = await run(steps, { ...UPGRADE, releases: ['old', 'new', 'old'] });
  expect(calls).toEqual([
    ...[4, 1, 2, 3, 5].map((node) => `give ${node} new`),
    ...[1, 2, 3, 4, 5].map((node) => `give ${node} old`),
  ]);
});

test('a rollout ends at a node that does not come back', async () => {
  expect((await run([], { ...UPGRADE, flaws: { dead: true } })).calls).toEqual(['give 1 new']);
});

test('no node is replaced while the releases differ', async () => {
  expect((await run([step('replace-node', 5, 1200)], UPGRADE)).calls).not.toContain('wipe 5');
});

test('during a replacement, a fault of the leader counts without an election', async () => {
  const pause = { ...at(300, 1000), kind: 'pause', target: 'leader' } as const;
  const { records } = await run([step('replace-node', 1, 100), pause]);
  expect(records.find(({ id }) => id === pause.id)?.leaderChangeRequired).toBe(false);
});
