/**
 * The entry point of the threads that run the simulator, for `SimulatorPool` and for nights. A
 * `System` cannot be sent to a thread, so each task loads its own.
 */

import { loadSource } from './cli/nightly/load-source.ts';
import type { System } from './contract/system.ts';
import type { RunResult, Study } from './nightly/records.ts';
import { runTask, type ShrinkTask, type SimTask, shrinkTask } from './nightly/runs/tasks.ts';
import type { StoreSource } from './nightly/store-identity.ts';
import { planRun } from './run/plan/plan.ts';
import { simulate } from './run/simulate/simulate.ts';
import type { SimulationOptions, SimulationSummary } from './run/simulate/simulator-pool.ts';
import { bundledSystem } from './systems/index.ts';

/** Simulates one seed of the bundled store, in a worker thread. */
export async function simulateSeed(options: SimulationOptions): Promise<SimulationSummary> {
  const file = await simulate(planRun({ ...options, system: bundledSystem('sim') }));
  const { verdict, sentence, reasons, operations, phases, rounds, effects, wallDurationMs } = file;
  const { seed } = options;
  return { seed, verdict, sentence, reasons, operations, phases, rounds, effects, wallDurationMs };
}

/** Makes one run of a night, in a worker thread. */
export async function runForNight(task: SimTask): Promise<RunResult> {
  return await runTask(task, await loadStore(task.source));
}

/** Shrinks a failed run of a night, in a worker thread. */
export async function shrinkForNight(task: ShrinkTask): Promise<Study['simplest']> {
  return await shrinkTask(task, await loadStore(task.source));
}

/** Loading a program takes as long as a short run. */
const loaded = new Map<string, Promise<System>>();

async function loadStore(source: StoreSource): Promise<System> {
  const key = JSON.stringify(source);
  const system = loaded.get(key) ?? loadSource(source);
  loaded.set(key, system);
  return await system;
}
