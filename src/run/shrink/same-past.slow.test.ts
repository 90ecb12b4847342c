import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { System } from '../../contract/system.ts';
import type { Scenario } from '../../nemesis/scenario/scenario.ts';
import { loadProgram } from '../../systems/maelstrom/index.ts';
import { flawedStore } from '../../systems/raft-kv/raft-kv.ts';
import { planPhases } from '../plan/phases.ts';
import { planRun } from '../plan/plan.ts';
import { clusterOptionsOf, recordRun } from '../record-run.ts';
import { Stop } from '../stop.ts';

const RUN = { seed: 3, durationMs: 10_000, concurrency: 3, rate: 40, keys: 1 };

/** Each call and answer before a moment. Their times show the delays of all messages. */
async function recordUntil(system: System, steps: Scenario, untilMs: number) {
  const { config, scenario } = planRun({ ...RUN, system, scenario: steps });
  const options = { ...clusterOptionsOf(config, scenario), runId: 'past' };
  const { cluster } = system.makeClusterInMemory?.(options) ?? {};
  if (cluster === undefined) throw new Error('expected a simulated system');
  const stop = new Stop();
  const onProgress = ({ elapsedMs }: { elapsedMs: number }) => elapsedMs > untilMs && stop.set();
  const { events } = await recordRun({ config, scenario, stop, onProgress }, cluster, null);
  return events.filter(({ time = 0 }) => time < untilMs * NS_PER_MS);
}

test.each([
  ['the bundled store', async () => flawedStore({})],
  ['a program', () => loadProgram(join(packageFolder(), 'examples/raft-ts/raft.ts'))],
])('without a fault, everything before it stays the same for %s (seed 3)', async (_, load) => {
  const system = await load();
  const faults = ['power-cut', 'lossy', 'ambush', 'skew'] as const;
  const { scenario } = planRun({ ...RUN, system, faults, durationMs: 30_000 });
  const steps = scenario.steps.filter(({ atMs = 0 }) => atMs < 7000);
  const removed = steps.findLast(({ action }) => action?.type === 'fault');
  const untilMs = planPhases(RUN.durationMs).warmUpMs + (removed?.atMs ?? 0);
  const record = (kept: typeof steps) =>
    recordUntil(system, { ...scenario, run: {}, steps: kept }, untilMs);
  const all = await record(steps);
  expect(all.filter(({ f }) => faults.some((kind) => kind === f)).length).toBeGreaterThan(2);
  expect(await record(steps.filter((step) => step !== removed))).toEqual(all);
});
