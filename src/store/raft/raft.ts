import type { RaftConfig } from './config.ts';
import type { Effect, RaftEvent, Role } from './effects.ts';
import {
  checkQuorum,
  isIgnored,
  onElectionTimeout,
  onOwnVoteDurable,
  onPreVoteReply,
  onPreVoteRequest,
  onTimeoutNow,
  onVoteReply,
  onVoteRequest,
} from './elections/election.ts';
import { retryOrAbortTransfer, startTransfer, type TransferOutcome } from './elections/transfer.ts';
import { appendEntries } from './log/log-changes.ts';
import type { LoggedConfiguration } from './membership/configuration-history.ts';
import type { MembershipChange } from './membership/membership.ts';
import { type ChangeOutcome, changeMembership } from './membership/reconfiguration.ts';
import type { Configuration, NodeId, RaftMessage, Snapshot } from './messages.ts';
import { onReadIndexReply, queueRead } from './reads/forwarded-reads.ts';
import { finishReadRound, onReadIndexRequest, serveQueuedReads } from './reads/reads.ts';
import type { Recovered } from './recovered.ts';
import { advanceCommit, onAppendReply, onSnapshotReply } from './replication/acknowledgements.ts';
import { onAppendRequest } from './replication/receive-entries.ts';
import { replicate, sendHeartbeats } from './replication/replication.ts';
import { adoptTerm } from './roles.ts';
import { compact, onSnapshotRequest } from './snapshots/snapshots.ts';
import { RaftState } from './state.ts';

/**
 * One server of the Raft consensus algorithm, as a state machine: `step()` takes an event and
 * returns effects. It has no clock, timers, random numbers or I/O of its own, so the same events
 * always give the same effects.
 *
 * The interface is that of the MIT lectures: `start(command)` proposes a command, and `apply`
 * effects deliver the committed entries in order, each exactly once.
 *
 * @example
 * const { index, term, leads } = raft.start('x=1');
 * for (const effect of raft.step({ type: 'flush', nowMs })) …
 */
export class Raft {
  readonly #state: RaftState;

  /** Starts as a follower, with what was on disk. */
  constructor(config: RaftConfig, recovered: Recovered, nowMs: number) {
    this.#state = new RaftState(config, recovered);
    this.#state.nowMs = nowMs;
    const isKnown = recovered.hardState.term > 0 && config.lease !== null;
    if (isKnown && config.rules.ignoresCandidatesAfterRestart) this.#state.leaderContactMs = nowMs;
    this.#state.resetElectionTimer();
  }

  get term(): number {
    return this.#state.term;
  }

  get role(): Role {
    return this.#state.role;
  }

  /** Whether this server became leader through a leadership transfer (thesis 3.10). */
  get electedByTransfer(): boolean {
    return this.#state.role === 'leader' && this.#state.isTransferElection;
  }

  /** Whether this leader is sending a snapshot to a follower that answers. */
  get isSendingSnapshot(): boolean {
    const { role, progress, nowMs, config } = this.#state;
    return (
      role === 'leader' &&
      [...progress.values()].some(
        (each) =>
          each.outgoingSnapshot !== null && each.hasRepliedWithin(config.electionTimeoutMs, nowMs),
      )
    );
  }

  /** How many characters of a snapshot have arrived so far; 0 if none is under way. */
  get receivedSnapshotLength(): number {
    return this.#state.incomingSnapshot?.length ?? 0;
  }

  /** Thesis 3.10: whether this leader waits for another server to take over. */
  get isTransferringLeadership(): boolean {
    return this.#state.role === 'leader' && this.#state.transfer !== null;
  }

  /** What a follower has acknowledged to this leader, if its later requests fail. Otherwise 0. */
  getProbedMatch(follower: NodeId): number {
    const progress = this.role === 'leader' ? this.#state.progress.get(follower) : undefined;
    return progress?.mode === 'probe' ? progress.matchIndex : 0;
  }

  /** The leader of the current term, if known. */
  get leader(): NodeId | null {
    return this.#state.leader;
  }

  get commitIndex(): number {
    return this.#state.commitIndex;
  }

  get lastIndex(): number {
    return this.#state.log.lastIndex;
  }

  get lastTerm(): number {
    return this.#state.log.lastTerm;
  }

  /** The last entry in the newest snapshot on disk; 0 if there is none. */
  get snapshotIndex(): number {
    return this.#state.snapshot?.index ?? 0;
  }

  /** The server that this server voted for in the current term. */
  get votedFor(): NodeId | null {
    return this.#state.votedFor;
  }

  /** When the next `tick` is due, on the same clock as `nowMs` in events. */
  get wakeAtMs(): number {
    const { role, heartbeatDeadlineMs, electionDeadlineMs } = this.#state;
    return role === 'leader' ? heartbeatDeadlineMs : electionDeadlineMs;
  }

