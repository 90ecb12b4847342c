import { listReplicas, type WithRoles } from '../../base/roles.ts';
import type { AdminCommand, Cluster, Members, NodeId, NodeStatus } from '../../contract/system.ts';
import type { ClusterSnapshot } from '../cluster-snapshot.ts';
import { type Goal, Operator, type OperatorAttempt, type OrderDeadline } from './operator.ts';
import { Overlaps } from './overlaps.ts';

/** How long a node may take to come back. It must receive the log before it can vote. */
const RETURN_MS = 5000;
/** The time that a node gets to come back even if the fault phase is over. */
const GRACE_MS = 1000;

/** How many nodes of a cluster can be removed at once, so that a majority remains. */
export function maxRemoved(nodes: number): number {
  return nodes - (Math.floor(nodes / 2) + 1);
}

/** The largest number of nodes that is less than half, but at least one. */
export function minoritySize(nodes: number): number {
  return Math.max(1, Math.floor((nodes - 1) / 2));
}

/**
 * Adds and removes members of the cluster. All nodes should be members, except those that faults in
 * force have removed. Each node that claims to lead is given the next order towards that goal,
 * including an old leader that nobody follows. The operator does not wait for a change in progress,
 * so nodes must refuse the next change themselves.
 */
export class MemberOperator {
  readonly #nodes: readonly NodeId[];
  readonly #operator: Operator;
  readonly #out = new Overlaps<NodeId, 'removed'>(String);

  constructor({ nodes }: Pick<Cluster, 'nodes'>, operator: Operator) {
    this.#nodes = nodes;
    this.#operator = operator;
  }

  /** Removes nodes, as soon as enough others are members. Gives up after `patienceMs`. */
  remove(fault: string, nodes: readonly NodeId[], patienceMs: number): Promise<OperatorAttempt> {
    let hasBegun = false;
    const goal = this.#goal(
      (configuration) => !nodes.some((node) => isMember(configuration, node)),
    );
    return this.#operator.pursue(
      {
        shownBy: (snapshot) => (hasBegun ? goal.shownBy(snapshot) : null),
        orders: (snapshot) => {
          hasBegun ||= this.#begin(fault, nodes);
          return hasBegun ? goal.orders(snapshot) : [];
        },
      },
      patienceMs,
      0,
    );
  }

  /**
   * Adds nodes back that `fault` removed. This cannot succeed while another fault keeps them out.
   */
  addBack(fault: string, nodes: readonly NodeId[]): Promise<OperatorAttempt> {
    this.#out.end(fault);
    const goal = this.#goal(({ voters }) => nodes.every((node) => voters.includes(node)));
    return this.#operator.pursue(goal, RETURN_MS, GRACE_MS);
  }

  /** Adds every node that no fault keeps out. */
  settle(patienceMs: number): Promise<OperatorAttempt> {
    const isSettled = (configuration: Members) => nextChange(configuration, this.#wanted) === null;
    return this.#operator.pursue(this.#goal(isSettled), patienceMs, patienceMs);
  }

  #begin(fault: string, nodes: readonly NodeId[]): boolean {
    const out = this.#nodes.filter((node) => this.#out.isAffected(node) || nodes.includes(node));
    if (out.length > maxRemoved(this.#nodes.length)) return false;
    this.#out.begin(fault, nodes, 'removed');
    return true;
  }

  #goal(isReached: (configuration: Members) => boolean): Goal {
    return {
      shownBy: (snapshot) => {
        const configuration = stableConfiguration(snapshot);
        if (configuration === null || !isReached(configuration)) return null;
        return describeConfiguration(configuration);
      },
      orders: ({ leaders }) =>
        leaders.flatMap(({ node, configuration }) => {
          const order = configuration && nextChange(configuration, this.#wanted);
          return order ? [{ node, order }] : [];
        }),
    };
  }

  get #wanted(): readonly NodeId[] {
    return this.#nodes.filter((node) => !this.#out.isAffected(node));
  }
}

/** Makes all replicas members again when the faults are over. */
export function restoreMembers(
  cluster: Cluster,
  patienceMs: number,
  stop: OrderDeadline['stop'],
  system: WithRoles = {},
): Promise<OperatorAttempt> {
  const operator = new Operator(cluster, { endNs: Number.POSITIVE_INFINITY, stop });
  return new MemberOperator({ nodes: listReplicas(system, cluster.nodes) }, operator).settle(
    patienceMs,
  );
}

/** Names the configuration that shows a change. */
export function describeConfiguration({ index }: Members): string {
  return index === undefined ? 'the members that the leader reports' : `log entry ${index}`;
}

/** Whether a node is a member, as a voter or a learner. */
export function isMember({ voters, outgoing, learners }: Members, node: NodeId): boolean {
  return [voters, outgoing, learners].some((list) => list.includes(node));
}

/** The leader's configuration. Null while nobody leads, or while a change is in progress. */
export function stableConfiguration({ leader }: ClusterSnapshot): Members | null {
  return leader === null ? null : readStableConfiguration(leader);
}

/**
 * A node's configuration. Null while a change is in progress, or if the node does not report it.
 */
function readStableConfiguration({ configuration }: NodeStatus): Members | null {
  const isStable = configuration?.isCommitted === true && configuration.outgoing.length === 0;
  return isStable ? configuration : null;
}

/**
 * The next order on the way from a configuration to the wanted voters. Null if they already are the
 * voters. A new voter becomes a learner first. Then all nodes join and leave in one change.
 */
export function nextChange(
  { voters, learners }: Pick<Members, 'voters' | 'learners'>,
  wanted: readonly NodeId[],
): AdminCommand | null {
  const coming = wanted.filter((node) => !voters.includes(node));
  const leaving = voters.filter((node) => !wanted.includes(node));
  const unready = coming.find((node) => !learners.includes(node));
  if (unready !== undefined) return { type: 'addLearner', node: unready };
  const stray = learners.find((node) => !wanted.includes(node));
  const [comes] = coming;
  const [leaves = stray] = leaving;
  if (coming.length > 1 || leaving.length > 1) return { type: 'setVoters', voters: wanted };
  if (comes === undefined) return leaves === undefined ? null : { type: 'remove', node: leaves };
  return leaving[0] === undefined
    ? { type: 'promote', node: comes }
    : { type: 'replace', node: leaving[0], by: comes };
}
