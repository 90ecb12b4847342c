import type { Cluster } from '../contract/system.ts';
import type { RunOrders } from './orders.ts';
import { heal } from './phases/heal.ts';
import { injectFaults } from './phases/inject-faults.ts';
import type { LiveRun } from './phases/live-run.ts';
import { Logbook, type RecordKeeping, type RunRecording } from './phases/logbook.ts';
import { whileObserving } from './phases/observe.ts';
import { readBack } from './phases/read-back.ts';
import { recover } from './phases/recover.ts';
import { start } from './phases/start.ts';
import { stop } from './phases/stop.ts';
import { warmUp } from './phases/warm-up.ts';

/** Where a run keeps its records, and how it checks and reports them. */
export interface RunOutput<Result> extends RecordKeeping {
  /** Turns the records into a verdict. */
  check(recording: RunRecording): Result;
  /** Explains that verdict to a reader. */
  report?(result: Result, recording: RunRecording): Promise<void>;
}

/**
 * One whole run, in any runtime. Each phase resolves when it has ended, and ends at once after a
 * stop. If a phase fails, the error is recorded and the records are still checked.
 */
export async function conductRun<Result>(
  orders: RunOrders,
  cluster: Cluster,
  output: RunOutput<Result>,
): Promise<Result> {
  const logbook = new Logbook(orders, cluster, output);
  let run: LiveRun | null = null;
  try {
    run = await start(orders, cluster, logbook); // nodes run, and clients are connected
    await whileObserving(run, async (run) => {
      await warmUp(run); // clients work, and enough operations have succeeded
      await injectFaults(run); // the scenario or the chains are over
      await heal(run); // no fault is in force, and all nodes have started again
      await recover(run); // the store takes writes again, or has had its time
      await readBack(run, logbook); // every key was read through every node
    });
  } catch (error) {
    logbook.noteError(error);
  }
  const recording = await stop(orders, cluster, logbook, run); // the cluster is gone
  const result = output.check(recording);
  await output.report?.(result, recording);
  return result;
}
