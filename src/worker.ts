/**
 * The entry point of the threads that make runs, for `SimulatorPool`, series and nights. A
 * `System` cannot be sent to a thread, so each task loads its own.
 */

import type { StoreSource } from './contract/store-choice.ts';
import type { System } from './contract/system.ts';
import type { RunResult, Study } from './nightly/records.ts';
import {
  type ClusterTask,
  runClusterTask,
  runTask,
  type ShrinkTask,
  type SimTask,
  shrinkTask,
} from './nightly/runs/tasks.ts';
import { planRun } from './run/plan/plan.ts';
import type { RunOutcome } from './run/run.ts';
import { packError } from './run/simulate/sent-error.ts';
import { toStopSignal } from './run/simulate/series.ts';
import { simulate } from './run/simulate/simulate.ts';
import type { SimulationOptions, SimulationSummary } from './run/simulate/simulator-pool.ts';
import {
  type FolderTask,
  judgeSeed,
  recordSeed,
  type SeedTask,
  type SeedVerdict,
} from './seed-task.ts';
import { bundledSystem } from './systems/index.ts';
import { loadSource } from './user-stores/load-source.ts';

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

/** Makes one run of a night in containers, in a worker thread. */
export async function runClusterForNight(task: ClusterTask): Promise<RunResult> {
  try {
    return await runClusterTask(task, await loadStore(task.source));
  } catch (error) {
    throw packError(error);
  }
}

/** Shrinks a failed run of a night, in a worker thread. */
export async function shrinkForNight(task: ShrinkTask): Promise<Study['simplest']> {
  return await shrinkTask(task, await loadStore(task.source));
}

/** Makes one run of `testNode`, in a worker thread. */
export function judgeForSeries(task: SeedTask): Promise<SeedVerdict | null> {
  return withStore(task, judgeSeed);
}

/** Makes one run of `run --seeds`, in a worker thread. */
export async function recordForSeries(
  task: FolderTask,
): Promise<(RunOutcome & { refusal: unknown }) | null> {
  const attempt = await withStore(task, recordSeed);
  return attempt && { ...attempt, refusal: packError(attempt.refusal) };
}

/** Returns null if the series was stopped while the store was loading. */
async function withStore<Task extends SeedTask, Result>(
  task: Task,
  run: (task: Task, system: System) => Promise<Result>,
): Promise<Result | null> {
  const loading = loadStore(task.source);
  // Ctrl-C also ends the bundler's process. That is no error of the store.
  await loading.catch(() => {});
  if (toStopSignal(task.stop).stopped) return null;
  try {
    return await run(task, await loading);
  } catch (error) {
    throw packError(error);
  }
}

/** Loading a program takes as long as a short run. */
const loaded = new Map<string, Promise<System>>();

async function loadStore(source: StoreSource): Promise<System> {
  const key = JSON.stringify(source);
  const system = loaded.get(key) ?? loadSource(source);
  loaded.set(key, system);
  return await system;
}
