import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { System } from '../../contract/system.ts';
import { type Scenario, timedScenario } from '../../nemesis/scenario/scenario.ts';
import { flawedStore } from '../../systems/raft-kv/raft-kv.ts';
import { loadProgram } from '../../user-stores/programs/index.ts';
import { conductRun } from '../conduct-run.ts';
import { makeClusterOptions } from '../orders.ts';
import { planPhases } from '../plan/phases.ts';
import { planRun } from '../plan/plan.ts';
import { simulate } from '../simulate/simulate.ts';
import { Stop } from '../stop.ts';
import { fewerSteps, planReduced, type WholeScenario } from './reductions.ts';

const RUN = { seed: 3, durationMs: 10_000, concurrency: 3, rate: 40, keys: 1 };

/** Each call and answer before a moment. Their times show the delays of all messages. */
async function recordUntil(system: System, steps: Scenario, untilMs: number) {
  const { config, scenario } = planRun({ ...RUN, system, scenario: steps });
  const options = { ...makeClusterOptions(config, scenario), runId: 'past' };
  const { cluster } = system.makeClusterInMemory?.(options) ?? {};
  if (cluster === undefined) throw new Error('expected a simulated system');
  const stop = new Stop();
  const onProgress = ({ elapsedMs }: { elapsedMs: number }) => elapsedMs > untilMs && stop.set();
  const events = await conductRun({ system, config, scenario, stop, onProgress }, cluster, {
    files: null,
    checkTraces: () => null,
    check: ({ events }) => events,
  });
  return events.filter(({ time = 0 }) => time < untilMs * NS_PER_MS);
}

const SYSTEMS: [string, () => Promise<System>][] = [
  ['the bundled store', async () => flawedStore({})],
  ['a program', () => loadProgram(join(packageFolder(), 'examples/raft-ts/raft.ts'))],
];

test.each(SYSTEMS)(
  'without a fault, everything before it stays the same for %s (seed 3)',
  async (_, load) => {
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
  },
);

/** They overlap. Which node leads depends on the faults before. */
const OVERLAPPING = timedScenario('overlapping', [
  { id: 'f1', atMs: 500, forMs: 2000, kind: 'crash', target: { node: 1 } },
  { id: 'f2', atMs: 1500, forMs: 2500, kind: 'power-cut', target: { node: 2 } },
  { id: 'f3', atMs: 3000, forMs: 1500, kind: 'pause', target: { node: 3 } },
  { id: 'f4', atMs: 6500, forMs: 500, kind: 'crash', target: 'leader' },
]);

test.each(SYSTEMS)(
  'without a fault, the others keep their times and targets for %s',
  async (_, load) => {
    const run = { ...RUN, rate: 5, nodes: 3, workload: 'register', settings: {} };
    const whole: WholeScenario = { ...OVERLAPPING, run };
    const original = planRun({ seed: run.seed, system: await load(), scenario: whole });
    const listFaults = async (scenario: WholeScenario) => {
      const { faults } = await simulate(planReduced(scenario, original));
      return faults.map(({ id, state, startNs, endNs, nodes, aimedAtLeader }) => {
        // Asking the nodes who leads, and restarting one, make a planned time some milliseconds
        // later.
        const [startMs, endMs] = [startNs, endNs].map(
          (ns) => 10 * Math.floor((ns ?? 0) / NS_PER_MS / 10),
        );
        return { id, state, startMs, endMs, target: aimedAtLeader ? 'leader' : nodes };
      });
    };
    const all = await listFaults(whole);
    expect(all.map(({ state }) => state)).toEqual(['done', 'done', 'done', 'done']);
    const withoutOne = fewerSteps(whole).filter(({ steps }) => steps.length === 3);
    expect(withoutOne).toHaveLength(4);
    for (const [removed, scenario] of withoutOne.entries()) {
      expect(await listFaults(scenario)).toEqual(all.toSpliced(removed, 1));
    }
  },
);
