import { NS_PER_MS } from '../../base/time.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { Observation } from '../../contract/system.ts';
import { NodePoller } from '../polling/node-poller.ts';
import type { RunObservation } from '../records/records.ts';
import { Stop } from '../stop.ts';
import type { LiveRun } from './live-run.ts';
import { OutageWatch } from './outage-watch.ts';

/**
 * A store that has not served for this long without a fault is asked for its state, which may show
 * that it is catching up.
 */
const STATE_AFTER_MS = 2000;

/**
 * Does the phases of a run. Meanwhile, it records what nodes and watches show, and reports the
 * progress.
 *
 * @throws the failure of the cluster, or else the error of the phases, the polling or the watchers,
 *   in that order
 */
export async function whileObserving(
  run: LiveRun,
  doPhases: (run: LiveRun) => Promise<void>,
): Promise<void> {
  const { cluster, recorder, schedule, clientPool } = run;
  const record = (seen: RunObservation) => recorder.observe(seen);
  const traits = getTraits(run.config);
  const poller = new NodePoller(cluster, schedule.startNs, record, {
    ...traits,
    hasTraces: traits.hasVirtualTime || run.config.system.evidence.includes('traces'),
  });
  const ended = new Stop();
  const failed = (error: unknown) => {
    ended.set();
    run.stop.set();
    throw error;
  };
  let broken: Error | null = null;
  void cluster.failure.then((error) => {
    broken = error;
    run.stop.set();
  });
  const outages = new OutageWatch(run);
  const onLook = (seen: readonly Observation[]) => {
    clientPool.context.readBack?.noteNodes(seen);
    run.catchUps.note(seen);
    outages.note(seen);
    reportProgress(run, poller);
  };
  const hasCostlyState = !traits.hasVirtualTime && run.config.system.evidence.includes('state');
  const needsState = () =>
    hasCostlyState &&
    Math.max(run.recovery.overdueMs, run.faultsInForce.size === 0 ? outages.silentMs : 0) >=
      STATE_AFTER_MS;
  const polling = poller.run(ended, onLook, needsState).catch(failed);
  const working = doPhases(run)
    .catch(failed)
    .finally(() => ended.set());
  const listening = clientPool.watchers?.run(ended).catch(failed);
  const parts = await Promise.allSettled([working, polling, listening]);
  if (broken !== null) throw broken;
  for (const part of parts) if (part.status === 'rejected') throw part.reason;
}

function reportProgress(run: LiveRun, poller: NodePoller): void {
  const { evidence, nodeNames } = run.config.system;
  run.orders.onProgress({
    phase: run.phase ?? '',
    elapsedMs: run.nowNs / NS_PER_MS,
    totalMs: run.config.durationMs + run.schedule.delayMs,
    ...run.recorder.counts,
    leader: evidence.includes('leader') ? poller.leader : undefined,
    ...(nodeNames !== undefined && { nodeNames }),
    faults: [...run.faultsInForce.values()],
  });
}
