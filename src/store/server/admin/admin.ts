import type { MembershipChange, NodeId, Raft } from '../../raft/index.ts';
import {
  ADMIN_ERRORS,
  type AdminErrorCode,
  type AdminOrder,
  type AdminReply,
} from '../protocol.ts';

/**
 * Executes an operator's order, or refuses it with a reason. `ok` means that it was started, not
 * that it will succeed.
 *
 * @param raft null if the node has not read its disk yet
 * @param isKnown whether this node has an address for another one
 */
export function executeOrder(
  order: AdminOrder,
  raft: Raft | null,
  node: NodeId,
  isKnown: (node: NodeId) => boolean,
): AdminReply {
  const outcome = raft === null ? 'not_leader' : start(order, raft, isKnown);
  if (outcome === 'begun') return { ok: true, node };
  const leader = raft?.leader ?? null;
  const hint = leader === null ? {} : { leader };
  return {
    ok: false,
    node,
    error: outcome,
    message: explain(outcome, order, raft, node),
    ...hint,
  };
}

function start(
  order: AdminOrder,
  raft: Raft,
  isKnown: (node: NodeId) => boolean,
): 'begun' | AdminErrorCode {
  if (order.type === 'transfer') return raft.transfer(order.to);
  if (raft.role !== 'leader') return 'not_leader';
  return addedNodes(order).every(isKnown) ? raft.changeMembership(order) : 'unknown_node';
}

/** The nodes that a change adds to the cluster. */
function addedNodes(change: MembershipChange): readonly NodeId[] {
  return change.type === 'addLearner' ? [change.node] : [];
}

function explain(
  error: AdminErrorCode,
  order: AdminOrder,
  raft: Raft | null,
  receiver: NodeId,
): string {
  const target = findTarget(error, order, raft) ?? receiver;
  const names = { receiver: `node ${receiver}`, target: `node ${target}` };
  if (order.type === 'replace' && (error === 'not_voter' || error === 'already_voter')) {
    // The two nodes are probably swapped.
    const state = error === 'not_voter' ? 'not a voter' : 'already a voter';
    return `${names.target} is ${state}: replace takes the voter first, then the learner`;
  }
  return ADMIN_ERRORS[error](names);
}

/** The node that a refusal is about; null if the order names none. */
function findTarget(error: AdminErrorCode, order: AdminOrder, raft: Raft | null): NodeId | null {
  switch (order.type) {
    case 'transfer':
      return order.to;
    case 'replace':
      return error === 'not_voter' ? order.node : order.by;
    case 'setVoters': {
      const { voters = [], learners = [] } = raft?.configuration.configuration ?? {};
      const isTarget = (id: NodeId) =>
        error === 'not_caught_up' ? learners.includes(id) : ![...voters, ...learners].includes(id);
      return order.voters.find(isTarget) ?? null;
    }
    default:
      return order.node;
  }
}
