import { isVoter } from '../membership/configuration.ts';
import { knownCommitIndex } from '../membership/current-configuration.ts';
import type {
  NodeId,
  PreVoteReply,
  PreVoteRequest,
  TimeoutNow,
  VoteReply,
  VoteRequest,
} from '../messages.ts';
import { refuseReads } from '../reads/forwarded-reads.ts';
import { becomeLeader, startElection, stepDown } from '../roles.ts';
import type { RaftState } from '../state.ts';

/**
 * §5.2: handles an election timeout. The server starts an election, or with pre-vote (thesis 9.6)
 * first asks whether a majority would vote for it.
 */
export function onElectionTimeout(state: RaftState): void {
  if (mayStartElection(state) && !state.config.preVote) return startElection(state);
  state.leader = null;
  refuseReads(state);
  state.resetElectionTimer();
  state.preVotes = mayStartElection(state) ? new Set() : null;
  if (state.preVotes === null) return;
  const { term, log } = state;
  for (const to of state.quorum.others) {
    state.sendWhenDurable(to, {
      type: 'preVoteRequest',
      term,
      lastLogIndex: log.lastIndex,
      lastLogTerm: log.lastTerm,
    });
  }
  countPreVote(state, state.config.id);
}

/**
 * Thesis 4.2.2: whether this server is a voter in a configuration that may be in force: the last
 * one that it knows to be committed, or any later one. For example, a server that was added as a
 * voter and removed again may have the only log that can still win.
 */
function mayStartElection(state: RaftState): boolean {
  const { rules, configuration, configurations, config } = state;
  const since = configurations.since(knownCommitIndex(state));
  const isVoterSince = since.some((each) => isVoter(each, config.id));
  return rules.mayStartElection(isVoter(configuration, config.id), isVoterSince);
}

/**
 * Thesis 9.6: replies whether this server would vote for the sender. Changes neither term nor vote.
 */
export function onPreVoteRequest(state: RaftState, from: NodeId, request: PreVoteRequest): void {
  const { rules } = state;
  const granted =
    !rules.rejectsStaleTerm(request.term, state.term) &&
    rules.mayGrantPreVote(state.believesInLeader) &&
    rules.isUpToDate(request.lastLogTerm, request.lastLogIndex, state.log);
  state.sendWhenDurable(from, {
    type: 'preVoteReply',
    term: state.term,
    askedInTerm: request.term,
    granted,
  });
}

/** Thesis 9.6: starts the election once a majority would vote for this server. */
export function onPreVoteReply(state: RaftState, from: NodeId, reply: PreVoteReply): void {
  if (state.rules.countsPreVote(reply, state.term)) countPreVote(state, from);
}

function countPreVote(state: RaftState, voter: NodeId): void {
  if (state.preVotes === null) return;
  state.preVotes.add(voter);
  if (state.quorum.elects(state.preVotes)) startElection(state);
}

/** §6, thesis 4.2.3: whether to ignore a candidate because there is a leader already. */
export function isIgnored(state: RaftState, request: VoteRequest): boolean {
  if (!state.config.leaderStickiness) return false;
  return state.rules.ignoresCandidate(state.believesInLeader, request.isTransfer);
}

/** Thesis 3.10: the leader transfers its leadership to this server, so no pre-vote is needed. */
export function onTimeoutNow(state: RaftState, request: TimeoutNow): void {
  if (state.role === 'leader') return;
  if (!mayStartElection(state)) return;
  if (state.rules.obeysTimeoutNow(request.term, state.term)) startElection(state, true);
}

/** §5.2, §5.4.1: grants this term's only vote to a candidate whose log is up to date. */
export function onVoteRequest(state: RaftState, from: NodeId, request: VoteRequest): void {
  const { rules } = state;
  const granted =
    !isIgnored(state, request) &&
    !rules.rejectsStaleTerm(request.term, state.term) &&
    rules.mayVote(isVoter(state.configuration, state.config.id)) &&
    rules.mayVoteFor(from, state.votedFor) &&
    rules.isUpToDate(request.lastLogTerm, request.lastLogIndex, state.log);
  if (granted && state.votedFor !== from) {
    state.votedFor = from;
    state.persistHardState();
  }
  if (rules.resetsElectionTimer(granted)) state.resetElectionTimer();
  state.sendWhenDurable(from, { type: 'voteReply', term: state.term, granted });
}

/** §5.2: counts a vote. A candidate with the votes of a majority becomes leader. */
export function onVoteReply(state: RaftState, from: NodeId, reply: VoteReply): void {
  if (state.role !== 'candidate') return;
  if (state.rules.countsVote(reply, state.term)) countVote(state, from);
}

/** A candidate's own vote counts only once it is on disk. */
export function onOwnVoteDurable(state: RaftState): void {
  if (state.role === 'candidate') countVote(state, state.config.id);
}

function countVote(state: RaftState, voter: NodeId): void {
  state.votes.add(voter);
  if (state.quorum.elects(state.votes)) becomeLeader(state);
}

/**
 * Thesis 6.2: once per election timeout, a leader checks that a majority has replied since the last
 * check. If not, it steps down, so that its clients look for another leader. After a long pause of
 * the process, replies from before the pause still count once. That is late, but safe.
 */
export function checkQuorum(state: RaftState): void {
  if (state.nowMs < state.quorumDeadlineMs) return;
  state.quorumDeadlineMs = state.nowMs + state.config.electionTimeoutMs;
  const { progress, rules, quorum } = state;
  const respondedSinceLastCheck = (id: NodeId) => progress.get(id)?.isActive === true;
  const hasQuorum = quorum.isReached(respondedSinceLastCheck, rules.isQuorumActive);
  for (const each of progress.values()) each.isActive = false;
  if (!hasQuorum) stepDown(state);
}
