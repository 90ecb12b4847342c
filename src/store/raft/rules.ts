import type { HardState } from './effects.ts';
import type { RaftLog } from './log/log.ts';
import { isSameList } from './membership/configuration.ts';
import type {
  AppendReply,
  Configuration,
  IncomingSnapshot,
  NodeId,
  PreVoteReply,
  RaftMessage,
  SnapshotReply,
  SnapshotRequest,
  VoteReply,
} from './messages.ts';

/**
 * Raft's safety rules, each as a named function. The core calls these functions and never repeats a
 * rule inline. So the algorithm reads as a list of rules, and a test can seed a bug by overriding
 * one of them.
 *
 * Where each rule comes from is in `RULE_SOURCES`. "§" and "Figure" refer to "In Search of an
 * Understandable Consensus Algorithm (Extended Version)", "thesis" to Ongaro's dissertation.
 */
export interface Rules {
  /** The number of servers that is a majority of `members`. */
  majority(members: number): number;
  /** A random time from `baseMs` to twice that, so that votes are rarely split. */
  electionTimeoutMs(baseMs: number, randomInt: (limit: number) => number): number;
  /** A server that sees a higher term adopts it and becomes a follower. */
  adoptsTerm(messageTerm: number, currentTerm: number): boolean;
  /** A server rejects requests with an old term. */
  rejectsStaleTerm(messageTerm: number, currentTerm: number): boolean;
  /** A server votes for at most one candidate per term: the first that asks. */
  mayVoteFor(candidate: NodeId, votedFor: NodeId | null): boolean;
  /** A server that enters a new term has not voted in it yet. */
  voteInNewTerm(previousVote: NodeId | null): NodeId | null;
  /** What a server writes to disk when its term or its vote changes: both of them. */
  persistentState(state: HardState): HardState;
  /** Only granting a vote resets the election timer, so that hopeless candidates delay nobody. */
  resetsElectionTimer(granted: boolean): boolean;
  /**
   * The candidate's log is at least as up to date as the voter's: the last terms decide, then
   * length.
   */
  isUpToDate(lastTerm: number, lastIndex: number, log: RaftLog): boolean;
  /** A vote counts only in the term in which the candidate asked for it. */
  countsVote(reply: VoteReply, currentTerm: number): boolean;
  /** How many of `voters` granted their vote. Each voter counts once, and nobody else counts. */
  voteCount(granted: ReadonlySet<NodeId>, voters: readonly NodeId[]): number;
  /** The consistency check: the follower has an entry with the leader's `prevLogIndex` and term. */
  matchesPrevious(prevLogIndex: number, prevLogTerm: number, log: RaftLog): boolean;
  /** An entry conflicts with a new one at the same index if their terms differ. */
  conflicts(existingTerm: number, newTerm: number): boolean;
  /** A follower acknowledges the last entry known to match, not the end of its log. */
  acknowledgedIndex(prevLogIndex: number, entries: number, log: RaftLog): number;
  /** A follower commits at most up to the last entry that this request showed to match. */
  followerCommit(
    leaderCommit: number,
    lastNewIndex: number,
    commitIndex: number,
    log: RaftLog,
  ): number;
  /** An acknowledgement counts only in the term of the request. */
  countsAppendReply(reply: AppendReply | SnapshotReply, currentTerm: number): boolean;
  /** Within a term, the match index of a follower never decreases. */
  matchIndex(known: number, reported: number): number;
  /** A new leader forgets the progress of its followers: their logs may have changed meanwhile. */
  readonly resetsProgress: boolean;
  /** The highest index that a majority has reached, given the match index of each server. */
  quorumIndex(matches: readonly number[], majority: number): number;
  /** A leader counts replicas only for entries of its own term. This commits older ones too. */
  mayCommit(entryTerm: number | undefined, currentTerm: number): boolean;
  /** The leader's own match index: what is on its disk. */
  ownMatchIndex(durableIndex: number, log: RaftLog): number;
  /** A new leader appends a no-op, so that it soon knows which entries are committed. */
  readonly appendsNoOp: boolean;
  /** The persist number that a reply or a vote request waits for: the latest one. */
  replyAfter(latestPersistSeq: number, message: RaftMessage['type']): number;
  /** A leader serves reads only after it has committed an entry of its own term. */
  mayStartRead(committedTerm: number | undefined, currentTerm: number): boolean;
  /** Only replies to heartbeats that were sent after a read arrived confirm that read. */
  confirmsRead(ackedRound: number, readRound: number): boolean;
  /** The read index is the commit index at the start of the round. A later one is safe too. */
  readIndex(commitIndexAtStart: number, commitIndexNow: number): number;
  /** A server believes in its leader for an election timeout after it last heard from it. */
  believesInLeader(sinceContactMs: number, electionTimeoutMs: number): boolean;
  /** A server that believes in a leader ignores candidates, except in a leadership transfer. */
  ignoresCandidate(believesInLeader: boolean, isTransfer: boolean): boolean;
  /** A server grants a pre-vote only if it does not believe in a leader. */
  mayGrantPreVote(believesInLeader: boolean): boolean;
  /** A pre-vote counts only for the request that it answers. */
  countsPreVote(reply: PreVoteReply, currentTerm: number): boolean;
  /** A leader steps down unless a majority, including itself, responds. */
  isQuorumActive(active: number, majority: number): boolean;
  /** Leadership is transferred only to a server that has the whole log. */
  mayTransferTo(matchIndex: number, lastIndex: number): boolean;
  /** A server starts an election at once if the leader of its own term asks for that. */
  obeysTimeoutNow(term: number, currentTerm: number): boolean;
  /** A read index reply counts only for the request that it answers. */
  matchesReadRequest(replyId: number, requestId: number): boolean;
  /** A follower serves reads at the leader's commit index. Its own may be behind. */
  followerReadIndex(leaderIndex: number, ownCommitIndex: number): number;
  /** A lease starts when a round of heartbeats was sent, not when the replies arrive. */
  leaseStartMs(sentMs: number, repliedMs: number): number;
  /** A lease ends before any voter may vote for another server, even if clocks drift. */
  leaseMs(electionTimeoutMs: number, maxClockDriftPpm: number): number;
  /**
   * A leader that has started a transfer has no lease, because voters accept its successor at once.
   */
  mayUseLease(hasStartedTransfer: boolean): boolean;
  /**
   * With leases, a restarted server ignores candidates at first, because a lease may rely on it.
   */
  readonly ignoresCandidatesAfterRestart: boolean;
  /** A follower installs a snapshot only if it goes beyond the commit index. */
  installsSnapshot(index: number, commitIndex: number): boolean;
  /** The entries after a snapshot stay if the log contains the snapshot's last entry. */
  keepsSuffix(ownTerm: number | undefined, snapshotTerm: number): boolean;
  /** A late part of an older snapshot does not replace a newer one from the same leader. */
  replacesIncoming(incoming: IncomingSnapshot, request: SnapshotRequest): boolean;
  /** Only parts of the same snapshot, from the same leader, are put together. */
  continuesSnapshot(incoming: IncomingSnapshot, request: SnapshotRequest): boolean;
  /** Parts are accepted in order only. Others, and repeated ones, are ignored. */
  isNextPart(incoming: IncomingSnapshot, request: SnapshotRequest): boolean;
  /** Entries in a snapshot are committed, so they match the leader's log without a check. */
  isInSnapshot(prevLogIndex: number, log: RaftLog): boolean;
  /** Agreement takes a majority of each of these groups. Learners are in none of them. */
  voterGroups(configuration: Configuration): readonly (readonly NodeId[])[];
  /** A leader counts itself only if it is a voter. While it removes itself, it is not. */
  countsItself(isVoter: boolean): boolean;
  /** A server uses the latest configuration in its log, whether or not it is committed. */
  configurationInForce(latest: Configuration, committed: Configuration): Configuration;
  /** When a configuration entry is truncated, the previous configuration is in force again. */
  readonly rollsConfigurationBack: boolean;
  /** A membership change starts only after the previous one is completed and committed. */
  mayChange(changeIndex: number, isJoint: boolean, commitIndex: number): boolean;
  /** A leader changes the membership only after it has committed an entry of its own term. */
  mayChangeInTerm(committedTerm: number | undefined, currentTerm: number): boolean;
  /** A change of the voters goes through a joint configuration. */
  needsJoint(before: readonly NodeId[], after: readonly NodeId[]): boolean;
  /** The leader appends C-new only after C-old,new is committed. */
  leavesJoint(jointIndex: number, commitIndex: number): boolean;
  /** A learner becomes a voter only once it has caught up, so that it does not delay commits. */
  mayPromote(roundMs: number, electionTimeoutMs: number): boolean;
  /**
   * The voters change only if a majority of the new ones responds. Otherwise nothing could commit.
   */
  mayChangeTo(active: number, majority: number): boolean;
  /** A leader steps down once it has committed a configuration in which it is not a voter. */
  mayStayLeader(isVoter: boolean): boolean;
  /** Only a server that is a voter, or may still be one, starts an election. */
  mayStartElection(isVoter: boolean, isVoterSinceCommitted: boolean): boolean;
  /** Every server votes when asked: the candidate may know a newer configuration. */
  mayVote(isVoter: boolean): boolean;
}

