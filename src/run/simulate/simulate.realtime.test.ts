import { afterAll, expect, it } from 'vitest';
import { bundledSystem } from '../../systems/index.ts';
import { planRun } from '../plan/plan.ts';
import type { VerdictFile } from '../records/results.ts';
import { runInFolder } from '../testing/run-in-folder.ts';
import { usualRun } from '../testing/usual-run.ts';
import { simulate } from './simulate.ts';
import { SimulatorPool } from './simulator-pool.ts';

const run = runInFolder();
const pool = new SimulatorPool(1);
afterAll(() => pool.close());

/** Everything that the seed decides. */
function decided({ runId, check, wallDurationMs, ...rest }: VerdictFile): object {
  return { ...rest, check: { ...check, durationMs: 0 } };
}

const OPTIONS = usualRun({
  seed: 1,
  nodes: 3,
  concurrency: 4,
  rate: 60,
  keys: 1,
  faults: ['power-cut'],
  settings: { reads: 'stale' },
  durationMs: 10_000,
});

it('gives the same verdict as a run with a folder (seed 1)', async () => {
  const { verdict } = await run(OPTIONS);
  const inMemory = await simulate(planRun(OPTIONS));
  expect(inMemory.sentence).toMatch(/^violation: not linearizable/);
  expect(inMemory.invariants?.events).toBeGreaterThan(1000);
  expect(decided(inMemory)).toEqual(decided(verdict));
});

it('gives the same verdict in a thread (seed 1)', async () => {
  const { system: _, ...options } = OPTIONS;
  const { wallDurationMs, ...summary } = await pool.run(options);
  expect({ ...(await simulate(planRun(OPTIONS))), seed: 1 }).toMatchObject(summary);
});

it('refuses a store in containers', async () => {
  const docker = planRun({ seed: 1, system: bundledSystem('docker') });
  await expect(simulate(docker)).rejects.toThrow(/does not run in the simulator/);
});

it('faults and their evidence call nodes by the names of the system', async () => {
  const system = { ...bundledSystem('sim'), nodeCount: 3, nodeNames: ['kv1', 'kv2', 'kv3'] };
  const faults = ['partition', 'crash', 'pause', 'skew', 'transfer', 'membership'] as const;
  const verdict = await simulate(planRun({ ...OPTIONS, system, faults, durationMs: 30_000 }));
  const texts = verdict.faults.flatMap(({ what, evidence }) => [what, evidence]).join('\n');
  expect(texts).toMatch(/kv\d \(leader\)/);
  expect(texts).not.toMatch(/\bn\d/);
});
