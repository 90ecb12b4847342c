import { getPriority, setPriority } from 'node:os';
import { forFile } from '../../base/command-line.ts';
import type { System } from '../../contract/system.ts';
import { writeReport } from '../../report/write.ts';
import { planRun, type RunOptions } from '../../run/plan/plan.ts';
import { readVerdictFile } from '../../run/records/folder.ts';
import { shrinkRun } from '../../run/shrink/shrink-run.ts';
import { simulate } from '../../run/simulate/simulate.ts';
import type { RunResult } from '../records.ts';
import { withPlantedBug } from './planted-bug.ts';
import { type FolderRequest, isWanted, runInFolder, summarizeRun } from './run-in-folder.ts';

/** A run in the simulator, as it is sent to a thread. */
export interface SimTask extends Pick<FolderRequest, 'command' | 'target' | 'night' | 'wanted'> {
  readonly options: RunOptions;
  readonly hasPlantedBug: boolean;
  /** The `splitbrain.yaml` of the store; null for the bundled one. */
  readonly definition: string | null;
}

/** The simplest run that fails like one of the night. */
export interface ShrinkTask extends Pick<SimTask, 'options' | 'definition'> {
  /** The folder of the run that failed. */
  readonly folder: string;
  readonly limitMs: number;
}

/** Does a run of the night in a worker thread. */
export async function runTask(task: SimTask, store: System): Promise<RunResult> {
  const { options, hasPlantedBug, definition: _, ...rest } = task;
  lowerPriority();
  const stop = { stopped: false };
  const system = hasPlantedBug ? withPlantedBug(store) : store;
  const planned = planRun({ ...options, system });
  // In memory it is faster. If the records turn out to be needed, the same seed gives the same run
  // again.
  if (rest.wanted.verdicts.length === 0) {
    const verdict = await simulate(planned);
    if (!isWanted(rest.wanted, verdict))
      return summarizeRun(verdict, planned.config.durationMs, null);
  }
  return await runInFolder({ ...planned, ...rest, stop, onProgress: () => {} });
}

/** Looks for the simplest run in a worker thread, and keeps it beside the original one. */
export async function shrinkTask(task: ShrinkTask, system: System): Promise<void> {
  lowerPriority();
  const { folder, options, definition, limitMs } = task;
  const verdict = readVerdictFile(folder);
  if (verdict === null) return;
  const endMs = performance.now() + limitMs;
  const simplest = await shrinkRun({
    folder,
    verdict,
    startedAt: new Date(),
    plan: planRun({ ...options, system }),
    target: definition === null ? [] : ['--system', forFile.path(definition)],
    stop: {
      get stopped() {
        return performance.now() > endMs;
      },
    },
  });
  if (simplest === null) return;
  await writeReport(simplest.folder);
  await writeReport(folder);
}

/** Containers have deadlines, the simulator has none. But it must not starve on a busy machine. */
const NICENESS = 5;

function lowerPriority(): void {
  // On Linux this is the priority of the thread alone. Only root may raise it.
  if (process.platform === 'linux' && getPriority() < NICENESS) setPriority(NICENESS);
}
