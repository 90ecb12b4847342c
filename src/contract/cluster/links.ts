import type { Link, NodeId } from '../../base/network.ts';

/** Partitions the network: the ability `block`. */
export interface CanCutLinks {
  /** Silently drops everything on these links until `heal` or `unblock`. */
  block(links: readonly Link[]): Promise<void>;
  /** @param jitterMs each connection resumes after a random delay of up to this time. Default: 0 */
  unblock(links: readonly Link[], jitterMs?: number): Promise<void>;
  /**
   * The names of its running services that are not nodes, once it has started. If it has this
   * property, `block` and `hold` also get links between nodes and the number 0, which stands for
   * all these services and for the world outside. A node counts what was stopped there as
   * `requestsOffered`.
   */
  readonly otherServices?: readonly string[] | undefined;
}

/** Adds latency to links: the ability `slow`. */
export interface CanSlowLinks {
  /**
   * Until `heal` or `unslow`, delays everything on these links by `latencyMs` plus a random time of
   * up to `jitterMs`.
   */
  slow?(links: readonly Link[], latencyMs: number, jitterMs?: number): Promise<void>;
  unslow?(links: readonly Link[]): Promise<void>;
  /** Whether a busy link may get slower than `slow` has asked for. @internal */
  readonly mayExceedDelays?: boolean;
}

/** Stalls links without losing their data: the ability `hold`. */
export interface CanHoldLinks {
  /** Holds back all traffic on these links until `heal` or `release`, which deliver it in order. */
  hold?(links: readonly Link[]): Promise<void>;
  /** @param jitterMs as for `unblock` */
  release?(links: readonly Link[], jitterMs?: number): Promise<void>;
  /**
   * Those of these links on which older data waits for a receiver that does not read. It arrives in
   * spite of a hold.
   * @internal
   */
  listBacklogs?(links: readonly Link[]): Promise<readonly Link[]>;
}

/** Holds back one type of message while others pass: the ability `hold-type`. */
export interface CanHoldMessageTypes {
  /**
   * Like `hold`, but only for messages of this type between nodes. Others overtake them. Required
   * for the ability `hold-type`, like `releaseType` and `countHeld`.
   */
  holdType?(links: readonly Link[], type: string): Promise<void>;
  /** @param jitterMs the held messages of each link go on after a random part of this time */
  releaseType?(links: readonly Link[], type: string, jitterMs?: number): Promise<void>;
  /** How many messages of this type `holdType` has held on these links since the start. */
  countHeld?(links: readonly Link[], type: string): Promise<number>;
}

/** Drops, duplicates and reorders messages: the abilities `lossy` and `packet-loss`. */
export interface CanLoseMessages {
  /**
   * Makes links between nodes unreliable until `heal`; null makes them reliable again. Required for
   * the ability `lossy`, and for `packet-loss`, which uses only `dropPercent`.
   */
  disturb?(links: readonly Link[], loss: Loss | null): Promise<void>;
  /** The writes of clients that one node forwarded to another, and that `lossy` delivered again. */
  listRepeatedRequests?(): readonly RepeatedRequest[];
}

/** Breaks connections: the ability `connection-reset`. */
export interface CanResetConnections {
  /**
   * Closes each open connection that carries these links, at both ends. New connections work at
   * once. Resolves with the number of connections that were open.
   */
  resetConnections?(links: readonly Link[]): Promise<number>;
}

/** How an unreliable network treats messages between nodes. @internal */
export interface Loss {
  readonly dropPercent: number;
  readonly duplicatePercent: number;
  /**
   * Delays each message by a random time of up to this many ms, so that later ones may overtake it.
   */
  readonly reorderMs: number;
}

/** A message between two nodes that arrived a second time, and that changes a key. @internal */
export interface RepeatedRequest {
  /** On the cluster's clock. */
  readonly atNs: number;
  readonly from: NodeId;
  readonly to: NodeId;
  /** As in the history, or only the number in that key. */
  readonly key: string;
  readonly text: string;
}
