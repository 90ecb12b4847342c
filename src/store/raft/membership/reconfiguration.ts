import { chooseSuccessor } from '../elections/transfer.ts';
import { appendEntries } from '../log/log-changes.ts';
import type { Configuration, NodeId } from '../messages.ts';
import { sendHeartbeat, trackFollowers } from '../replication/replication.ts';
import { stepDown } from '../roles.ts';
import type { RaftState } from '../state.ts';
import { configurationOf, isJoint, isSameList, isVoter, membersOf } from './configuration.ts';
import {
  addedVoters,
  applyChange,
  type ChangeRefusal,
  type MembershipChange,
  type WantedMembers,
} from './membership.ts';
import { Quorum } from './quorum.ts';

/**
 * Whether a membership change has started, or why not. A refused change has no effect.
 * @internal
 */
export type ChangeOutcome =
  | 'begun'
  | 'not_leader'
  /** A leadership transfer is in progress. */
  | 'handing_over'
  /** Another membership change is in progress. */
  | 'change_in_progress'
  /** The leader has not committed an entry of its own term yet. */
  | 'not_ready'
  /** A new voter has not caught up with the log. */
  | 'not_caught_up'
  /** No majority of the new voters responds, so nothing could be committed after the change. */
  | 'unreachable'
  | ChangeRefusal;

/**
 * §6: starts a membership change. If it changes the voters, the first step is the joint
 * configuration C-old,new. The leader moves on to C-new by itself.
 */
export function changeMembership(state: RaftState, change: MembershipChange): ChangeOutcome {
  const { rules, log, commitIndex, configurations } = state;
  const { index, configuration } = configurations.latest;
  if (state.role !== 'leader') return 'not_leader';
  if (state.transfer !== null) return 'handing_over';
  if (!rules.mayChange(index, isJoint(configuration), commitIndex)) return 'change_in_progress';
  if (!rules.mayChangeInTerm(log.termAt(commitIndex), state.term)) return 'not_ready';
  const target = applyChange(configuration, change);
  if (typeof target === 'string') return target;
  if (!addedVoters(configuration, target).every((id) => isCaughtUp(state, id)))
    return 'not_caught_up';
  if (!isMajorityActive(state, configuration, target)) return 'unreachable';

  appendConfiguration(state, firstConfiguration(state, configuration, target));
  continueChange(state);
  return 'begun';
}

/** §6: the configuration to append first: C-old,new if the voters change. */
function firstConfiguration(
  { rules }: RaftState,
  from: Configuration,
  target: WantedMembers,
): Configuration {
  const needsJoint = rules.needsJoint(from.voters, target.voters);
  return { ...target, outgoing: needsJoint ? from.voters : [] };
}

/** Whether a majority of the new voters responds. Otherwise C-old,new would never commit. */
function isMajorityActive(
  state: RaftState,
  from: Configuration,
  { voters }: WantedMembers,
): boolean {
  const { rules, config, progress, nowMs } = state;
  if (isSameList(from.voters, voters)) return true;
  const isResponding = (id: NodeId) =>
    progress.get(id)?.hasRepliedWithin(config.electionTimeoutMs, nowMs) === true;
  const quorum = new Quorum(configurationOf(voters), config.id, rules);
  return quorum.isReached(isResponding, rules.mayChangeTo);
}

function isCaughtUp({ progress, nowMs, rules, config }: RaftState, id: NodeId): boolean {
  const catchUp = progress.get(id)?.catchUp;
  if (catchUp === undefined) return false;
  return rules.mayPromote(catchUp.roundMs(nowMs), config.electionTimeoutMs);
}

/**
 * §6: takes the next step of a membership change after entries were committed. After C-old,new
 * comes C-new. After C-new, a leader that is no longer a voter steps down. A new leader
 * completes the change of its predecessor in the same way.
 */
export function continueChange(state: RaftState): void {
  if (state.role !== 'leader') return;
  const { index, configuration } = state.configurations.latest;
  if (isJoint(configuration)) {
    if (!state.rules.leavesJoint(index, state.commitIndex)) return;
    appendConfiguration(state, { ...configuration, outgoing: [] });
    return;
  }
  if (state.commitIndex < index) return;
  dropRemovedServers(state, configuration);
  const isStillVoter = isVoter(configuration, state.config.id);
  if (!state.rules.mayStayLeader(isStillVoter)) stepDownAfterRemoval(state);
}

function appendConfiguration(state: RaftState, configuration: Configuration): void {
  const index = state.log.lastIndex + 1;
  appendEntries(state, [{ index, term: state.term, command: '', configuration }]);
  trackFollowers(state, index);
}

/**
 * Sends removed servers one last heartbeat with the new commit index. It tells them that their
 * removal is committed, so that they start no elections.
 */
function dropRemovedServers(state: RaftState, configuration: Configuration): void {
  const members = membersOf(configuration);
  for (const [id, progress] of state.progress) {
    if (members.includes(id)) continue;
    sendHeartbeat(state, id, progress);
    state.progress.delete(id);
  }
}

/**
 * §6: a leader that is not in C-new steps down. As in a transfer (thesis 3.10), its successor
 * starts an election at once, without waiting for a timeout.
 */
function stepDownAfterRemoval(state: RaftState): void {
  for (const [id, progress] of state.progress) sendHeartbeat(state, id, progress);
  const { rules, log, term } = state;
  const successor = chooseSuccessor(state);
  const matchIndex = successor === null ? -1 : (state.progress.get(successor)?.matchIndex ?? -1);
  if (successor !== null && rules.mayTransferTo(matchIndex, log.lastIndex)) {
    state.send(successor, { type: 'timeoutNow', term });
  }
  stepDown(state);
}
