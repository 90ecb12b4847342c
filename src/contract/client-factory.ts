import type { SessionOptions } from '../../workloads/workload.ts';
import type { NodeFacts } from '../base/diagnosis.ts';
import type { OnMachine } from '../base/machine.ts';
import type { ClusterAccess } from './cluster-description.ts';
import type { LinkSharing } from './link-sharing.ts';
import type { OutsideConnection } from './outside.ts';
import type { ReplacementStep, StepReply } from './replacement.ts';
import type {
  AdminCommand,
  AdminCommandReply,
  ClusterSession,
  NodeId,
  NodeStatus,
} from './system.ts';

/** How to reach a node from this machine. */
export interface NodeAddress {
  readonly name: string;
  readonly host: string;
  readonly port: number;
}

/** What a runtime tells the clients about a cluster that is starting. */
export interface RuntimeFacts {
  /** As `Cluster.inspect`. */
  inspect?(): Promise<readonly NodeFacts[]>;
}

/** How long the suite waits for a store, in ms. */
export interface Timeouts {
  readonly operationMs: number;
  /** Also for a question such as `leads`. */
  readonly connectMs: number;
  /** From the moment at which all nodes listen until one accepts a write. */
  readonly startMs: number;
  /** How long a fault waits for the first answer of a node that it has restarted. */
  readonly restartMs: number;
  /** For all attempts of the client's `setup` together. */
  readonly setupMs: number;
  /** For each step of a fault that the client offers. */
  readonly faultMs: number;
}

/** Where a fault of the user's client acts. */
export interface FaultPlace {
  readonly control: NodeAddress;
  /** Runs the words that follow it in the node's container. */
  readonly exec: readonly string[];
}

/** The faults that the user's client offers. */
export interface ClientFaults extends OnMachine {
  readonly timeoutMs: number;
  /** Whether it has the step `heal`. */
  isLasting(name: string): boolean;
  /** @param result for `effect`: what `inject` has returned */
  call(
    step: 'inject' | 'effect' | 'heal',
    name: string,
    place: FaultPlace,
    result?: unknown,
  ): Promise<unknown>;
}

/** What a node reports about itself. Each store reports only some of these properties. */
export type NodeReport = Omit<Partial<NodeStatus>, 'node' | 'incarnation' | 'links' | 'clients'>;

/** Creates the clients of a cluster, and talks to its nodes on paths that no fault touches. */
export interface ClientFactory {
  /**
   * Lets the user's client reach every service of a cluster, and nothing of their own copy. Call it
   * once, before all else. Without it, only the nodes' own ports can be reached.
   *
   * @param control on links that no fault touches
   * @param keyPrefix if the nodes start with files that may hold data. No key there begins like
   *   this
   */
  joinCluster?(control: ClusterAccess, keyPrefix?: string): void;
  /**
   * Creates what the client needs in the store, on the first of these nodes that can do it. Call it
   * once, when they listen.
   *
   * @throws UsageError with the error of each node if none can within `Timeouts.setupMs`
   */
  setUpStore?(
    controls: readonly NodeAddress[],
    signal: AbortSignal,
    runtime?: RuntimeFacts,
  ): Promise<void>;
  /**
   * Creates a session for `Cluster.session`.
   *
   * @param addresses of nodes 1, 2, and so on, through the links of this client's host. They must
   *   stay the same during a run, and differ from those of other hosts
   * @param access of the same host, to all other ports and services
   */
  session(
    addresses: readonly NodeAddress[],
    options: SessionOptions,
    onRequest: (node: NodeId) => void,
    access?: ClusterAccess,
  ): ClusterSession;
  /**
   * Whether this node leads. Null if it does not answer in time; undefined if the store never
   * reports it.
   */
  leads?(control: NodeAddress): Promise<boolean | null | undefined>;
  /** Why `leads` last returned null. */
  readonly leadsError?: string | null;
  /** Makes this node the successor of `leader`. */
  lead?(control: NodeAddress, leader: NodeAddress): Promise<AdminCommandReply>;
  /** Replaces `leads` if the store reports more. Null if the node does not answer in time. */
  status?(control: NodeAddress): Promise<NodeReport | null>;
  /** Its `appliedIndex` and `stateHash`. Computing them can take longer than a status. */
  state?(control: NodeAddress): Promise<Pick<NodeReport, 'appliedIndex' | 'stateHash'> | null>;
  /** Null if the node does not answer in time; undefined if this order is given through `lead`. */
  order?(control: NodeAddress, order: AdminCommand): Promise<AdminCommandReply | null | undefined>;
  /**
   * Asks `peer` for one step of the replacement of `node`. It has no timeout, and never rejects.
   */
  askToReplace?(step: ReplacementStep, peer: NodeAddress, node: NodeAddress): Promise<StepReply>;
  readonly faults?: ClientFaults | undefined;
  /** For `ClientTraffic`. Only if the client is the user's, which may connect anywhere. */
  listOtherAddresses?(): readonly string[];
  /** What the user's client has tried to reach besides the nodes, also after `close`. */
  listOutsideConnections?(): readonly OutsideConnection[];
  /** Undefined if each host has kept to its own links, or if that cannot be seen. */
  readonly linkSharing?: LinkSharing | undefined;
  close(): Promise<void>;
}