export const RULES: Rules = {
  majority: (members) => Math.floor(members / 2) + 1,
  electionTimeoutMs: (baseMs, randomInt) => baseMs + randomInt(baseMs),
  adoptsTerm: (messageTerm, currentTerm) => messageTerm > currentTerm,
  rejectsStaleTerm: (messageTerm, currentTerm) => messageTerm < currentTerm,
  mayVoteFor: (candidate, votedFor) => votedFor === null || votedFor === candidate,
  voteInNewTerm: () => null,
  persistentState: (state) => state,
  resetsElectionTimer: (granted) => granted,
  isUpToDate: (lastTerm, lastIndex, log) =>
    lastTerm > log.lastTerm || (lastTerm === log.lastTerm && lastIndex >= log.lastIndex),
  countsVote: (reply, currentTerm) => reply.term === currentTerm && reply.granted,
  voteCount: (granted, voters) => voters.filter((voter) => granted.has(voter)).length,
  matchesPrevious: (prevLogIndex, prevLogTerm, log) => log.termAt(prevLogIndex) === prevLogTerm,
  conflicts: (existingTerm, newTerm) => existingTerm !== newTerm,
  acknowledgedIndex: (prevLogIndex, entries) => prevLogIndex + entries,
  followerCommit: (leaderCommit, lastNewIndex, commitIndex) =>
    Math.max(commitIndex, Math.min(leaderCommit, lastNewIndex)),
  countsAppendReply: (reply, currentTerm) => reply.term === currentTerm,
  matchIndex: (known, reported) => Math.max(known, reported),
  resetsProgress: true,
  quorumIndex: (matches, majority) => [...matches].sort((a, b) => b - a)[majority - 1] ?? 0,
  mayCommit: (entryTerm, currentTerm) => entryTerm === currentTerm,
  ownMatchIndex: (durableIndex) => durableIndex,
  appendsNoOp: true,
  replyAfter: (latestPersistSeq) => latestPersistSeq,
  mayStartRead: (committedTerm, currentTerm) => committedTerm === currentTerm,
  confirmsRead: (ackedRound, readRound) => ackedRound >= readRound,
  readIndex: (commitIndexAtStart) => commitIndexAtStart,
  believesInLeader: (sinceContactMs, electionTimeoutMs) => sinceContactMs < electionTimeoutMs,
  ignoresCandidate: (believesInLeader, isTransfer) => believesInLeader && !isTransfer,
  mayGrantPreVote: (believesInLeader) => !believesInLeader,
  countsPreVote: (reply, currentTerm) => reply.granted && reply.askedInTerm === currentTerm,
  isQuorumActive: (active, majority) => active >= majority,
  mayTransferTo: (matchIndex, lastIndex) => matchIndex === lastIndex,
  obeysTimeoutNow: (term, currentTerm) => term === currentTerm,
  matchesReadRequest: (replyId, requestId) => replyId === requestId,
  followerReadIndex: (leaderIndex) => leaderIndex,
  leaseStartMs: (sentMs) => sentMs,
  // The worst case: the leader's clock is the slowest possible, and a voter's the fastest.
  leaseMs: (electionTimeoutMs, maxClockDriftPpm) =>
    (electionTimeoutMs * (1e6 - maxClockDriftPpm)) / (1e6 + maxClockDriftPpm),
  mayUseLease: (hasStartedTransfer) => !hasStartedTransfer,
  ignoresCandidatesAfterRestart: true,
  installsSnapshot: (index, commitIndex) => index > commitIndex,
  keepsSuffix: (ownTerm, snapshotTerm) => ownTerm === snapshotTerm,
  replacesIncoming: (incoming, { term, index }) => term > incoming.term || index >= incoming.index,
  continuesSnapshot: (incoming, { term, index, lastTerm }) =>
    incoming.term === term && incoming.index === index && incoming.lastTerm === lastTerm,
  isNextPart: ({ parts, length }, { part, offset }) => part === parts.length && offset === length,
  isInSnapshot: (prevLogIndex, log) => prevLogIndex < log.base.index,
  voterGroups: ({ voters, outgoing }) => (outgoing.length > 0 ? [outgoing, voters] : [voters]),
  countsItself: (isVoter) => isVoter,
  configurationInForce: (latest) => latest,
  rollsConfigurationBack: true,
  mayChange: (changeIndex, isJoint, commitIndex) => changeIndex <= commitIndex && !isJoint,
  mayChangeInTerm: (committedTerm, currentTerm) => committedTerm === currentTerm,
  needsJoint: (before, after) => !isSameList(before, after),
  leavesJoint: (jointIndex, commitIndex) => jointIndex <= commitIndex,
  mayPromote: (roundMs, electionTimeoutMs) => roundMs < electionTimeoutMs,
  mayChangeTo: (active, majority) => active >= majority,
  mayStayLeader: (isVoter) => isVoter,
  mayStartElection: (isVoter, isVoterSinceCommitted) => isVoter || isVoterSinceCommitted,
  mayVote: () => true,
};

