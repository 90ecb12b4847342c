import type { TransferOutcome } from '../../raft/elections/transfer.ts';
import type { ChangeOutcome, Configuration, MembershipChange } from '../../raft/index.ts';
import type { NodeId } from '../../raft/messages.ts';

/**
 * An operator's order: transfer the leadership to `to` (null: to the node with the most complete
 * log), or change the membership.
 */
export type AdminOrder =
  | { readonly type: 'transfer'; readonly to: NodeId | null }
  | MembershipChange;

/** The answer to an order. `ok` means that it was started, not that it will succeed. @internal */
export type AdminReply =
  | { readonly ok: true; readonly node: NodeId }
  | {
      readonly ok: false;
      readonly node: NodeId;
      readonly error: AdminErrorCode;
      readonly message: string;
      /** The leader, if this node knows it. */
      readonly leader?: NodeId;
    };

export type AdminErrorCode =
  | Exclude<TransferOutcome, 'begun'>
  | Exclude<ChangeOutcome, 'begun'>
  | 'unknown_node';

/** The nodes that a refusal mentions, each as `node 4`. */
export interface RefusedNodes {
  /** The node that received the order. */
  readonly receiver: string;
  /** The node for which the order is not possible. */
  readonly target: string;
}

/** All refusals of an order, each with what to do instead. Nothing was changed. */
export const ADMIN_ERRORS: Readonly<Record<AdminErrorCode, (nodes: RefusedNodes) => string>> = {
  not_leader: ({ receiver }) => `${receiver} is not the leader; ask the leader`,
  unknown_target: ({ target }) =>
    `${target} is not one of the other members; GET /status lists them under configuration`,
  not_voter: ({ target }) => `${target} is not a voter; promote it first`,
  transfer_in_progress: () => 'leadership is already being transferred; wait until that is done',
  handing_over: () => 'leadership is being transferred; ask the next leader',
  change_in_progress: () =>
    'another change is in progress; wait until GET /status shows its configuration as committed',
  not_ready: ({ receiver }) =>
    `${receiver} is a new leader and has not committed anything yet; try again in a moment`,
  not_caught_up: ({ target }) =>
    `${target} is too far behind or does not answer; wait until it has caught up`,
  unreachable: () =>
    'no majority of the new voters answers; start those that are down, or leave them out',
  already_voter: ({ target }) => `${target} is already a voter`,
  already_learner: ({ target }) => `${target} is already a learner; promote it to make it a voter`,
  not_learner: ({ target }) =>
    `${target} is not a learner; add it as one first, so that it gets the log`,
  not_member: ({ target }) => `${target} is not a member; there is nothing to remove`,
  last_voter: () => 'the last voter cannot be removed; the cluster would stop working',
  unchanged: () => 'these are already the voters',
  unknown_node: ({ receiver, target }) =>
    `${receiver} has no address for ${target}; add it to the peers in the settings of every node`,
};

/** The configuration that a node uses, as shown in its status. */
export interface ConfigurationStatus extends Configuration {
  /** Index of its log entry; 0 for the initial configuration of the cluster. */
  readonly index: number;
  /**
   * Whether this node knows that it is committed. A change is in progress while `outgoing` is not
   * empty.
   */
  readonly isCommitted: boolean;
}
