import type { NodeId } from '../../base/network.ts';

/** Messages (or packets) between one node and another endpoint, counted at the node. */
export interface TrafficCounters {
  /** Sent, whether they arrived or not. */
  readonly requestsOffered: number;
  readonly requestsReceived: number;
  readonly repliesOffered: number;
  readonly repliesReceived: number;
  /** The packets from the other endpoint that were dropped. Only with the ability `packet-loss`. */
  readonly packetsDropped?: number;
}

/** The current members of a cluster that supports membership changes. */
export interface Members {
  readonly voters: readonly NodeId[];
  /** The voters that are being replaced; empty if no change is in progress. */
  readonly outgoing: readonly NodeId[];
  /** Nodes that receive the log but do not vote. */
  readonly learners: readonly NodeId[];
  readonly isCommitted: boolean;
  /** Position of the change in the log, if the store reports it. */
  readonly index?: number;
}

/** What a node reports about itself. Fields that the system cannot report are missing. */
export interface NodeStatus {
  readonly node: NodeId;
  /** Changes each time the node's process starts. */
  readonly incarnation: number;
  /**
   * `leader` if it believes that it leads, `follower` if it follows another node, `proxy` if it
   * holds no data.
   */
  readonly role?: string;
  /** Set on leaders if the store has several at a time, such as one for each shard. */
  readonly leadsShard?: true;
  /** Increases with each new leader. */
  readonly term?: number;
  /** Set if the store reports no term, so that `term` only counts the leaders seen. @internal */
  readonly isTermCounted?: true;
  /** Whether this leader took over because the old one handed leadership to it. */
  readonly electedByTransfer?: boolean;
  readonly configuration?: Members;
  readonly clock?: { readonly monotonicMs: number; readonly wallMs: number };
  readonly lastIndex?: number;
  readonly commitIndex?: number;
  /**
   * Grows while the node catches up in a way that its indexes do not show, such as the bytes that
   * it has received of a snapshot. It falls if that begins again.
   */
  readonly catchUp?: number;
  readonly isSendingSnapshot?: boolean;
  readonly isTransferringLeadership?: boolean;
  readonly appliedIndex?: number;
  /** Two nodes that applied the same entries must have the same hash. */
  readonly stateHash?: string;
  /** Traffic with other nodes, by their number. */
  readonly links?: Readonly<Record<string, TrafficCounters>>;
  /** Requests received from clients, by client host. */
  readonly clients?: Readonly<Record<string, number>>;
}

/** The state of one node at one moment. @internal */
export interface Observation {
  readonly node: NodeId;
  /** The time on the cluster's clock, halfway between the request and its reply. */
  readonly atNs: number;
  /** Null if the node did not answer: it is down or paused. */
  readonly status: NodeStatus | null;
  /**
   * The counters of a node that runs and does not answer, such as a paused one. Missing unless the
   * runtime counts its traffic from outside. @internal
   */
  readonly silent?: Pick<NodeStatus, 'incarnation' | 'links'> | undefined;
  /** How far its messages show it to be. That is too uncertain for anything but to see progress. */
  readonly shown?: Pick<NodeStatus, 'term' | 'lastIndex' | 'catchUp'>;
  /** The node's wall clock minus the time that all nodes share; null if unknown. */
  readonly wallOffsetMs: number | null;
  /**
   * Requests that clients sent to it since the start, by client host, whether they arrived or not.
   */
  readonly offeredByClients: Readonly<Record<string, number>>;
  /**
   * How many calls of the node's disk were delayed or refused since the start. Missing if they are
   * not counted.
   */
  readonly affectedDiskCalls?: number | undefined;
}
