export type Command =
  | { type: 'read'; key: unknown }
  | { type: 'write'; key: unknown; value: unknown }
  | { type: 'cas'; key: unknown; from: unknown; to: unknown };

/** A command of a client. The ids of one client increase. */
export interface Request {
  client: string;
  id: number;
  command: Command;
}

/** The first entry of a leader has no request. */
export interface Entry {
  term: number;
  request?: Request;
}

/** The state up to some entry, as `InstallSnapshot` carries it. */
export interface Snapshot {
  lastIncludedIndex: number;
  lastIncludedTerm: number;
  data: string;
}

/** A pre-vote names the term that its sender would begin. So does a reply that grants it. */
export interface RequestVote {
  type: 'RequestVote' | 'PreVote';
  term: number;
  candidateId: string;
  lastLogIndex: number;
  lastLogTerm: number;
}

/** The answer to a request for a vote or a pre-vote. */
export interface RequestVoteReply {
  type: 'RequestVoteReply' | 'PreVoteReply';
  term: number;
  voteGranted: boolean;
}

/** Figure 2's request to append entries. Without entries, it is a heartbeat. */
export interface AppendEntries {
  type: 'AppendEntries';
  term: number;
  leaderId: string;
  prevLogIndex: number;
  prevLogTerm: number;
  entries: Entry[];
  leaderCommit: number;
  /** Counts the leader's broadcasts in this term. */
  round: number;
}

/** A follower's answer to `AppendEntries`. */
export interface AppendEntriesReply {
  type: 'AppendEntriesReply';
  term: number;
  success: boolean;
  /** The logs match up to this index or, without success, at most up to it. */
  matchIndex: number;
  /** The round of the request, or 0 if its term is over. */
  round: number;
}

/** One chunk of a snapshot (Figure 13). */
export interface InstallSnapshot extends Snapshot {
  type: 'InstallSnapshot';
  term: number;
  leaderId: string;
  offset: number;
  done: boolean;
}

/** A follower's answer to `InstallSnapshot`. */
export interface InstallSnapshotReply {
  type: 'InstallSnapshotReply';
  term: number;
  /** The last index of the snapshot, or 0 if the term of the request is over. */
  matchIndex: number;
}

export type Body =
  | Command
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | AppendEntriesReply
  | InstallSnapshot
  | InstallSnapshotReply
  | { type: 'forward'; request: Request }
  | { type: 'ReadIndexReply'; term: number; client: string; id: number; readIndex: number }
  | { type: 'init'; node_id: string; node_ids: string[] }
  | { type: 'leads' };

/** The envelope of Maelstrom's protocol. */
export interface Message {
  src: string;
  dest: string;
  body: Body & { msg_id: number };
}

/** Each of these errors says that the request was certainly not executed. */
export const ERRORS = { notSupported: 10, unavailable: 11, noSuchKey: 20, mismatch: 22 };
