import type { NodeNames } from '../../base/network.ts';
import type { WithRoles } from '../../base/roles.ts';
import type { NodeId } from '../../contract/system.ts';
import type { ClusterSnapshot } from '../cluster-snapshot.ts';
import { endpointNames } from './links.ts';

/** Targets that are resolved to nodes when a step begins. */
export const TARGET_NAMES = [
  'leader',
  'old-leader',
  'follower',
  'old-follower',
  'other-follower',
  'all',
] as const;

/**
 * What a fault is aimed at. `old-leader` is the leader that the last fault hit or elected.
 * `follower` is a different follower in each round. `old-follower` is the node that `follower`
 * referred to when the round began, and `other-follower` is the next follower at that time. There
 * is no random target: the seed chooses numbered nodes before the run, so that a repeated run hits
 * the same ones.
 */
export type Target =
  | { readonly node: NodeId }
  | { readonly nodes: readonly NodeId[] }
  | (typeof TARGET_NAMES)[number];

/** The state of the cluster when a fault begins, from which its targets are resolved. */
export interface FaultScene extends WithRoles {
  readonly nodes: readonly NodeId[];
  readonly nodeNames: NodeNames;
  /** As in `Cluster`. */
  readonly otherServices?: readonly string[] | undefined;
  readonly snapshot: ClusterSnapshot;
  /**
   * The leader that the last fault hit or elected or, until then, the leader when the round began.
   * Null if there was none, or if the system does not report its leader.
   */
  readonly oldLeader: NodeId | null;
  /** The followers when the round began. Default: none */
  readonly oldFollowers?: readonly NodeId[] | undefined;
  /** From 1. */
  readonly round: number;
}

/** The nodes that a target matches now, in ascending order. Empty if there is none. */
export function resolve(target: Target, scene: FaultScene): readonly NodeId[] {
  const { nodes, snapshot, oldLeader, oldFollowers = [], round } = scene;
  if (target === 'all') return nodes;
  if (target === 'leader') return snapshot.leader === null ? [] : [snapshot.leader.node];
  if (target === 'old-leader') return oldLeader === null ? [] : [oldLeader];
  if (target === 'follower') return pickInTurn(snapshot.followers, round);
  if (target === 'old-follower') return pickInTurn(oldFollowers, round);
  if (target === 'other-follower')
    return oldFollowers.length > 1 ? pickInTurn(oldFollowers, round + 1) : [];
  return 'node' in target ? [target.node] : [...target.nodes].sort((a, b) => a - b);
}

function pickInTurn(nodes: readonly NodeId[], turn: number): readonly NodeId[] {
  return nodes.filter((_, i) => i === (turn - 1) % nodes.length);
}

/** Whether a target depends on which node leads. */
export function isRole(target: unknown): boolean {
  return target !== 'all' && TARGET_NAMES.some((name) => name === target);
}

/** `n3 (leader)`, `n1 and n2`, `all nodes`. */
export function nodesPhrase(
  nodes: readonly NodeId[],
  target: Target | null,
  { nodeNames }: FaultScene,
): string {
  if (target === 'all') return 'all nodes';
  const names = endpointNames(nodes, nodeNames);
  return typeof target === 'string' ? `${names} (${target.replace('-', ' ')})` : names;
}

/** The target for exactly these nodes. */
export function aimAt(nodes: readonly NodeId[]): Target {
  const [node] = nodes;
  return node !== undefined && nodes.length === 1
    ? { node }
    : { nodes: nodes.toSorted((a, b) => a - b) };
}
