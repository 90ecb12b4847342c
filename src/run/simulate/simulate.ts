import { UsageError } from '../../base/errors.ts';
import type { StopSignal } from '../../nemesis/wait.ts';
import type { PlannedRun } from '../plan/plan.ts';
import { clusterOptionsOf, recordRun } from '../record-run.ts';
import type { VerdictFile } from '../records/results.ts';
import { runFileOf } from '../run.ts';
import { conclude } from '../verdict/conclude.ts';

/**
 * Like `executeRun`, but keeps all records in memory. This is faster, but leaves only the verdict.
 * To get a folder and a report, run the same plan with `executeRun`.
 *
 * @throws UsageError if the system does not run in the simulator
 */
export async function simulate(
  { system, config, scenario }: PlannedRun,
  stop: StopSignal = { stopped: false },
): Promise<VerdictFile> {
  if (system.makeClusterInMemory === undefined) {
    throw new UsageError(`${system.name} does not run in the simulator. Use executeRun.`);
  }
  const runId = `${config.workload}-seed${config.seed}`;
  const options = { ...clusterOptionsOf(config, scenario), runId };
  const { cluster, checkTraces } = system.makeClusterInMemory(options);
  const orders = { config, scenario, stop, onProgress: () => {} };
  const { events: history, observations } = await recordRun(orders, cluster, null);
  const run = runFileOf({ runId, config, command: '', startedAt: '' });
  return conclude({ run, history, observations, checkTraces });
}
