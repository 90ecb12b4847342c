import type { Command, Value } from '../kv/command.ts';
import type { NodeId } from '../raft/messages.ts';
import type { ConfigurationStatus } from './admin/admin-protocol.ts';
import type { Role } from './trace.ts';

export {
  ADMIN_ERRORS,
  type AdminErrorCode,
  type AdminOrder,
  type AdminReply,
  type ConfigurationStatus,
} from './admin/admin-protocol.ts';
export type { NodeId, Role };

/**
 * How a `get` is served, the same for a whole run. `log`: as an entry in the log. `index`: after a
 * majority has confirmed the leadership; a follower asks its leader. `lease`: by the leader alone
 * while its lease is valid, otherwise like `index`. `stale`: by any node immediately, as a negative
 * control.
 */
export const READ_MODES = ['log', 'index', 'lease', 'stale'] as const;
export type ReadMode = (typeof READ_MODES)[number];

/**
 * A client's request. `open` opens a session and returns its id. Every other write carries the
 * session and a sequence number that increases by one per operation. A retry repeats both.
 *
 * A write without a session is for clients that never retry: each request is applied at most once.
 */
export interface ClientRequest {
  readonly session?: number;
  readonly seq?: number;
  readonly command: Command;
}

export type ClientReply =
  | {
      readonly ok: true;
      readonly node: NodeId;
      readonly value: Value;
      /** Index of the entry with the command. For a read that is not in the log: its read index. */
      readonly logIndex: number;
      readonly term: number;
    }
  | {
      readonly ok: false;
      readonly node: NodeId;
      readonly error: ClientErrorCode;
      /** True if the command certainly was not and will not be applied by this request. */
      readonly definite: boolean;
      readonly message: string;
      /** The leader, if this node knows it. */
      readonly leader?: NodeId;
      readonly logIndex?: number;
      readonly term?: number;
    };

export type ClientErrorCode =
  | 'not_leader'
  | 'busy'
  | 'bad_request'
  | 'too_large'
  | 'unknown_session'
  | 'mismatch'
  | 'superseded'
  | 'stale_sequence'
  | 'leadership_lost';

/**
 * All refusals, and whether they are definite (modelled on Maelstrom's error registry). `mismatch`
 * means that the cas was applied and found another value.
 */
export const CLIENT_ERRORS: Readonly<
  Record<ClientErrorCode, { readonly definite: boolean; readonly message: string }>
> = {
  not_leader: {
    definite: true,
    message: 'this node is not the leader; the hint names the leader, if known',
  },
  busy: {
    definite: true,
    message: 'too many requests are pending, or leadership is being transferred; nothing was done',
  },
  bad_request: { definite: true, message: 'the request is malformed; nothing was done' },
  too_large: { definite: true, message: 'the request is over the size limit; nothing was done' },
  unknown_session: {
    definite: true,
    message: 'no such session, or it has expired; open a new one; this attempt did nothing',
  },
  mismatch: { definite: true, message: 'the cas found another value than expected' },
  superseded: { definite: true, message: 'another leader replaced the entry' },
  stale_sequence: {
    definite: false,
    message: 'a later request of this session was already applied',
  },
  leadership_lost: {
    definite: false,
    message: 'this node lost its leadership while the request was pending',
  },
};

/**
 * Messages between this node and one peer since this process started, as counted by this node.
 * "Offered" messages were sent, but may be lost.
 */
export interface LinkCounters {
  requestsOffered: number;
  requestsReceived: number;
  repliesOffered: number;
  repliesReceived: number;
}

