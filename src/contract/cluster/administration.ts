import type { NodeId } from '../../base/network.ts';
import type { Replacement, ReplacementOrders } from '../replacement.ts';

/** Moves leadership and changes the members: the abilities `transfer` and `membership`. */
export interface CanAdminister {
  /**
   * Sends an administrative command to a node, bypassing all network faults. Null if the node did
   * not answer.
   */
  order?(node: NodeId, order: AdminCommand): Promise<AdminCommandReply | null>;
}

/** Swaps a node for an empty one: the ability `replace`. */
export interface CanReplaceNodes {
  /**
   * Replaces a node by an empty one of the same name. Required for the ability `replace`.
   * @internal
   */
  replaceNode?(node: NodeId, orders: ReplacementOrders): Promise<Replacement>;
}

/** Moves nodes between releases: the ability `upgrade`. */
export interface CanUpgradeNodes {
  /** Gives a node that is down another release. Required for the ability `upgrade`. @internal */
  setRelease?(node: NodeId, release: string): Promise<void>;
}

/**
 * An administrative command. `transfer` with `to: null` lets the store choose the next leader.
 * @internal
 */
export type AdminCommand =
  | { readonly type: 'transfer'; readonly to: NodeId | null }
  | { readonly type: 'addLearner' | 'promote' | 'remove'; readonly node: NodeId }
  | { readonly type: 'replace'; readonly node: NodeId; readonly by: NodeId }
  | { readonly type: 'setVoters'; readonly voters: readonly NodeId[] };

/** `ok` means that the order was accepted, not that it will succeed. @internal */
export type AdminCommandReply =
  | { readonly ok: true }
  | { readonly ok: false; readonly error: string };
