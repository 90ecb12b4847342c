import { assert } from './assert.ts';
import { checkLeaseConfig, type RaftConfig } from './config.ts';
import { type Effect, type HardState, type RaftTraceEvent, type Role, toCause } from './effects.ts';
import { RaftLog, totalLength } from './log/log.ts';
import { configurationOf } from './membership/configuration.ts';
import { ConfigurationHistory } from './membership/configuration-history.ts';
import { Quorum } from './membership/quorum.ts';
import type {
  Configuration,
  Entry,
  IncomingSnapshot,
  NodeId,
  RaftMessage,
  Snapshot,
} from './messages.ts';
import { type Recovered, recoveredEntries, recoveredTerm } from './recovered.ts';
import type { Progress } from './replication/progress.ts';
import type { Rules } from './rules.ts';

/**
 * Ids for read rounds and read requests of one incarnation: enough for 100,000 a second for 12
 * hours.
 */
export const IDS_PER_INCARNATION: number = 2 ** 32;

/**
 * The state of Figure 2, and the effects that accumulate during one step. Only functions in this
 * folder change it.
 */
export class RaftState {
  readonly config: RaftConfig;
  readonly rules: Rules;
  readonly log: RaftLog;
  readonly configurations: ConfigurationHistory;
  /** The configuration that this server uses now. */
  configuration: Configuration;
  /** Counts majorities in that configuration. */
  quorum: Quorum;
  /** The message of this step, for the trace. */
  handling: { readonly from: NodeId; readonly message: RaftMessage } | undefined = undefined;

  term: number;
  votedFor: NodeId | null;
  /** The committed entry that removed this server from the voters; 0 if there is none. */
  removedAtIndex: number;
  role: Role = 'follower';
  leader: NodeId | null = null;
  /** Invariant: never decreases, and never exceeds `log.lastIndex`. */
  commitIndex: number;
  /** The last entry on this server's disk. Invariant: `<= log.lastIndex`. */
  durableIndex: number;
  /** The term on this server's disk. Invariant: `<= term`, and never decreases. */
  durableTerm: number;
  nowMs = 0;
  electionDeadlineMs = 0;
  heartbeatDeadlineMs = 0;
  /**
   * When this server last heard from a leader. A new term does not reset it: leader stickiness
   * lasts a whole election timeout.
   */
  leaderContactMs: number = Number.NEGATIVE_INFINITY;

  /** Candidates: the servers that voted for this one. */
  readonly votes: Set<NodeId> = new Set();
  /** Candidates and leaders: whether a leadership transfer caused this election (thesis 3.10). */
  isTransferElection = false;
  /** The servers that would vote for this one; null unless a pre-vote is in progress. */
  preVotes: Set<NodeId> | null = null;
  /** Leaders: the progress of each follower. */
  readonly progress: Map<NodeId, Progress> = new Map();
  /** Reads that wait for the next flush, or for the current round to end. */
  queuedReads: QueuedRead[] = [];
  /** Leaders: the reads that the current round of heartbeats will confirm. */
  readBatch: ReadBatch | null = null;
  /**
   * The latest round of heartbeats. Reads, leases and snapshot parts start new ones. No incarnation
   * uses a number twice.
   */
  readRound: number;
  /** Leaders with a lease: when each recent round started. */
  readonly roundStarts: Map<number, number> = new Map();
  /** Leaders: whether a transfer started in this term. Its TimeoutNow may still be on the way. */
  hasStartedTransfer = false;
  /** Followers: the id of the latest read index request, and the reads that wait for its reply. */
  readRequestId: number;
  forwardedReads: ForwardedReads | null = null;
  /** The newest snapshot on this server's disk. */
  snapshot: Snapshot | null;
  /** Followers: the snapshot that is being received. */
  incomingSnapshot: IncomingSnapshot | null = null;
  /** The number of characters in commands that are not known to be committed. */
  uncommittedLength: number;
  /** Leaders: when the next quorum check is due. */
  quorumDeadlineMs = 0;
  /** Leaders: the leadership transfer in progress. */
  transfer: Transfer | null = null;

  persistSeq = 0;
  /** Candidates: the persist number of the vote for itself. */
  ownVoteSeq = 0;
  /** Unfinished writes, with the term and the last index that are on disk once each is done. */
  readonly writes: { readonly seq: number; readonly term: number; lastIndex: number }[] = [];
  effects: Effect[] = [];

