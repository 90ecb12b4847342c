import type { Hindrances } from '../../base/exits/hindrances.ts';
import type { LifeEvents } from '../../base/exits/life-events.ts';
import type { NodeId } from '../../base/network.ts';

/** Kills nodes and starts them again: the ability `crash`. */
export interface CanCrashNodes {
  /** Kills the node's process. Its writes survive, even those that were not synced. */
  crash(node: NodeId): Promise<void>;
  /**
   * Starts a node that is down. If another fault keeps it from starting, it stays down until
   * that fault ends, or until `heal`.
   */
  restart(node: NodeId): Promise<void>;
}

/** Stops nodes gracefully: the ability `restart`. */
export interface CanShutDownNodes {
  /**
   * Sends the node its stop signal, and kills it after its grace period. Required for the ability
   * `restart`. A runtime that cannot keep it down resolves when it has started again.
   */
  shutDown?(node: NodeId): Promise<'exited' | 'killed'>;
}

/** Freezes nodes: the ability `pause`. */
export interface CanPauseNodes {
  /** Freezes the node's process until `resume` or `heal`. */
  pause(node: NodeId): Promise<void>;
  resume(node: NodeId): Promise<void>;
}

/** Kills nodes at moments that a timed fault would miss: the ability `ambush`. */
export interface CanAmbushNodes {
  /**
   * Until `endAmbush`, kills these nodes at rare moments, and restarts each at once.
   * Required for the ability `ambush`.
   */
  ambush?(nodes: readonly NodeId[]): Promise<void>;
  /** Ends the ambush, and resolves with the nodes that were killed. */
  endAmbush?(): Promise<readonly NodeId[]>;
}

/** Follows the starts and exits of nodes that may fail by themselves. */
export interface WatchesExits {
  /** The starts and exits of its nodes, on its clock. @internal */
  readonly lives?: Pick<LifeEvents, 'listen'>;
  /**
   * Takes note of slow links and disks that keep a node from its peers, for the judge of exits.
   * @internal
   */
  readonly delays?: Pick<Hindrances, 'begin' | 'end'>;
  /**
   * Whether nodes keep exiting while they start, although no fault is in force. No fault begins
   * meanwhile. If it goes on for too long, `failure` resolves.
   * @internal
   */
  readonly hasFailingStarts?: boolean | undefined;
  /**
   * After `heal`, waits for nodes that are slow to start. If one that a fault has stopped never
   * starts, `failure` resolves.
   */
  waitForRestarts?(stop: { readonly stopped: boolean }): Promise<void>;
}
