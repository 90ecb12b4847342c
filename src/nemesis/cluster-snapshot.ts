import type { Cluster, NodeId, NodeStatus, Observation } from '../contract/system.ts';

/** All nodes, observed at about the same time. */
export class ClusterSnapshot {
  readonly #byNode: ReadonlyMap<NodeId, Observation>;

  constructor(observations: readonly Observation[]) {
    this.#byNode = new Map(observations.map((each) => [each.node, each]));
  }

  /**
   * @param hasTraffic whether to include traffic counters
   * @param hasState whether to include the state hashes, which show whether nodes have the same
   * data
   */
  static async of(
    cluster: Cluster,
    hasTraffic = false,
    hasState = false,
  ): Promise<ClusterSnapshot> {
    return new ClusterSnapshot(await cluster.observe(hasTraffic, hasState));
  }

  observation(node: NodeId): Observation | null {
    return this.#byNode.get(node) ?? null;
  }

  /** When the first node was observed. */
  get atNs(): number {
    return Math.min(...[...this.#byNode.values()].map(({ atNs }) => atNs));
  }

  /** The number of nodes, whether they answered or not. */
  get size(): number {
    return this.#byNode.size;
  }

  /** Null if the node did not answer. */
  status(node: NodeId): NodeStatus | null {
    return this.#byNode.get(node)?.status ?? null;
  }

  /**
   * The leader with the highest term. An older leader may still believe that it leads. With shards,
   * this is the leader that has led longest, so that faults hit one shard after the other.
   */
  get leader(): NodeStatus | null {
    return this.leaders.at(this.hasShards ? -1 : 0) ?? null;
  }

  /** Whether this node is the leader or, with shards, one of the leaders. */
  leads(node: NodeId): boolean {
    return this.hasShards ? this.status(node)?.role === 'leader' : this.leader?.node === node;
  }

  /** Whether several nodes are meant to lead at the same time. */
  get hasShards(): boolean {
    return this.statuses.some(({ leadsShard }) => leadsShard);
  }

  /** All nodes that believe they lead, highest term first. */
  get leaders(): readonly NodeStatus[] {
    const leaders = this.statuses.filter((each) => each.role === 'leader');
    return leaders.sort((a, b) => (b.term ?? 0) - (a.term ?? 0));
  }

  /** The voting followers in ascending order, starting after the leader and wrapping around. */
  get followers(): readonly NodeId[] {
    const leader = this.leader;
    if (leader === null) return [];
    const followers = this.statuses
      .filter(({ node, role }) => role === 'follower' && canVote(node, leader))
      .map((each) => each.node)
      .sort((a, b) => a - b);
    const isAfter = (node: NodeId) => node > leader.node;
    return [...followers.filter(isAfter), ...followers.filter((node) => !isAfter(node))];
  }

  /** The highest term that any node reports; 0 if none answered. */
  get highestTerm(): number {
    return Math.max(0, ...this.statuses.map((each) => each.term ?? 0));
  }

  /** Whether all nodes that answered report their role. */
  get knowsRoles(): boolean {
    return this.statuses.every(({ role }) => role !== undefined);
  }

  /** The status of each node that answered. */
  get statuses(): readonly NodeStatus[] {
    return [...this.#byNode.values()].map(({ status }) => status).filter((each) => each !== null);
  }
}

/** Each pair of consecutive snapshots. */
export function windows(
  snapshots: readonly ClusterSnapshot[],
): readonly (readonly [ClusterSnapshot, ClusterSnapshot])[] {
  return snapshots.slice(1).map((second, i) => [snapshots[i] ?? second, second]);
}

/**
 * Whether `later` shows a leader with a higher term than `before`, or a new leader of a shard. Null
 * if nodes do not report their roles.
 */
export function leaderChanged(
  before: ClusterSnapshot,
  later: readonly ClusterSnapshot[],
): boolean | null {
  if (![before, ...later].every(({ knowsRoles }) => knowsRoles)) return null;
  if (before.hasShards) {
    const isNew = ({ node }: NodeStatus) => before.status(node)?.role === 'follower';
    return later.some(({ leaders }) => leaders.some(isNew));
  }
  const term = before.leader?.term ?? before.highestTerm;
  return later.some((snapshot) => (snapshot.leader?.term ?? 0) > term);
}

/** The first node of `order` that votes and does not lead. Null if there is none, or no leader. */
export function successorIn(order: readonly NodeId[], snapshot: ClusterSnapshot): NodeId | null {
  const { leader } = snapshot;
  if (leader === null) return null;
  return order.find((each) => !snapshot.leads(each) && canVote(each, leader)) ?? null;
}

/**
 * Whether a node votes, according to the leader. If the leader does not report who votes, all nodes
 * count as voters.
 */
function canVote(node: NodeId, { configuration }: NodeStatus): boolean {
  return configuration?.voters.includes(node) ?? true;
}
