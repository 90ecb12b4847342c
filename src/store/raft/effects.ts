import type { Configuration, Entry, NodeId, RaftMessage, Snapshot } from './messages.ts';

export type Role = 'follower' | 'candidate' | 'leader';

/** The persistent state of Figure 2, except for the log. @internal */
export interface HardState {
  readonly term: number;
  readonly votedFor: NodeId | null;
  /**
   * The committed entry that removed this server from the voters. After a restart it tells the
   * server not to start elections. Absent if the server was not removed.
   */
  readonly removedAtIndex?: number;
}

/** An input to the core. `nowMs` is the monotonic time at which the event is handled. */
export type RaftEvent =
  | { readonly type: 'tick'; readonly nowMs: number }
  | {
      readonly type: 'message';
      readonly nowMs: number;
      readonly from: NodeId;
      readonly message: RaftMessage;
    }
  /** All `persist` and `install` effects up to number `seq` are durable. */
  | { readonly type: 'persisted'; readonly nowMs: number; readonly seq: number }
  /** Send the entries and start the read round that have accumulated since the last flush. */
  | { readonly type: 'flush'; readonly nowMs: number };

/** An output of the core: something that the server must do. Effects are done in order. */
export type Effect =
  /**
   * Write to the log on disk: first the hard state, then the truncation, then the entries. When
   * that is durable, report it by a `persisted` event with this `seq`, the persist number. It
   * increases by one with each write.
   */
  | {
      readonly type: 'persist';
      readonly seq: number;
      readonly hardState: HardState | null;
      readonly truncateFrom: number | null;
      readonly entries: readonly Entry[];
    }
  /**
   * Write a snapshot received from the leader, atomically and after all earlier writes, and load
   * its state into the store. If `keepsSuffix`, the log keeps the entries after the snapshot;
   * otherwise it becomes empty. When that is durable, report it by a `persisted` event with this
   * `seq`.
   */
  | {
      readonly type: 'install';
      readonly seq: number;
      readonly snapshot: Snapshot;
      readonly keepsSuffix: boolean;
    }
  /** Send once everything up to persist number `after` is durable. 0: send at once. */
  | {
      readonly type: 'send';
      readonly to: NodeId;
      readonly message: RaftMessage;
      readonly after: number;
    }
  /** Apply these committed entries. Every entry comes exactly once, in order and without gaps. */
  | { readonly type: 'apply'; readonly entries: readonly Entry[] }
  /** Serve these reads as soon as the entry at `index` is applied. */
  | {
      readonly type: 'readReady';
      readonly ids: readonly number[];
      readonly index: number;
      readonly term: number;
    }
  /** Refuse these reads: the leader stepped down or was lost before it could confirm them. */
  | { readonly type: 'readRefused'; readonly ids: readonly number[] }
  /** This server is no longer the leader. The outcome of its pending commands is unknown. */
  | { readonly type: 'leadershipLost' }
  | { readonly type: 'trace'; readonly event: RaftTraceEvent; readonly cause: Cause | undefined };

/**
 * An appended entry in a trace. `hash` is of the command, or of the configuration if it has one.
 */
export type TracedAppend =
  | readonly [index: number, term: number, hash: string]
  | readonly [index: number, term: number, hash: string, configuration: Configuration];

/** Events that a server records, so that Raft's invariants can be checked after the run. */
export type RaftTraceEvent =
  | {
      readonly ev: 'role';
      readonly role: Role;
      readonly lastIndex: number;
      readonly lastTerm: number;
      /** The one that this server uses. */
      readonly configuration: Configuration;
    }
  /** These entries were appended to this server's log. */
  | { readonly ev: 'append'; readonly entries: readonly TracedAppend[] }
  /** The entry at `from` and all after it were removed. */
  | { readonly ev: 'truncate'; readonly from: number }
  /** The log up to `index` and the term `durableTerm` are on this server's disk. */
  | { readonly ev: 'durable'; readonly index: number; readonly durableTerm: number }
  | { readonly ev: 'commit'; readonly index: number }
  /** This leader started to transfer leadership. */
  | { readonly ev: 'transfer'; readonly to: NodeId }
  /** This server took a snapshot of the state after `index`, and has it on disk. */
  | { readonly ev: 'snapshot'; readonly index: number; readonly lastTerm: number }
  /** This server replaced its state by a snapshot from the leader. */
  | {
      readonly ev: 'install';
      readonly index: number;
      readonly lastTerm: number;
      readonly keepsSuffix: boolean;
      readonly configuration: Configuration;
    }
  /**
   * This leader confirmed, at `index`, the reads that arrived before it began this round of
   * heartbeats. `answers` has the last round that each follower had answered.
   */
  | {
      readonly ev: 'read';
      readonly index: number;
      readonly round: number;
      readonly answers: readonly (readonly [follower: NodeId, round: number])[];
    }
  /** This leader served reads at `index` under its lease. Nobody else may lead at this moment. */
  | { readonly ev: 'lease'; readonly index: number };

/** The message that a server was handling when it traced an event, without its entries and data. */
export interface Cause {
  readonly from: NodeId;
  readonly type: RaftMessage['type'];
  readonly term: number;
  /**
   * The entry that the message names: the one before its entries, the last one of a candidate or a
   * snapshot, or the last one that a follower acknowledges.
   */
  readonly index?: number;
  readonly entryTerm?: number;
  readonly leaderCommit?: number;
}

/** Reduces a message to the fields that explain what its receiver did. */
export function toCause(from: NodeId, message: RaftMessage): Cause {
  const { type, term } = message;
  switch (message.type) {
    case 'appendRequest': {
      const { prevLogIndex: index, prevLogTerm: entryTerm, leaderCommit } = message;
      return { from, type, term, index, entryTerm, leaderCommit };
    }
    case 'voteRequest':
      return { from, type, term, index: message.lastLogIndex, entryTerm: message.lastLogTerm };
    case 'snapshotRequest':
      return { from, type, term, index: message.index, entryTerm: message.lastTerm };
    case 'appendReply':
      return { from, type, term, index: message.matchIndex };
    case 'snapshotReply':
      return { from, type, term, index: message.index };
    default:
      return { from, type, term };
  }
}