  /**
   * Proposes a command. If this server is the leader, it appends the command at `index` and
   * replicates it at the next `flush`. The command is committed if and only if an `apply` effect
   * delivers an entry with that index and term. Otherwise `leads` is false and nothing happens.
   * That is also the result during a leadership transfer, and while too many commands are
   * uncommitted.
   */
  start(command: string): { index: number; term: number; leads: boolean } {
    const { term, log, role, transfer, uncommittedLength, config } = this.#state;
    const isFull = uncommittedLength >= config.maxUncommittedLength;
    if (role !== 'leader' || transfer !== null || isFull) return { index: 0, term, leads: false };
    const index = log.lastIndex + 1;
    appendEntries(this.#state, [{ index, term, command }]);
    return { index, term, leads: true };
  }

  /**
   * Requests a linearizable read outside the log (§8). The result is a `readReady` or `readRefused`
   * effect with this `id`. Returns false, and produces no effect, if this server knows of no
   * leader.
   */
  read(id: number): boolean {
    return queueRead(this.#state, id);
  }

  /** The entry before the first one in the log. */
  get logBase(): { readonly index: number; readonly term: number } {
    return this.#state.log.base;
  }

  /** The index of the first entry in the log after compaction. */
  get firstIndex(): number {
    return this.#state.log.firstIndex;
  }

  /**
   * §7: reports that a snapshot is on disk, and compacts the log up to `upTo`. The entries between
   * `upTo` and the end of the snapshot are kept for followers that are a little behind.
   */
  compact(snapshot: Snapshot, upTo: number): void {
    compact(this.#state, snapshot, upTo);
  }

  /** §6: the last configuration in the log, committed or not. */
  get configuration(): LoggedConfiguration {
    return this.#state.configurations.latest;
  }

  /**
   * The configuration after the entry at `index`, which must not be before the last compacted
   * entry.
   */
  configurationAt(index: number): Configuration {
    return this.#state.configurations.at(index);
  }

  /** §6: starts a membership change. It is done when `configuration` is committed and not joint. */
  changeMembership(change: MembershipChange): ChangeOutcome {
    return changeMembership(this.#state, change);
  }

  /** Transfers leadership to `to`, or to the most up-to-date voter if `to` is null. */
  transfer(to: NodeId | null): TransferOutcome {
    return startTransfer(this.#state, to);
  }

  /**
   * Handles one event. Also returns the effects of `start`, `read` and other calls since the last
   * step.
   *
   * @throws RaftAssertionError if something happened that Raft rules out
   */
  step(event: RaftEvent): Effect[] {
    const state = this.#state;
    state.nowMs = event.nowMs;
    switch (event.type) {
      case 'tick':
        this.#onTick();
        break;
      case 'message':
        state.handling = event;
        this.#onMessage(event.from, event.message);
        state.handling = undefined;
        break;
      case 'persisted':
        this.#onPersisted(event.seq);
        break;
      case 'flush':
        this.#onFlush();
        break;
    }
    finishReadRound(state);
    const { effects } = state;
    state.effects = [];
    return effects;
  }

  #onTick(): void {
    const state = this.#state;
    if (state.role === 'leader') {
      if (state.config.checkQuorum) checkQuorum(state);
      if (state.role !== 'leader' || state.nowMs < state.heartbeatDeadlineMs) return;
      retryOrAbortTransfer(state);
      sendHeartbeats(state);
    } else if (state.nowMs >= state.electionDeadlineMs) {
      onElectionTimeout(state);
    }
  }

  #onFlush(): void {
    const state = this.#state;
    if (state.role === 'leader') {
      if (state.nowMs >= state.heartbeatDeadlineMs) sendHeartbeats(state);
      replicate(state);
    }
    serveQueuedReads(state);
  }

  #onMessage(from: NodeId, message: RaftMessage): void {
    const state = this.#state;
    if (this.#mayAdoptFrom(message) && state.rules.adoptsTerm(message.term, state.term)) {
      adoptTerm(state, message.term);
    }
    switch (message.type) {
      case 'voteRequest':
        onVoteRequest(state, from, message);
        break;
      case 'voteReply':
        onVoteReply(state, from, message);
        break;
      case 'preVoteRequest':
        onPreVoteRequest(state, from, message);
        break;
      case 'preVoteReply':
        onPreVoteReply(state, from, message);
        break;
      case 'readIndexRequest':
        onReadIndexRequest(state, from, message);
        break;
      case 'readIndexReply':
        onReadIndexReply(state, message);
        break;
      case 'timeoutNow':
        onTimeoutNow(state, message);
        break;
      case 'appendRequest':
        onAppendRequest(state, from, message);
        break;
      case 'snapshotRequest':
        onSnapshotRequest(state, from, message);
        break;
      case 'snapshotReply':
        onSnapshotReply(state, from, message);
        break;
      case 'appendReply':
        onAppendReply(state, from, message);
        break;
    }
  }

  /** Pre-vote requests and ignored candidates do not change this server's term. */
  #mayAdoptFrom(message: RaftMessage): boolean {
    if (message.type === 'preVoteRequest') return false;
    return message.type !== 'voteRequest' || !isIgnored(this.#state, message);
  }

  #onPersisted(seq: number): void {
    const state = this.#state;
    for (let write = state.writes[0]; write !== undefined; write = state.writes[0]) {
      if (write.seq > seq) break;
      state.writes.shift();
      // Truncations are writes too, so `durableIndex` may decrease.
      state.durableIndex = write.lastIndex;
      state.durableTerm = write.term;
    }
    const { durableIndex, durableTerm } = state;
    state.trace({ ev: 'durable', index: durableIndex, durableTerm });
    if (state.ownVoteSeq > 0 && seq >= state.ownVoteSeq) {
      state.ownVoteSeq = 0;
      onOwnVoteDurable(state);
    }
    if (state.role === 'leader') advanceCommit(state);
  }
}
