import { assert } from './assert.ts';
import type { Role } from './effects.ts';
import { appendEntries } from './log/log-changes.ts';
import type { NodeId } from './messages.ts';
import { refuseReads } from './reads/forwarded-reads.ts';
import { trackFollowers } from './replication/replication.ts';
import type { RaftState } from './state.ts';

/** §5.1: adopts a higher term and becomes a follower that has not voted yet. */
export function adoptTerm(state: RaftState, term: number): void {
  assert(term > state.term, 'a new term must be higher than the current one', () => ({
    from: state.term,
    to: term,
  }));
  const previous = state.role;
  state.term = term;
  state.votedFor = state.rules.voteInNewTerm(state.votedFor);
  state.leader = null;
  state.preVotes = null;
  refuseReads(state);
  if (previous === 'leader') endLeadership(state);
  state.persistHardState();
  setRole(state, 'follower');
  // A leader has no election deadline. It must wait a whole timeout before it starts an election.
  if (previous === 'leader') state.resetElectionTimer();
}

/** §5.2: a follower or candidate recognizes the leader of its own term. */
export function follow(state: RaftState, leader: NodeId): void {
  assert(state.role !== 'leader', 'two leaders in one term', () => ({
    term: state.term,
    leaders: [state.config.id, leader],
  }));
  assert(state.leader === null || state.leader === leader, 'two leaders in one term', () => ({
    term: state.term,
    leaders: [state.leader, leader],
  }));
  state.leader = leader;
  state.leaderContactMs = state.nowMs;
  state.preVotes = null;
  setRole(state, 'follower');
  state.resetElectionTimer();
}

/**
 * §5.2: starts an election: raises the term, votes for itself and asks the others for their votes.
 */
export function startElection(state: RaftState, isTransfer = false): void {
  assert(state.role !== 'leader', 'a leader must not start an election', () => ({
    term: state.term,
  }));
  state.term += 1;
  state.votedFor = state.config.id;
  state.leader = null;
  state.votes.clear();
  state.isTransferElection = isTransfer;
  state.preVotes = null;
  refuseReads(state);
  state.persistHardState();
  state.ownVoteSeq = state.persistSeq;
  setRole(state, 'candidate');
  state.resetElectionTimer();
  for (const to of state.quorum.others) {
    state.sendWhenDurable(to, {
      type: 'voteRequest',
      term: state.term,
      lastLogIndex: state.log.lastIndex,
      lastLogTerm: state.log.lastTerm,
      isTransfer,
    });
  }
}

/** §5.3, §8: a candidate becomes leader and appends a no-op to its log. */
export function becomeLeader(state: RaftState): void {
  assert(state.role === 'candidate', 'only a candidate becomes leader', () => ({
    role: state.role,
    term: state.term,
  }));
  state.leader = state.config.id;
  state.preVotes = null;
  trackFollowers(state, state.log.lastIndex + 1);
  state.roundStarts.clear();
  state.hasStartedTransfer = false;
  state.quorumDeadlineMs = state.nowMs + state.config.electionTimeoutMs;
  setRole(state, 'leader');
  // Due at once: the first requests carry the no-op and stop the other candidates.
  state.heartbeatDeadlineMs = state.nowMs;
  if (state.rules.appendsNoOp) {
    appendEntries(state, [{ index: state.log.lastIndex + 1, term: state.term, command: '' }]);
  }
}

/** Thesis 6.2: a leader steps down without a new term, because no majority follows it. */
export function stepDown(state: RaftState): void {
  assert(state.role === 'leader', 'only a leader steps down', () => ({ role: state.role }));
  state.leader = null;
  refuseReads(state);
  endLeadership(state);
  setRole(state, 'follower');
  state.resetElectionTimer();
}

function endLeadership(state: RaftState): void {
  state.transfer = null;
  if (state.rules.resetsProgress) state.progress.clear();
  state.effects.push({ type: 'leadershipLost' });
}

function setRole(state: RaftState, role: Role): void {
  if (state.role === role && role !== 'candidate') return;
  state.role = role;
  const { lastIndex, lastTerm } = state.log;
  state.trace({ ev: 'role', role, lastIndex, lastTerm, configuration: state.configuration });
}
