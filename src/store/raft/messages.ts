/** The id of a server, from 1. @internal */
export type NodeId = number;

/**
 * The members of the cluster (§6). A log entry holds the complete configuration, not the difference
 * from the one before. Each list is in ascending order.
 */
export interface Configuration {
  /** The servers that vote. In a joint configuration: the voters of C-new. */
  readonly voters: readonly NodeId[];
  /** In a joint configuration: the voters of C-old. Otherwise empty. */
  readonly outgoing: readonly NodeId[];
  /** Servers that receive the log but do not vote (thesis 4.2.1). */
  readonly learners: readonly NodeId[];
}

/**
 * One entry of the replicated log. Raft does not interpret `command`. It is a string, so that
 * nobody can change it after it was appended. The no-op that starts a term has an empty command.
 * @internal
 */
export interface Entry {
  readonly index: number;
  readonly term: number;
  readonly command: string;
  /** §6: the cluster's members from this entry on. The command is then empty. */
  readonly configuration?: Configuration;
}

/** §5.2: a candidate asks for a vote. */
export interface VoteRequest {
  readonly type: 'voteRequest';
  readonly term: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  /** Thesis 3.10: the leader requested this election, so voters must not ignore it. */
  readonly isTransfer: boolean;
}

/** §5.2: the answer to a `VoteRequest`. */
export interface VoteReply {
  readonly type: 'voteReply';
  readonly term: number;
  readonly granted: boolean;
}

/** Thesis 9.6: "Would you vote for me in the next term?" `term` is the sender's current term. */
export interface PreVoteRequest {
  readonly type: 'preVoteRequest';
  readonly term: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

/** The answer to a `PreVoteRequest`. It binds nobody. */
export interface PreVoteReply {
  readonly type: 'preVoteReply';
  readonly term: number;
  /** The term in the request. Shows whether the reply belongs to an earlier request. */
  readonly askedInTerm: number;
  readonly granted: boolean;
}

/** Thesis 3.10: the leader asks a follower with a complete log to start an election at once. */
export interface TimeoutNow {
  readonly type: 'timeoutNow';
  readonly term: number;
}

/** §5.3, AppendEntries: a leader replicates entries. Without entries it is a heartbeat. */
export interface AppendRequest {
  readonly type: 'appendRequest';
  readonly term: number;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
  /** The leader's latest round of heartbeats (§8, ReadIndex). The reply repeats it. */
  readonly readRound: number;
}

/** §5.3: a follower's answer to an `AppendRequest`. */
export interface AppendReply {
  readonly type: 'appendReply';
  readonly term: number;
  readonly success: boolean;
  /** The last index at which the logs are known to match; 0 in a rejection. */
  readonly matchIndex: number;
  /** In a rejection: `prevLogIndex` of the request. Shows whether the rejection is out of date. */
  readonly rejectedIndex: number;
  /**
   * In a rejection: the term of the follower's entry at `prevLogIndex`. 0 if the follower's log is
   * shorter, or if that term is higher than the leader's term there. None of its entries can match
   * then.
   */
  readonly conflictTerm: number;
  /**
   * In a rejection: the first index of `conflictTerm`. If that is 0: the index after the last entry
   * that may still match. 0 if the request had an old term, so that the logs were not compared.
   */
  readonly conflictIndex: number;
  /** `readRound` of the request. 0 if the request had an old term. */
  readonly readRound: number;
}

/** Thesis 6.4: a follower asks the leader up to which index it must apply to serve its reads. */
export interface ReadIndexRequest {
  readonly type: 'readIndexRequest';
  readonly term: number;
  /** This follower never uses an id twice, not even after a restart. */
  readonly id: number;
}

/** The leader's answer to a follower that wants to serve a read. */
export interface ReadIndexReply {
  readonly type: 'readIndexReply';
  readonly term: number;
  /** `id` of the request. */
  readonly id: number;
  /** Null if the receiver is not the leader. */
  readonly index: number | null;
}

/** §7: the state after the entry at `index`, which has term `term`. */
export interface Snapshot {
  readonly index: number;
  readonly term: number;
  /** The members after that entry. */
  readonly configuration: Configuration;
  /** The state, cut into parts that each fit into one message. At least one part. */
  readonly parts: readonly string[];
}

/** §7, Figure 13, InstallSnapshot: one part of a snapshot. */
export interface SnapshotRequest {
  readonly type: 'snapshotRequest';
  readonly term: number;
  readonly index: number;
  readonly lastTerm: number;
  readonly configuration: Configuration;
  /** The number of this part, from 0. */
  readonly part: number;
  /** How many parts there are. */
  readonly parts: number;
  /** The number of characters in the parts before this one. */
  readonly offset: number;
  readonly data: string;
  readonly readRound: number;
}

/** §7: a follower's answer to a part of a snapshot. */
export interface SnapshotReply {
  readonly type: 'snapshotReply';
  readonly term: number;
  /** `index` of the request. */
  readonly index: number;
  /** The follower has everything in the snapshot on disk, from this snapshot or from its log. */
  readonly isInstalled: boolean;
  /** The next part that the follower needs. */
  readonly part: number;
  readonly readRound: number;
}

/** A snapshot of which this server has received some parts. */
export interface IncomingSnapshot {
  /** The term of the leader that sends it. Another leader may cut its snapshot differently. */
  readonly term: number;
  readonly index: number;
  readonly lastTerm: number;
  readonly configuration: Configuration;
  readonly parts: string[];
  /** The total number of characters in `parts`. */
  length: number;
}

export type RaftRequest =
  | SnapshotRequest
  | VoteRequest
  | PreVoteRequest
  | AppendRequest
  | TimeoutNow
  | ReadIndexRequest;
export type RaftReply = SnapshotReply | VoteReply | PreVoteReply | AppendReply | ReadIndexReply;
export type RaftMessage = RaftRequest | RaftReply;

/**
 * Whether a message is a reply. Replies travel back over the connection of their request, so a
 * partition can cut them separately.
 */
export function isReply(message: RaftMessage): message is RaftReply {
  return message.type.endsWith('Reply');
}