  constructor(config: RaftConfig, recovered: Recovered) {
    this.config = config;
    this.rules = config.rules;
    const { snapshot = null, hardState } = recovered;
    const kept = recoveredEntries(recovered, config.rules);
    this.log = new RaftLog(kept, snapshot ?? undefined);
    this.snapshot = snapshot;
    this.commitIndex = snapshot?.index ?? 0;
    this.uncommittedLength = totalLength(this.log.slice(this.commitIndex + 1, this.log.lastIndex));
    const { term, votedFor } = recoveredTerm(recovered);
    this.term = term;
    this.votedFor = votedFor;
    this.removedAtIndex = hardState.removedAtIndex ?? 0;
    this.configurations = new ConfigurationHistory({
      index: snapshot?.index ?? 0,
      configuration: snapshot?.configuration ?? configurationOf(config.members),
    });
    this.configurations.appendFrom(kept);
    this.configuration = this.configurations.inForce(this.commitIndex, this.rules);
    this.quorum = new Quorum(this.configuration, config.id, config.rules);
    this.durableIndex = this.log.lastIndex;
    this.durableTerm = this.term;
    this.readRound = config.incarnation * IDS_PER_INCARNATION;
    this.readRequestId = this.readRound;
    checkLeaseConfig(config);
    assert(this.log.lastTerm <= this.term, 'the log is ahead of the term', () => ({
      term: this.term,
      lastTerm: this.log.lastTerm,
    }));
  }

  /** Whether this server is the leader, or has heard from one recently. */
  get believesInLeader(): boolean {
    const sinceMs = this.nowMs - this.leaderContactMs;
    const { electionTimeoutMs } = this.config;
    return this.role === 'leader' || this.rules.believesInLeader(sinceMs, electionTimeoutMs);
  }

  /** Starts a new election timeout of random length. */
  resetElectionTimer(): void {
    this.electionDeadlineMs =
      this.nowMs +
      this.rules.electionTimeoutMs(this.config.electionTimeoutMs, this.config.randomInt);
  }

  /** Sends at once. Only for messages that do not depend on unfinished writes. */
  send(to: NodeId, message: RaftMessage): void {
    this.effects.push({ type: 'send', to, message, after: 0 });
  }

  /** Sends once everything decided so far is on disk. */
  sendWhenDurable(to: NodeId, message: RaftMessage): void {
    const after = this.rules.replyAfter(this.persistSeq, message.type);
    this.effects.push({ type: 'send', to, message, after });
  }

  trace(event: RaftTraceEvent): void {
    const cause = this.handling && toCause(this.handling.from, this.handling.message);
    this.effects.push({ type: 'trace', event, cause });
  }

  persistHardState(): void {
    const { term, votedFor, removedAtIndex } = this;
    const hardState = { term, votedFor, ...(removedAtIndex !== 0 && { removedAtIndex }) };
    this.persist(this.rules.persistentState(hardState), null, []);
  }

  /**
   * Writes the hard state, the truncation and the entries to disk, under the next persist number.
   */
  persist(
    hardState: HardState | null,
    truncateFrom: number | null,
    entries: readonly Entry[],
  ): void {
    const seq = ++this.persistSeq;
    this.writes.push({ seq, term: this.term, lastIndex: this.log.lastIndex });
    this.effects.push({ type: 'persist', seq, hardState, truncateFrom, entries });
  }
}

/** A read that waits for confirmation. */
export interface QueuedRead {
  /** The server whose client asked: this one, or a follower that requested a read index. */
  readonly from: NodeId;
  /** The id that this server gave to the read. */
  readonly id: number;
}

/** Reads that share one round of heartbeats. */
export interface ReadBatch {
  readonly round: number;
  /** The commit index at the start of the round. */
  readonly index: number;
  readonly reads: readonly QueuedRead[];
}

/** Reads for which a follower has requested a read index and has no reply yet. */
export interface ForwardedReads {
  /** The id of the request. */
  readonly requestId: number;
  readonly ids: readonly number[];
  sentMs: number;
}

/** Thesis 3.10: a leadership transfer in progress. Meanwhile the leader accepts no commands. */
export interface Transfer {
  readonly to: NodeId;
  /** When the leader gives up and accepts commands again. */
  readonly deadlineMs: number;
}
