/**
 * The entry to the contract between the chaos suite and the stores that it tests. It defines
 * `System`, and passes on `Cluster` and the types in their members. README.md lists the rest.
 *
 * A store needs nodes that can be started and a client. Everything else is optional, and the
 * verdict requires only the evidence that a system declares.
 */

import type { Ability, EvidenceKind } from './abilities.ts';
import type { Cluster } from './cluster/cluster.ts';
import type { ClusterConfig } from './cluster/config.ts';
import type { NodeActivity } from './node-activity.ts';
import type { RuntimeName } from './runtime.ts';
import type { Settings, VariesSettings } from './settings.ts';
import type { ChecksTraces, ListsViolations } from './system/checks.ts';
import type { DescribesClients, OffersWorkloads } from './system/clients.ts';
import type { LimitsFaults, OffersFaults } from './system/faults.ts';
import type { DescribesNodes, DescribesReplication } from './system/nodes.ts';
import type { WarnsUser } from './system/notes.ts';
import type { RunsInSimulator, RunsOnMachine } from './system/runtimes.ts';

export type { Session, SessionOptions } from '../../workloads/workload.ts';
export type { Clock, ClockProfile, Skew } from '../base/clock.ts';
export type { DiskProblem } from '../base/disk-problem.ts';
export type { ClientHost, Endpoint, Link, NodeId } from '../base/network.ts';
export { clientHostOf } from '../base/network.ts';
export type { Ability, EvidenceKind } from './abilities.ts';
export type { AdminCommand, AdminCommandReply } from './cluster/administration.ts';
export type { Cluster, ClusterSession } from './cluster/cluster.ts';
export type { ClusterConfig, Latency } from './cluster/config.ts';
export type { Files, NodeDisk } from './cluster/disks.ts';
export type { Loss, RepeatedRequest } from './cluster/links.ts';
export type { Members, NodeStatus, Observation, TrafficCounters } from './cluster/observation.ts';
export type { ClientTraffic } from './cluster/reports.ts';
export type { RuntimeName } from './runtime.ts';
export type { Settings, SettingsNotes } from './settings.ts';
export type { TriedMethods } from './system/clients.ts';
export type { FaultList } from './system/faults.ts';
export type { Replay, SourceDebugger } from './system/runtimes.ts';

/** A store that can be tested. */
export interface System
  // All members of these are optional.
  extends DescribesNodes,
    DescribesReplication,
    DescribesClients,
    OffersWorkloads,
    OffersFaults,
    LimitsFaults,
    VariesSettings,
    ChecksTraces,
    ListsViolations,
    WarnsUser,
    RunsOnMachine,
    RunsInSimulator {
  /** Shown in reports. */
  readonly name: string;
  /** Where its nodes run. In the simulator, the same seed repeats a run exactly. */
  readonly cluster: RuntimeName;
  /**
   * What can be done to its nodes and links. This decides which faults it supports. A run refuses
   * the system if its cluster lacks the methods of one.
   */
  readonly abilities: ReadonlySet<Ability>;
  /** What its nodes can report. The verdict requires all of it. */
  readonly evidence: ReadonlySet<EvidenceKind>;
  /**
   * Names of the workloads from which a seed chooses one. One that is listed twice is chosen twice
   * as often.
   */
  readonly workloads: readonly string[];
  /**
   * The shortest time after which followers replace a lost leader. Faults last long enough for
   * that.
   */
  readonly electionTimeoutMs: number;
  /** How long a client keeps trying one operation. */
  readonly operationTimeoutMs: number;
  /**
   * Checks the settings that a user chose and adds the defaults.
   *
   * @throws UsageError that names the setting and the fix
   */
  chooseSettings(chosen: Settings): Settings;
  /**
   * The version of the store under test, such as a hash of its code or the digest of its image.
   * Starts nothing.
   *
   * @param releases the settings of other releases that upgrades use
   */
  version(settings: Settings, releases?: readonly Settings[]): Promise<string>;
  /** Does not start anything; `Cluster.start` does. */
  makeCluster(config: ClusterConfig): Cluster;
  /**
   * The members that change if its nodes show this activity, because it has held back faults after
   * a trial that did not. Null if none changes.
   * @internal
   */
  readonly reviseFaults?: ((activity: NodeActivity) => Partial<System> | null) | undefined;
}
