import { setPriority } from 'node:os';
import { forFile } from '../../base/command-line.ts';
import type { System } from '../../contract/system.ts';
import { writeReport } from '../../report/write.ts';
import { planRun, type RunOptions } from '../../run/plan/plan.ts';
import { readVerdictFile } from '../../run/records/folder.ts';
import { shrinkRun } from '../../run/shrink/shrink-run.ts';
import { simulate } from '../../run/simulate/simulate.ts';
import { bundledSystem, loadSystem } from '../../systems/index.ts';
import type { RunResult } from '../records.ts';
import { withPlantedBug } from './planted-bug.ts';
import { type FolderRequest, isWanted, resultOf, runInFolder } from './run-in-folder.ts';

/** A run in the simulator, as it is sent to a thread. */
export interface SimTask extends Pick<FolderRequest, 'command' | 'target' | 'night' | 'wanted'> {
  readonly options: RunOptions;
  readonly hasPlantedBug: boolean;
  /** The `splitbrain.yaml` of the store; null for the bundled one. */
  readonly definition: string | null;
}

/** To load a program takes as long as a short run. */
const loaded = new Map<string, Promise<System>>();

/** Containers have deadlines, the simulator has none. But it must not starve on a busy machine. */
const NICENESS = 5;
// On Linux this is the priority of the thread alone.
if (process.platform === 'linux') setPriority(0, NICENESS);

/** The simplest run that fails like one of the night. */
export interface ShrinkTask extends Pick<SimTask, 'options' | 'definition'> {
  /** The folder of the run that failed. */
  readonly folder: string;
  readonly limitMs: number;
}

export default async function runTask({
  options,
  hasPlantedBug,
  definition,
  ...rest
}: SimTask): Promise<RunResult> {
  const stop = { stopped: false };
  const store = await storeOf(definition);
  const system = hasPlantedBug ? withPlantedBug(store) : store;
  const planned = planRun({ ...options, system });
  // In memory it is faster. If the records turn out to be needed, the same seed gives the same run again.
  if (rest.wanted.verdicts.length === 0) {
    const verdict = await simulate(planned);
    if (!isWanted(rest.wanted, verdict)) return resultOf(verdict, planned.config.durationMs, null);
  }
  return await runInFolder({ ...planned, ...rest, stop, onProgress: () => {} });
}

/** Beside the run, the simplest one stays; nothing if there is none. */
export async function shrinkTask(task: ShrinkTask): Promise<void> {
  const { folder, options, definition, limitMs } = task;
  const verdict = readVerdictFile(folder);
  if (verdict === null) return;
  const endMs = performance.now() + limitMs;
  const simplest = await shrinkRun({
    ...{ folder, verdict, startedAt: new Date() },
    plan: planRun({ ...options, system: await storeOf(definition) }),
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

async function storeOf(definition: string | null): Promise<System> {
  return definition === null ? bundledSystem('sim') : await load(definition);
}

function load(definition: string): Promise<System> {
  const known = loaded.get(definition) ?? loadSystem(definition);
  loaded.set(definition, known);
  return known;
}
