import { NS_PER_MS } from '../../base/time.ts';
import type { Cluster, NodeId } from '../../contract/system.ts';
import { Snapshot } from '../cluster-snapshot.ts';
import type { StopSignal } from '../wait.ts';
import { type ConditionName, conditionOf } from './conditions.ts';

/** This is short because some conditions hold only for a few ms. */
const POLL_MS = 2;

/**
 * Waits until a condition holds. False if it did not hold before `untilNs` or a stop.
 *
 * @param oldLeader asked again each time, because a fault may hit another leader
 */
export async function waitForCondition(
  name: ConditionName,
  cluster: Cluster,
  oldLeader: () => NodeId | null,
  untilNs: number,
  stop: StopSignal,
): Promise<boolean> {
  const { clock } = cluster;
  const condition = conditionOf(name);
  const needsState = condition.evidence.includes('state');
  while (!stop.stopped) {
    const askedNs = clock.nowNs();
    if (condition.holds(await Snapshot.of(cluster, false, needsState), oldLeader())) return true;
    // Without a pause, frequent observations would slow real nodes down.
    const pauseMs = Math.max(POLL_MS, (clock.nowNs() - askedNs) / NS_PER_MS);
    if (clock.nowNs() + pauseMs * NS_PER_MS >= untilNs) return false;
    await clock.sleep(pauseMs);
  }
  return false;
}
