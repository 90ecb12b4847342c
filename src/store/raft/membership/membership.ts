import type { Configuration, NodeId } from '../messages.ts';
import { ascending, isSameList, isVoter } from './configuration.ts';

/** A membership change that an operator can request. */
export type MembershipChange =
  /** Thesis 4.2.1: `node` receives the log from now on, but does not vote. */
  | { readonly type: 'addLearner'; readonly node: NodeId }
  /** The learner `node` becomes a voter. */
  | { readonly type: 'promote'; readonly node: NodeId }
  /** The voter or learner `node` leaves the cluster. */
  | { readonly type: 'remove'; readonly node: NodeId }
  /** The learner `by` becomes a voter, and the voter `node` leaves the cluster. */
  | { readonly type: 'replace'; readonly node: NodeId; readonly by: NodeId }
  /** Makes these servers the only voters. New ones must be learners. The others leave. */
  | { readonly type: 'setVoters'; readonly voters: readonly NodeId[] };

/** Why a change is not possible in the current configuration. */
export type ChangeRefusal =
  | 'already_voter'
  | 'already_learner'
  | 'not_learner'
  | 'not_voter'
  | 'not_member'
  | 'last_voter'
  | 'unchanged';

/** The members after a change. */
export interface WantedMembers {
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
}

/** The members after `change`, or why it is not possible. The configuration must not be joint. */
export function applyChange(
  { voters, learners }: Configuration,
  change: MembershipChange,
): WantedMembers | ChangeRefusal {
  switch (change.type) {
    case 'addLearner':
      if (voters.includes(change.node)) return 'already_voter';
      if (learners.includes(change.node)) return 'already_learner';
      return { voters, learners: ascending([...learners, change.node]) };
    case 'promote':
      return withPromoted({ voters, learners }, change.node, voters);
    case 'remove': {
      const isMember = voters.includes(change.node) || learners.includes(change.node);
      if (!isMember) return 'not_member';
      const remaining = without(voters, change.node);
      return remaining.length === 0
        ? 'last_voter'
        : { voters: remaining, learners: without(learners, change.node) };
    }
    case 'replace':
      if (!voters.includes(change.node)) return 'not_voter';
      return withPromoted({ voters, learners }, change.by, without(voters, change.node));
    case 'setVoters':
      return withVoters({ voters, learners }, ascending(change.voters));
  }
}

/** The voters in `target` that were not voters before. */
export function addedVoters(before: Configuration, { voters }: WantedMembers): readonly NodeId[] {
  return voters.filter((id) => !isVoter(before, id));
}

function withPromoted(
  from: WantedMembers,
  node: NodeId,
  otherVoters: readonly NodeId[],
): WantedMembers | ChangeRefusal {
  if (from.voters.includes(node)) return 'already_voter';
  if (!from.learners.includes(node)) return 'not_learner';
  return { voters: ascending([...otherVoters, node]), learners: without(from.learners, node) };
}

function withVoters(from: WantedMembers, voters: readonly NodeId[]): WantedMembers | ChangeRefusal {
  if (voters.length === 0) return 'last_voter';
  if (isSameList(voters, from.voters)) return 'unchanged';
  const isKnown = (id: NodeId) => from.voters.includes(id) || from.learners.includes(id);
  if (!voters.every(isKnown)) return 'not_learner';
  return { voters, learners: from.learners.filter((id) => !voters.includes(id)) };
}

function without(ids: readonly NodeId[], removed: NodeId): readonly NodeId[] {
  return ids.filter((id) => id !== removed);
}
