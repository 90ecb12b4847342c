import type { NodeNames } from '../base/network.ts';
import type { WithRoles } from '../base/roles.ts';
import { NS_PER_MS } from '../base/time.ts';
import type { Cluster, NodeId } from '../contract/system.ts';
import { ClusterSnapshot } from './cluster-snapshot.ts';
import type { Fault } from './fault-record.ts';
import type { Plan } from './faults/fault-type.ts';
import { isPossible } from './targets/fault-aim.ts';
import type { FaultScene } from './targets/target.ts';
import { type StopSignal, sleepUntil } from './wait.ts';

/** What is needed to observe a cluster around a fault. */
export interface ObservationContext extends WithRoles {
  readonly cluster: Cluster;
  readonly nodeNames: NodeNames;
  /** When every fault must be healed, on the cluster's clock. */
  readonly endNs: number;
  readonly stop: StopSignal;
  /** The leader that the last fault hit or elected. */
  readonly oldLeader: NodeId | null;
  /** As in `FaultScene`. */
  readonly oldFollowers?: readonly NodeId[] | undefined;
  /** The number of the round, from 1. */
  readonly round: number;
}

/** How long to wait until a node matches the target. */
const TARGET_WAIT_MS = 5000;
/** Messages that were in flight when a link was cut may still arrive for this long. */
const SETTLE_MS = 150;
/**
 * Nodes are observed every `LOOK_MS` at first. Later, the interval is this share of the time that
 * the fault has lasted.
 */
const LOOK_SHARE = 0.2;
const LOOK_MS = 50;
/** How long a node may take to restart: normally, and after the run was asked to stop. */
const RESTART_TIMEOUT_MS = 10_000;
const STOPPED_RESTART_TIMEOUT_MS = 1000;
const POLL_MS = 50;

/** Waits until a node matches the fault's target. Returns the reason if none did. */
export async function findTarget(
  fault: Fault,
  context: ObservationContext,
): Promise<FaultScene | string> {
  const { cluster, nodeNames, roles, endNs, stop, oldLeader, oldFollowers, round } = context;
  const { clock, nodes, otherServices } = cluster;
  const giveUpNs = clock.nowNs() + TARGET_WAIT_MS * NS_PER_MS;
  while (!stop.stopped && clock.nowNs() < endNs) {
    const snapshot = await ClusterSnapshot.of(cluster);
    const cast = { oldLeader, oldFollowers, round };
    const scene = { nodes, nodeNames, otherServices, roles, snapshot, ...cast };
    if (isPossible(fault, scene)) return scene;
    if (clock.nowNs() >= giveUpNs) return 'no node matched the target';
    await clock.sleep(POLL_MS);
  }
  return 'the fault phase was over';
}

/** Observes the nodes repeatedly until the fault's duration is over. */
export async function observeDuring(
  { forMs }: Fault,
  startNs: number,
  { cluster, endNs, stop }: ObservationContext,
  onLook: (seen: ClusterSnapshot) => void,
): Promise<void> {
  const { clock } = cluster;
  const untilNs = Math.min(startNs + forMs * NS_PER_MS, endNs);
  let lookNs = startNs + Math.min(SETTLE_MS, forMs / 3) * NS_PER_MS;
  while (!stop.stopped && lookNs < untilNs) {
    await sleepUntil(clock, lookNs, stop);
    onLook(await ClusterSnapshot.of(cluster, true));
    const lastedMs = (clock.nowNs() - startNs) / NS_PER_MS;
    const pauses = Math.max(1, Math.floor((lastedMs * LOOK_SHARE) / LOOK_MS));
    lookNs = clock.nowNs() + pauses * LOOK_MS * NS_PER_MS;
  }
  await sleepUntil(clock, untilNs, stop);
}

/**
 * For effects that show only after healing: observes the nodes until the effect shows or time runs
 * out.
 */
export async function observeAfter(
  plan: Plan,
  before: ClusterSnapshot,
  { cluster, stop }: ObservationContext,
): Promise<ClusterSnapshot | null> {
  if (plan.hasShown === undefined) return null;
  const { clock } = cluster;
  let sinceNs = clock.nowNs();
  for (;;) {
    const now = await ClusterSnapshot.of(cluster);
    const shown = plan.hasShown(before, now);
    if (shown === 'yes') return now;
    // Another fault keeps the node down, or is still restarting it.
    if (shown === 'held' && !stop.stopped) sinceNs = clock.nowNs();
    const waitMs = stop.stopped ? STOPPED_RESTART_TIMEOUT_MS : RESTART_TIMEOUT_MS;
    if (clock.nowNs() - sinceNs >= waitMs * NS_PER_MS) return now;
    await clock.sleep(POLL_MS);
  }
}