/** The answer to `GET /status`, also used by `Cluster.observe`. @internal */
export interface Status {
  readonly node: NodeId;
  /** Number of times this node has started on the same disk, from 1. */
  readonly incarnation: number;
  readonly role: Role;
  readonly term: number;
  /**
   * Whether this leader was elected by a leadership transfer (thesis 3.10), not after its own
   * timeout.
   */
  readonly electedByTransfer: boolean;
  readonly leader: NodeId | null;
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  /** The membership according to the last entry in this node's log that changes it. */
  readonly configuration: ConfigurationStatus;
  /** Last entry covered by the newest snapshot; 0 if there is none. */
  readonly snapshotIndex: number;
  /** How many characters this follower has received of a snapshot; 0 if none is under way. */
  readonly catchUp: number;
  /** Whether this leader is sending a snapshot to a follower that answers. */
  readonly isSendingSnapshot: boolean;
  /** Whether this leader has asked another node to take over, and waits for it. */
  readonly isTransferringLeadership: boolean;
  /** Hash of keys, values, sessions and the replicated time at `appliedIndex`. */
  readonly stateHash: string;
  readonly clock: { readonly monotonicMs: number; readonly wallMs: number };
  /** File syncs since this process started, counted by the host. Missing in the simulator. */
  readonly disk?: { readonly syncs: number };
  /** By peer. */
  readonly links: Readonly<Record<string, Readonly<LinkCounters>>>;
  /** Number of requests received, by name of the client host. */
  readonly clients: Readonly<Record<string, number>>;
}

/** The configuration of a server, in the simulator and in a container. */
export interface ServerConfig {
  readonly id: NodeId;
  /**
   * The voters that the cluster started with. The same on all nodes, including those that join
   * later.
   */
  readonly members: readonly NodeId[];
  /**
   * All nodes that this one can reach, members or not. Only these can be added to the cluster.
   * Default: the members.
   */
  readonly nodes?: readonly NodeId[];
  /** Lower limit. Every timeout is drawn between this and twice this (§5.2). */
  readonly electionTimeoutMs: number;
  readonly heartbeatMs: number;
  readonly reads: ReadMode;
  /**
   * Maximum deviation of any server's clock from the true rate. Required for lease reads, which may
   * return stale values if a clock deviates more.
   */
  readonly maxClockDriftPpm?: number;
  /** Take a snapshot after this many entries; 0: never. Default: 100,000. */
  readonly snapshotEveryEntries?: number;
  /** Or after this many bytes written to the log; 0: ignore the log size. Default: 64 MiB. */
  readonly snapshotEveryWalBytes?: number;
  /** How many committed entries are applied without a pause. Default: 1,024. */
  readonly entriesPerApplySlice?: number;
  /** Maximum number of entries in one request to a follower. Default: 256. */
  readonly entriesPerRequest?: number;
  /**
   * Maximum length of the commands in one request. A longer one is sent alone. Default: 1 Mi
   * characters.
   */
  readonly requestLength?: number;
  /** Maximum number of unanswered requests with entries to one follower. Default: 16. */
  readonly inflightRequests?: number;
  /** Maximum length of the commands in these requests. Default: 8 Mi characters. */
  readonly inflightLength?: number;
  /**
   * If so many characters of commands are uncommitted, clients are refused as busy. Default: 64 Mi.
   */
  readonly uncommittedLength?: number;
  /**
   * Maximum length of the commands that stay after a snapshot, for lagging followers. Default: 32
   * Mi characters.
   */
  readonly laggingLength?: number;
  /** Maximum length of a part of a snapshot, in characters. Default: 64 Ki. */
  readonly snapshotPartLength?: number;
  /** Size at which a segment of the log is full. Default: 16 MiB. */
  readonly segmentBytes?: number;
  /**
   * Thesis 6.3: a session expires if it is not used for this long, in the replicated time. The
   * value of the leader that opened it counts. Default: one hour.
   */
  readonly sessionTimeoutMs?: number;
  /** Thesis 9.6: start no election before a majority would vote for this node. Default: true. */
  readonly preVote?: boolean;
  /** Thesis 6.2: a leader steps down if no majority answers it. Default: true. */
  readonly checkQuorum?: boolean;
  /** Thesis 4.2.3: a server that hears from a leader ignores other candidates. Default: true. */
  readonly leaderStickiness?: boolean;
}
