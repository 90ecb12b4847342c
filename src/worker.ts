/**
 * The entry point of the threads that run the simulator, for `SimulatorPool` and for nights. A
 * `System` cannot be sent to a thread, so each task loads its own.
 */

import type { System } from './contract/system.ts';
import type { RunResult } from './nightly/records.ts';
import { runTask, type ShrinkTask, type SimTask, shrinkTask } from './nightly/runs/tasks.ts';
import { planRun } from './run/plan/plan.ts';
import { simulate } from './run/simulate/simulate.ts';
import type { SimulationOptions, SimulationSummary } from './run/simulate/simulator-pool.ts';
import { bundledSystem, loadSystem } from './systems/index.ts';

/** Simulates one seed of the bundled store, in a worker thread. */
export async function simulateSeed(options: SimulationOptions): Promise<SimulationSummary> {
  const file = await simulate(planRun({ ...options, system: bundledSystem('sim') }));
  const { verdict, sentence, reasons, operations, phases, rounds, effects, wallDurationMs } = file;
  const { seed } = options;
  return { seed, verdict, sentence, reasons, operations, phases, rounds, effects, wallDurationMs };
}

/** Makes one run of a night, in a worker thread. */
export async function runForNight(task: SimTask): Promise<RunResult> {
  return await runTask(task, await loadStore(task.definition));
}

/** Shrinks a failed run of a night, in a worker thread. */
export async function shrinkForNight(task: ShrinkTask): Promise<void> {
  await shrinkTask(task, await loadStore(task.definition));
}

/** Loading a program takes as long as a short run. */
const loaded = new Map<string, Promise<System>>();

/** @param definition the path of a `splitbrain.yaml`; null for the bundled store */
async function loadStore(definition: string | null): Promise<System> {
  if (definition === null) return bundledSystem('sim');
  const system = loaded.get(definition) ?? loadSystem(definition);
  loaded.set(definition, system);
  return await system;
}
