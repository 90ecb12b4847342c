import { rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { cleanKilledRun } from '../../containers/docker/leftovers/clean.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { System } from '../../contract/system.ts';
import { writeReport } from '../../report/write.ts';
import { RUN_FILES } from '../../run/records/folder.ts';
import { listRuns } from '../../run/records/list.ts';
import { concludeFolder } from '../../run/records/run-records.ts';
import type { RunResult } from '../records.ts';
import { summarizeRun } from './run-in-folder.ts';

/**
 * Cleans up after the runs that a killed night left unfinished. Their seeds run again, but what a run in
 * containers has recorded can never be repeated.
 *
 * @returns the violations in these records, by seed
 */
export async function recoverRuns(
  folder: string,
  systems: readonly System[],
): Promise<ReadonlyMap<number, RunResult>> {
  const violations = new Map<number, RunResult>();
  for (const { folder: killed, run, verdict } of listRuns(folder)) {
    if (verdict !== null) continue;
    if (run === null || !getTraits(run.config).usesContainers) {
      rmSync(killed, { recursive: true, force: true });
      continue;
    }
    await cleanKilledRun(run.runId, join(killed, RUN_FILES.nodes));
    const system = systems.find(({ cluster }) => cluster === run.config.cluster) ?? null;
    const recorded = await concludeFolder(killed, () => system);
    await writeReport(killed);
    if (recorded.verdict !== 'violation') continue;
    const { seed, durationMs } = run.config;
    violations.set(seed, summarizeRun(recorded, durationMs, basename(killed)));
  }
  return violations;
}
