import type { NodeId, Observation } from '../../contract/system.ts';
import { ofType, type RunObservation } from '../records/records.ts';
import type { LeaderRecord } from '../records/results.ts';

/** Records which nodes lead, whenever that changes. */
export class LeaderTracker {
  readonly #record: (observation: RunObservation) => void;
  #leader: LeaderRecord | null = null;
  /** Null unless the store has several leaders at a time. */
  #shardLeaders: readonly NodeId[] | null = null;
  /** The process and the term of each node that claimed to lead in its last answer. */
  readonly #leading = new Map<NodeId, string | undefined>();

  constructor(record: (observation: RunObservation) => void) {
    this.#record = record;
  }

  /** The leader at the last observation. Undefined if the store has several. */
  get leader(): NodeId | null | undefined {
    return this.#shardLeaders === null ? (this.#leader?.node ?? null) : undefined;
  }

  note(observations: readonly Observation[], atNs: number): void {
    const hasShards = this.#shardLeaders ?? observations.some(({ status }) => status?.leadsShard);
    if (hasShards) this.#noteShardLeaders(observations, atNs);
    else this.#noteLeader(observations, atNs);
  }

  #noteLeader(observations: readonly Observation[], atNs: number): void {
    for (const observation of observations) this.#noteLeadership(observation);
    let best: { node: NodeId; term: number } | null = null;
    for (const { node, status } of observations) {
      if (status?.role !== 'leader') continue;
      const { term = 0 } = status;
      if (best === null || term > best.term) best = { node, term };
    }
    const last = this.#leader;
    if (last?.node === (best?.node ?? null) && (best === null || last?.term === best.term)) return;
    const former = observations.find(({ node }) => node === last?.node && node !== best?.node);
    this.#leader = {
      atNs,
      node: best?.node ?? null,
      term: best?.term ?? last?.term ?? 0,
      ...(former !== undefined && { former: readClaimedRole(former) }),
    };
    this.#record({ type: 'leader', ...this.#leader });
  }

  #noteLeadership({ node, atNs, status }: Observation): void {
    // A paused node cannot change its role, and the exit of a process is recorded elsewhere.
    if (status === null) return;
    const { role, incarnation, term } = status;
    const leads = role === 'leader';
    const reign = leads ? `${incarnation} ${term}` : undefined;
    if (reign === this.#leading.get(node)) return;
    this.#leading.set(node, reign);
    this.#record({ type: 'leadership', atNs, node, leads });
  }

  #noteShardLeaders(observations: readonly Observation[], atNs: number): void {
    const before = this.#shardLeaders;
    const nodes = observations.flatMap((seen) => {
      const claim = readClaimedRole(seen);
      return claim === 'leads' || (claim === 'unknown' && before?.includes(seen.node))
        ? seen.node
        : [];
    });
    this.#shardLeaders = nodes;
    if (`${nodes}` === `${before}`) return;
    this.#record({ type: 'shard leaders', atNs, nodes });
  }
}

function readClaimedRole({ status }: Observation): NonNullable<LeaderRecord['former']> {
  const role = status?.role ?? 'unknown';
  return role === 'leader' ? 'leads' : role === 'unknown' ? 'unknown' : 'follows';
}

/** How often another node or term took over. `isDuring` selects the times that count. */
export function leaderChanges(
  leaders: readonly LeaderRecord[],
  isDuring: (atNs: number) => boolean,
): number {
  const known = leaders.filter(({ node }) => node !== null);
  return known.filter(({ atNs, node, term }, i) => {
    const last = known[i - 1];
    return last !== undefined && (last.node !== node || last.term !== term) && isDuring(atNs);
  }).length;
}

/** Like `leaderChanges`, for a run with or without shards. */
export function countTakeovers(
  observations: readonly RunObservation[],
  isDuring: (atNs: number) => boolean,
): number {
  const ofShards = ofType(observations, 'shard leaders').flatMap(({ atNs, nodes }, i, all) =>
    isDuring(atNs) ? nodes.filter((node) => all[i - 1]?.nodes.includes(node) === false) : [],
  );
  return leaderChanges(ofType(observations, 'leader'), isDuring) + ofShards.length;
}
