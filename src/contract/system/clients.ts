import type { Consistency } from '../../../checker/other-criteria/transactions/consistency.ts';
import type { OwnOperations } from '../../../workloads/own/own-operations.ts';
import type { OptionalMethod } from '../../../workloads/workload.ts';
import type { Cluster } from '../cluster/cluster.ts';

/** Says which other workloads its clients can run, and with which values. */
export interface OffersWorkloads {
  /** Names of workloads that a user can choose, if the client supports their operations. */
  readonly workloadsOnRequest?: readonly string[];
  /** The user's generator and model. Required for the workload `own`. */
  readonly ownOperations?: OwnOperations | undefined;
  /**
   * Whether its sessions know `enqueue`, `dequeue` and `drain`, so that no `cas` has to imitate
   * them.
   */
  readonly hasQueues?: boolean;
  /**
   * The consistency that it promises, if its usual workload has transactions. A run or a claim can
   * override it.
   */
  readonly consistency?: Consistency | undefined;
  /**
   * The size of the largest value that `register` and `no-lost-writes` write. Default: they write
   * numbers
   * @internal
   */
  readonly maxValueBytes?: number | undefined;
}

/** Says how its clients reach the nodes, and which optional methods they have. */
export interface DescribesClients {
  /** Whether some clients choose the nodes themselves, so that each key may be on other nodes. */
  readonly hasDriver?: boolean;
  /** Whether its clients always choose the nodes themselves, and so ignore `pinnedTo`. */
  readonly hasOnlyDriver?: boolean;
  /** Whether the key `timeouts` of its `splitbrain.yaml` changes that. */
  readonly canSetTimeouts?: boolean;
  /**
   * Tries the optional methods of its client on a cluster that has started. Default: it has none
   * @internal
   */
  tryMethods?(cluster: Cluster): Promise<TriedMethods>;
}

/**
 * For each optional method that a client has: why it cannot be used, or null if it can.
 * @internal
 */
export type TriedMethods = Readonly<Partial<Record<OptionalMethod, string | null>>> & {
  /** Whether `delete` cannot be used because it succeeds, and leaves the value. */
  readonly ignoresDeletes?: true;
};
