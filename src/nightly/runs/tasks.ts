import { getPriority, setPriority } from 'node:os';
import { dirname, relative, sep } from 'node:path';
import { BroadcastChannel } from 'node:worker_threads';
import type { StoreChoice, StoreSource } from '../../contract/store-choice.ts';
import type { System } from '../../contract/system.ts';
import { writeReport } from '../../report/write.ts';
import { findFollowedPlan, planRun, type RunOptions } from '../../run/plan/plan.ts';
import { readRunFile, readVerdictFile } from '../../run/records/folder.ts';
import { shrinkRun } from '../../run/shrink/shrink-run.ts';
import { type StopFlag, toStopSignal } from '../../run/simulate/series.ts';
import { simulatePlan } from '../../run/simulate/simulate.ts';
import type { RunResult, Study } from '../records.ts';
import { withPlantedBug } from './planted-bug.ts';
import {
  type FolderRequest,
  isWanted,
  listFaultsBefore,
  runInFolder,
  summarizeRun,
} from './run-in-folder.ts';
import { reportStatus } from './run-status.ts';

/** A run in the simulator, as it is sent to a thread. */
export interface SimTask
  extends Pick<
    FolderRequest,
    'command' | 'store' | 'night' | 'wanted' | 'windsDown' | 'knownExits'
  > {
  readonly options: RunOptions;
  readonly hasPlantedBug: boolean;
  readonly source: StoreSource;
}

/** A run in containers, as it is sent to a thread. */
export interface ClusterTask extends SimTask {
  /** What the store can do on this machine. */
  readonly fit: Required<Pick<System, 'abilities' | 'obstacles'>>;
  readonly stop: StopFlag;
  /** The name of the `BroadcastChannel` that takes its `RunStatus`. */
  readonly channel: string;
}

/** A request to shrink a failed run of the night, as it is sent to a thread. */
export interface ShrinkTask extends Pick<SimTask, 'options' | 'source'> {
  readonly store: StoreChoice;
  /** The folder of the run that failed. */
  readonly folder: string;
  readonly limitMs: number;
}

/** Does a run of the night in a worker thread. */
export async function runTask(task: SimTask, store: System): Promise<RunResult> {
  const { options, hasPlantedBug, source: _, ...rest } = task;
  lowerPriority();
  const stop = { stopped: false };
  const system = hasPlantedBug ? withPlantedBug(store) : store;
  let planned = planRun({ ...options, system });
  // A run in memory is faster. If its records turn out to be needed, the same seed reproduces the
  // run.
  if (rest.wanted.verdicts.length === 0) {
    const { verdict, planned: followed } = await simulatePlan(planned);
    planned = followed;
    // Only a run with a folder stores the rounds of its classics.
    const needsReplay = planned.scenario.chains !== undefined && verdict.verdict !== 'valid';
    if (!needsReplay && !isWanted(rest.wanted, verdict))
      return summarizeRun(verdict, planned, null);
  }
  return await runInFolder({ ...planned, ...rest, stop, onProgress: () => {} });
}

/** The same for a run in containers. */
export async function runClusterTask(task: ClusterTask, store: System): Promise<RunResult> {
  const { options, hasPlantedBug, fit, stop, channel, source: _, ...rest } = task;
  const fitted = { ...store, ...fit };
  const planned = planRun({ ...options, system: hasPlantedBug ? withPlantedBug(fitted) : fitted });
  const statuses = new BroadcastChannel(channel);
  return await reportStatus(
    (status) => statuses.postMessage(status),
    (callbacks) => runInFolder({ ...planned, ...rest, ...callbacks, stop: toStopSignal(stop) }),
  ).finally(() => statuses.close());
}

/** Looks for the simplest run in a worker thread, and keeps it beside the original one. */
export async function shrinkTask(task: ShrinkTask, system: System): Promise<Study['simplest']> {
  lowerPriority();
  const { folder, options, store, limitMs } = task;
  const verdict = readVerdictFile(folder);
  if (verdict === null) return undefined;
  const endMs = performance.now() + limitMs;
  const simplest = await shrinkRun({
    folder,
    verdict,
    startedAt: new Date(),
    plan: findFollowedPlan(planRun({ ...options, system }), readRunFile(folder).config),
    store,
    stop: {
      get stopped() {
        return performance.now() > endMs;
      },
    },
  });
  if (simplest === null) return undefined;
  await writeReport(simplest.folder);
  await writeReport(folder);
  return {
    run: relative(dirname(folder), simplest.folder).split(sep).join('/'),
    seed: simplest.run.config.seed,
    faults: listFaultsBefore(simplest.verdict, simplest.run.config, simplest.scenario),
    isMinimal: simplest.shrunk.isMinimal,
  };
}

/**
 * Lowers the simulator's priority, because containers have deadlines and it has none. The value is
 * moderate, so that the simulator does not starve on a busy machine.
 */
const NICENESS = 5;

function lowerPriority(): void {
  // On Linux this is the priority of the thread alone. Only root may raise it.
  if (process.platform === 'linux' && getPriority() < NICENESS) setPriority(NICENESS);
}
