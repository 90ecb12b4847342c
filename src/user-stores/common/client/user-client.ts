import type { Json } from '../../../../checker/core/history/event.ts';
import type { Invocation } from '../../../../workloads/workload.ts';
import type { FaultPlace, NodeAddress } from '../../../contract/client-factory.ts';

/** The address of one node, and the values of the system's settings. */
export interface ConnectOptions extends NodeAddress {
  readonly settings: Readonly<Record<string, string>>;
}

/** A node that serves clients. `host` and `port` lead to it from this machine. */
export interface ClusterNode extends NodeAddress {
  /** Its name and port inside the cluster, such as `mongo2:27017`. */
  readonly advertised: string;
  /** The same with its other names and its IP addresses, such as `172.18.0.3:27017`. */
  readonly aliases?: readonly string[];
}

/** The addresses of all nodes that serve clients, and the values of the system's settings. */
export interface ClusterOptions extends Pick<ConnectOptions, 'settings'> {
  readonly nodes: readonly ClusterNode[];
}

/** A connection of a user's client. It is used for one operation at a time. */
export interface Connection {
  /** The value; null if the key has none. */
  read(key: string): Promise<Json | undefined>;
  write(key: string, value: Json): Promise<unknown>;
  /** True if the value was swapped, false if it was not `from`. A missing key counts as null. */
  cas?(key: string, from: Json, to: Json): Promise<boolean>;
  /** Removes the value of a key. It is no error if there is none. */
  delete?(key: string): Promise<unknown>;
  /** An async generator of the changes to all keys with this prefix: see docs/watches.md. */
  watch?(prefix: string, options: { readonly after?: Json; readonly signal: AbortSignal }): unknown;
  /**
   * Does these steps in one transaction, and returns them with the lists that were read. A
   * connection that has it needs none of the methods above.
   */
  transact?(steps: Json): Promise<unknown>;
  /**
   * Adds a value to the queue `key`. A connection that has this, `dequeue` and `drain` needs none
   * of the methods above.
   */
  enqueue?(key: string, value: Json): Promise<unknown>;
  /** Takes one value from the queue; null if it finds none. */
  dequeue?(key: string): Promise<Json | undefined>;
  /** Takes all values that are left in the queue. */
  drain?(key: string): Promise<readonly Json[]>;
  /**
   * Does every operation for which there is no method above, and returns its result. Undefined
   * stands for the operation's own value. A connection that has it needs no other method.
   */
  perform?(operation: Pick<Invocation, 'f' | 'key' | 'value'>): Promise<Json | undefined>;
  close?(): unknown;
}

/** What a node of a user's store knows about itself. */
export interface UserStatus {
  readonly leads: boolean;
  /** Increases with each new leader. */
  readonly term?: number | undefined;
  /** Positions in the node's log. */
  readonly lastIndex?: number | undefined;
  readonly commitIndex?: number | undefined;
  /**
   * Grows while the node catches up in another way, such as the bytes that it has received of a
   * snapshot.
   */
  readonly catchUp?: number | undefined;
  /** The services that vote. */
  readonly members?: readonly string[] | undefined;
}

/** Two nodes that applied the same number of changes must have the same hash. */
export interface UserState {
  readonly applied: number;
  readonly hash: string | number;
}

/** The node to ask, and the `node` that is being replaced. */
export interface ReplaceOptions extends ConnectOptions {
  readonly node: NodeAddress;
}

/** One step of a client's own fault. */
export interface FaultOrder extends Pick<FaultPlace, 'exec'> {
  readonly step: 'inject' | 'effect' | 'heal';
  readonly fault: string;
  /** For `effect`: what `inject` has returned. */
  readonly result?: unknown;
}

/**
 * A user's client, whatever language it is written in. An error means that the outcome is unknown,
 * unless it has `definite: true`: the operation certainly was not done, and will not be.
 */
export interface UserClient {
  /** Shown in messages. */
  readonly name: string;
  /** Connects to one node. A client has this, `connectCluster`, or both. */
  readonly connect?: (options: ConnectOptions) => Connection | Promise<Connection>;
  /** Connects a driver that chooses the nodes itself. Its connection is kept after an error. */
  readonly connectCluster?: (options: ClusterOptions) => Connection | Promise<Connection>;
  /**
   * Creates what the client needs, such as a table. Called before the first connection, and again
   * if it fails. It also gets all `nodes`.
   */
  readonly setup?: (options: ConnectOptions & ClusterOptions) => Promise<unknown>;
  /** Whether this node leads. */
  readonly leads?: (options: ConnectOptions) => Promise<boolean>;
  /** Makes this node the successor of `leader`. */
  readonly lead?: (options: ConnectOptions & { readonly leader: NodeAddress }) => Promise<unknown>;
  /** What the node knows about itself. It takes the place of `leads`. */
  readonly status?: (options: ConnectOptions) => Promise<UserStatus>;
  /** A summary of the node's data, after how many changes it was made. */
  readonly state?: (options: ConnectOptions) => Promise<UserState>;
  /** Asks this node, which leads, to change the members of the cluster. */
  readonly addMember?: (options: ConnectOptions, node: string) => Promise<unknown>;
  readonly removeMember?: (options: ConnectOptions, node: string) => Promise<unknown>;
  /** Asks this node to remove another one for good. True once that is certain. */
  readonly retireNode?: (options: ReplaceOptions) => Promise<unknown>;
  /** Announces its successor. True, or the variables with which that must start. */
  readonly enrollNode?: (options: ReplaceOptions) => Promise<unknown>;
  /** True once the successor has caught up, and is a full member. */
  readonly promoteNode?: (options: ReplaceOptions) => Promise<unknown>;
  /** Its own faults, by name: whether each lasts until it is healed. Missing if it has none. */
  readonly faults?: Readonly<Record<string, { readonly isLasting: boolean }>>;
  /** Does one step of such a fault. */
  readonly doFault?: (options: ConnectOptions, order: FaultOrder) => Promise<unknown>;
  /** Finds a term, a vote or a role of Raft in a line of a node's log. Only in modules. */
  readonly raftEvent?: (line: string) => unknown;
  /** Stops everything that the client itself has started. */
  close(): void;
}

/** An error after which the operation certainly was not done. */
export class DefiniteError extends Error {
  readonly definite = true;
}

/** There was no connection, so nothing was sent. */
export class NoConnectionError extends DefiniteError {
  constructor(reason: string) {
    super(`no connection: ${reason}`);
  }
}
