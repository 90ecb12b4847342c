import { UsageError } from '../../base/errors.ts';
import type { StopSignal } from '../../nemesis/wait.ts';
import { conductRun } from '../conduct-run.ts';
import type { RunProgress } from '../orders.ts';
import { findOwnOperations, makeClusterOptions } from '../orders.ts';
import { planFollowUp } from '../plan/follow-up.ts';
import type { PlannedRun } from '../plan/plan.ts';
import type { VerdictFile } from '../records/results.ts';
import { runFileOf } from '../run.ts';
import { Stop } from '../stop.ts';
import { conclude } from '../verdict/conclude.ts';

/**
 * Like `executeRun`, but keeps all records in memory. This is faster, but leaves only the verdict.
 * To get a folder and a report, run the same plan with `executeRun`.
 *
 * @param untilMs ends the run early, at this time since its start. It does not include the time by
 *   which the warm-up is longer than planned
 * @throws UsageError if the system does not run in the simulator
 */
export async function simulate(
  planned: PlannedRun,
  stop: StopSignal = { stopped: false },
  untilMs: number = Number.POSITIVE_INFINITY,
): Promise<VerdictFile> {
  return (await simulatePlan(planned, stop, untilMs)).verdict;
}

/** Like `simulate`, but also returns the plan that the verdict is about, which may be a follow-up. */
export async function simulatePlan(
  planned: PlannedRun,
  stop: StopSignal = { stopped: false },
  untilMs: number = Number.POSITIVE_INFINITY,
): Promise<{ readonly planned: PlannedRun; readonly verdict: VerdictFile }> {
  const { system, config, scenario } = planned;
  if (system.makeClusterInMemory === undefined) {
    throw new UsageError(`${system.name} does not run in the simulator. Use executeRun.`);
  }
  const runId = `${config.workload}-seed${config.seed}`;
  const options = { ...makeClusterOptions(config, scenario), runId };
  const { cluster, checkTraces } = system.makeClusterInMemory(options);
  const end = new Stop(stop);
  const onProgress = ({ elapsedMs, totalMs }: RunProgress) => {
    if (elapsedMs >= untilMs + totalMs - config.durationMs) end.set();
  };
  const orders = { system, config, scenario, stop: end, onProgress };
  const ownOperations = findOwnOperations(orders);
  const { verdict, followUp } = await conductRun(orders, cluster, {
    files: null,
    checkTraces,
    check: ({ events: history, observations, watches, refusal }) => {
      if (refusal !== null) throw refusal;
      const run = runFileOf({ runId, config, command: '', startedAt: '' }, ownOperations);
      const verdict = conclude({ run, history, observations, watches, ownOperations, checkTraces });
      return { verdict, followUp: planFollowUp(planned, verdict, observations) };
    },
  });
  if (followUp === null || stop.stopped) return { planned, verdict };
  return await simulatePlan(followUp, stop, untilMs);
}
