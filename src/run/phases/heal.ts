import { NS_PER_MS } from '../../base/time.ts';
import { FAST_CLOCK_NOTICE_MS } from '../../contract/fast-clock.ts';
import type { LiveRun } from './live-run.ts';

/** Undoes all faults. Ends when every node has started again. */
export async function heal(run: LiveRun): Promise<void> {
  const { cluster, schedule } = run;
  await cluster.heal();
  if (run.stop.stopped) return;
  run.machineWatch?.noteHealing();
  run.begin('healed');
  // Any waiting after the run's planned end happens at normal speed.
  const leftMs = (schedule.recoveryEndNs - cluster.clock.nowNs()) / NS_PER_MS;
  await cluster.fastClock?.endIn(Math.max(FAST_CLOCK_NOTICE_MS, leftMs));
  await waitForRestarts(run);
}

/** Waits for the nodes that are starting, and shows that in the progress display. */
export async function waitForRestarts({ cluster, faultsInForce, stop }: LiveRun): Promise<void> {
  if (cluster.waitForRestarts === undefined) return;
  faultsInForce.set('restarts', 'waiting for nodes to start again');
  await cluster.waitForRestarts(stop);
  faultsInForce.delete('restarts');
}