/** Where each rule comes from, mostly in the words of the paper or the thesis. */
export const RULE_SOURCES: Readonly<Record<keyof Rules, string>> = {
  majority: '§5.2 a candidate wins with the votes of a majority; §5.3 a majority commits an entry',
  electionTimeoutMs: '§5.2 election timeouts are chosen randomly from a fixed interval',
  adoptsTerm: '§5.1 a server that sees a larger term updates its own and reverts to follower',
  rejectsStaleTerm: '§5.1 a request with a stale term number is rejected',
  mayVoteFor: '§5.2 at most one vote in a given term, first-come-first-served',
  voteInNewTerm: 'Figure 2: votedFor is who received the vote in the current term, or null if none',
  persistentState: 'Figure 2: currentTerm and votedFor are persistent state',
  resetsElectionTimer:
    'Figure 2, followers: a timeout without AppendEntries or granting a vote starts an election',
  isUpToDate: '§5.4.1 the voter denies its vote if its own log is more up-to-date',
  countsVote: '§5.2 a candidate needs votes from a majority for the same term',
  voteCount: '§5.2 a candidate needs votes from a majority of the servers',
  matchesPrevious: '§5.3 the consistency check of AppendEntries',
  conflicts: '§5.3 conflicting entries in follower logs are overwritten; Figure 2, AppendEntries 3',
  acknowledgedIndex: 'Figure 2: matchIndex is the highest log entry known to be replicated; §5.3',
  followerCommit: 'Figure 2, AppendEntries 5: min(leaderCommit, index of last new entry); §5.3',
  countsAppendReply: '§5.1 terms detect obsolete information',
  matchIndex: 'Figure 2: matchIndex increases monotonically',
  resetsProgress: 'Figure 2: nextIndex and matchIndex are reinitialized after election',
  quorumIndex: 'Figure 2, leaders: a majority of matchIndex[i] >= N; §5.3',
  mayCommit: '§5.4.2 only entries of the current term are committed by counting; Figure 8',
  ownMatchIndex:
    'thesis 10.2.1 a leader counts itself once its own write is durable; §5 persistent state',
  appendsNoOp: '§8 each leader commits a blank no-op entry at the start of its term',
  replyAfter: 'Figure 2: persistent state is updated on stable storage before responding',
  mayStartRead: '§8 a leader must have the latest information on which entries are committed',
  confirmsRead: '§8 a leader exchanges heartbeats with a majority before it answers a read',
  readIndex: 'thesis 6.4 the leader saves its current commit index in a local variable readIndex',
  believesInLeader:
    '§6 servers disregard RequestVote when they believe a current leader exists; thesis 4.2.3',
  ignoresCandidate:
    'thesis 4.2.3 a server neither updates its term nor grants its vote; 3.10 except in a transfer',
  mayGrantPreVote:
    'thesis 9.6 a pre-vote is granted only after a baseline election timeout without a leader',
  countsPreVote: 'thesis 9.6 a candidate increments its term only if a majority would vote for it',
  isQuorumActive:
    'thesis 6.2 a leader steps down after a timeout without a round of heartbeats to a majority',
  mayTransferTo: 'thesis 3.10 the target’s log is brought up to date before TimeoutNow',
  obeysTimeoutNow: 'thesis 3.10 TimeoutNow has the effect of the election timer firing at once',
  matchesReadRequest: 'thesis 6.4 the leader answers a follower with its current readIndex',
  followerReadIndex: 'thesis 6.4 a follower asks the leader for the readIndex and waits for it',
  leaseStartMs: 'thesis 6.4.1 the lease extends from start, when the heartbeats were sent',
  leaseMs: 'thesis 6.4.1 the lease lasts until start + election timeout / clock drift bound',
  mayUseLease: 'thesis 6.4.1 a leader expires its lease before it transfers leadership',
  ignoresCandidatesAfterRestart:
    'thesis 6.4.1, derived: a voter ignores candidates for a whole timeout, restart or not',
  installsSnapshot: '§7 a snapshot that describes a prefix of the log does not replace the log',
  keepsSuffix:
    'Figure 13, InstallSnapshot 6: if an entry has the same index and term, retain what follows it',
  replacesIncoming:
    'Figure 13, InstallSnapshot 5: only a partial snapshot with a smaller index is discarded',
  continuesSnapshot: 'Figure 13, InstallSnapshot 2 to 5: parts belong to one snapshot',
  isNextPart: 'Figure 13, InstallSnapshot 3: data is written at its offset',
  isInSnapshot: '§7 a snapshot covers only committed entries, which are in every leader’s log',
  voterGroups:
    '§6 agreement (elections and entry commitment) requires separate majorities from both',
  countsItself:
    '§6 the leader replicates log entries but does not count itself in majorities; thesis 4.2.2',
  configurationInForce:
    '§6 a server always uses the latest configuration in its log, committed or not',
  rollsConfigurationBack:
    'thesis 4.1 if the entry is removed, a server falls back to the previous configuration',
  mayChange: 'thesis 4.1 the next change waits until the previous one has completed; 4.3',
  mayChangeInTerm:
    'thesis 4.1, corrected in 2015: not before an entry of the leader’s own term is committed',
  needsJoint: '§6 the cluster first switches to a transitional configuration: joint consensus',
  leavesJoint: '§6 once C-old,new has been committed, a leader may create an entry for C-new',
  mayPromote: 'thesis 4.2.1 the last round of replication lasts less than an election timeout',
  mayChangeTo: 'thesis 4.2.1, derived: a change must not make the cluster unavailable',
  mayStayLeader: '§6 the leader steps down once it has committed the C-new log entry; thesis 4.2.2',
  mayStartElection: 'thesis 4.2.2 a removed server still starts elections until C-new is committed',
  mayVote: 'thesis 4.1 servers process requests without consulting their current configuration',
};
