import type { NodeId } from '../base/network.ts';

/** What came of a fault that the user's client offers. @internal */
export interface OwnFaultResult {
  /** Null if the client threw or took too long. */
  readonly hadEffect: boolean | null;
  readonly evidence: string;
  /** Whether it lasts until it is healed. */
  readonly isLasting: boolean;
}

/** Such a fault that may still have been in force after all faults had healed. @internal */
export interface UnfinishedFault {
  readonly name: string;
  readonly node: NodeId;
  /** As a phrase: `heal threw: connection refused`. */
  readonly reason: string;
}

/**
 * The faults of the user's client, on one cluster. No method rejects because of that client.
 * @internal
 */
export interface OwnFaults {
  inject(name: string, node: NodeId): Promise<OwnFaultResult>;
  /** If it fails, `Cluster.heal` tries again. */
  heal(name: string, node: NodeId): Promise<void>;
  listUnfinished(): readonly UnfinishedFault[];
}

/** Offers the faults of the user's client: the ability `own-faults`. */
export interface CanInjectOwnFaults {
  /** Required for the ability `own-faults`, once it has started. @internal */
  readonly ownFaults?: OwnFaults | undefined;
}
