import type { Session, SessionOptions } from '../../../workloads/workload.ts';
import type { Clock } from '../../base/clock.ts';
import type { NodeId } from '../../base/network.ts';
import type { Ability } from '../abilities.ts';
import type { CanInjectOwnFaults } from '../own-faults.ts';
import type { CanAdminister, CanReplaceNodes, CanUpgradeNodes } from './administration.ts';
import type { CanSkewClocks, CanSpeedUpClocks } from './clocks.ts';
import type { CanCutPower, CanDamageFiles, CanDisturbDisks } from './disks.ts';
import type {
  CanCutLinks,
  CanHoldLinks,
  CanHoldMessageTypes,
  CanLoseMessages,
  CanResetConnections,
  CanSlowLinks,
} from './links.ts';
import type { Observation } from './observation.ts';
import type {
  CanAmbushNodes,
  CanCrashNodes,
  CanPauseNodes,
  CanShutDownNodes,
  WatchesExits,
} from './processes.ts';
import type { KeepsLogs, ReportsOnMachine, ReportsOnNodes, ReportsOnOutside } from './reports.ts';

/**
 * A running store, with methods to inject faults and observe nodes. They reject with a HarnessError
 * if the harness or the machine fails, never because of what nodes do. A method for a fault
 * resolves once the fault is in force. It may be called for a node in any state: crashing a dead
 * node is not an error.
 */
export interface Cluster
  // Required, because every runtime can do these.
  extends CanCutLinks,
    CanCrashNodes,
    CanPauseNodes,
    // Required only if its system declares the ability.
    CanSlowLinks,
    CanHoldLinks,
    CanCutPower,
    CanSkewClocks,
    CanAdminister,
    CanHoldMessageTypes,
    CanLoseMessages,
    CanResetConnections,
    CanShutDownNodes,
    CanAmbushNodes,
    CanDisturbDisks,
    CanDamageFiles,
    CanReplaceNodes,
    CanUpgradeNodes,
    CanInjectOwnFaults,
    // Optional.
    CanSpeedUpClocks,
    WatchesExits,
    ReportsOnNodes,
    ReportsOnMachine,
    ReportsOnOutside,
    KeepsLogs {
  readonly clock: Clock;
  readonly nodes: readonly NodeId[];
  /** Resolves when every node answers. */
  start(): Promise<void>;
  /** Stops everything and leaves nothing behind. May be called at any time, and twice. */
  stop(): Promise<void>;
  /** A new session of client `i` (from 0), which runs on `clientHostOf(i)`. */
  session(i: number, options: SessionOptions): ClusterSession;
  /**
   * @param hasTraffic whether `links` and `clients` are needed. Counting them may take longer.
   * @param hasState whether `stateHash` is needed, which may also take longer.
   */
  observe(hasTraffic?: boolean, hasState?: boolean): Promise<readonly Observation[]>;
  /**
   * Undoes every block, slow, hold, disturbance, pause, skew and disk problem, and restarts every
   * node that is down.
   */
  heal(): Promise<void>;
  /**
   * Resolves with the error if the cluster itself breaks, or if a node exits unexpectedly and its
   * traces will not explain why. The message then has the node's last log lines. It is a
   * `RestartError` if the node did not start again after a fault, an `UncaughtError` if an
   * exception or a panic ended it, and an `ExitError` for any other exit that the store is to blame
   * for.
   */
  readonly failure: Promise<Error>;
  /**
   * Once it has started: why it lacks abilities of its system. See `ClusterConfig.areFaultsDrawn`.
   */
  readonly obstacles?: ReadonlyMap<Ability, string>;
}

/** A session with a running store. */
export interface ClusterSession extends Session {
  /**
   * Opens its connection ahead of the first operation, if that takes time. It never rejects: after
   * a failure, the first operation tries again.
   */
  connect?(): Promise<void>;
  /** Closes its connection, so that a queue takes back the values that it has fetched ahead. */
  disconnect?(): void;
}
