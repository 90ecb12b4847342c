import { NS_PER_MS } from '../base/time.ts';
import type { Cluster, NodeId, Observation } from '../contract/system.ts';
import { type StopSignal, sleepUntil } from '../nemesis/wait.ts';
import { ofType, type RunObservation, type StatusRecord } from './records/records.ts';
import type { LeaderRecord } from './records/results.ts';

export const WATCH_INTERVAL_MS = 250;
const CLOCK_INTERVAL_NS = 1_000_000_000;
const STATUS_INTERVAL_NS = 1_000_000_000;

/** The latest status of a node, and the latest that was recorded. */
interface LatestStatus extends Record<'seen' | 'recorded', StatusRecord> {
  /** Whether `seen` is the first of its process, term or role. */
  readonly isFirst: boolean;
}

/**
 * Observes the nodes at intervals, and records who leads, who restarts, how far their logs are, and
 * what their clocks show.
 */
export class Watch {
  readonly #cluster: Cluster;
  readonly #startNs: number;
  readonly #observe: (observation: RunObservation) => void;
  #leader: LeaderRecord | null = null;
  /** Null unless the store has several leaders at a time. */
  #shardLeaders: readonly NodeId[] | null = null;
  readonly #last = new Map<NodeId, Observation>();
  /** The last look at each node at which its port was open. */
  readonly #answered = new Map<NodeId, Observation>();
  /** When each node last answered, and its incarnation then. Null if restarts are not recorded. */
  readonly #lastSeen: Map<NodeId, { readonly atNs: number; readonly incarnation: number }> | null;
  /** The process and term of each node that last said that it leads. */
  readonly #leading = new Map<NodeId, string | undefined>();
  #lastClocksNs = Number.NEGATIVE_INFINITY;
  /** Null if traces say more. */
  readonly #statuses: Map<NodeId, LatestStatus> | null;

  /** @param startNs the run's start on the cluster's clock */
  constructor(
    cluster: Cluster,
    startNs: number,
    observe: (observation: RunObservation) => void,
    { isShared = false, hasTraces = true }: Partial<Record<'isShared' | 'hasTraces', boolean>> = {},
  ) {
    this.#statuses = hasTraces ? null : new Map();
    this.#lastSeen = isShared ? new Map() : null;
    this.#cluster = cluster;
    this.#startNs = startNs;
    this.#observe = observe;
  }

  /** The leader at the last observation. Undefined if the store has several. */
  get leader(): NodeId | null | undefined {
    return this.#shardLeaders === null ? (this.#leader?.node ?? null) : undefined;
  }

  /**
   * Observes the nodes until `stop` is set. Calls `onLook` each time.
   *
   * @param needsState whether the next look must ask for the nodes' states too
   */
  async run(
    stop: StopSignal,
    onLook: (seen: readonly Observation[]) => void,
    needsState: () => boolean = () => false,
  ): Promise<void> {
    const { clock } = this.#cluster;
    while (!stop.stopped) {
      const seen = await this.#cluster.observe(false, needsState());
      this.#note(seen);
      onLook(seen);
      await sleepUntil(clock, clock.nowNs() + WATCH_INTERVAL_MS * NS_PER_MS, stop);
    }
  }

  #note(observations: readonly Observation[]): void {
    const hasShards = this.#shardLeaders ?? observations.some(({ status }) => status?.leadsShard);
    if (hasShards) this.#noteShardLeaders(observations);
    else this.#noteLeader(observations);
    for (const observation of observations) {
      this.#noteAbsence(observation);
      this.#noteRestart(observation);
      this.#noteStatus(observation);
    }
    const nowNs = this.#cluster.clock.nowNs();
    if (nowNs - this.#lastClocksNs < CLOCK_INTERVAL_NS) return;
    this.#lastClocksNs = nowNs;
    for (const observation of observations) this.#noteClock(observation);
  }

  #noteLeader(observations: readonly Observation[]): void {
    for (const observation of observations) this.#noteLeadership(observation);
    let best: { node: NodeId; term: number } | null = null;
    for (const { node, status } of observations) {
      if (status?.role !== 'leader') continue;
      const { term = 0 } = status;
      if (best === null || term > best.term) best = { node, term };
    }
    const last = this.#leader;
    if (last?.node === (best?.node ?? null) && (best === null || last?.term === best.term)) return;
    const atNs = this.#cluster.clock.nowNs() - this.#startNs;
    const former = observations.find(({ node }) => node === last?.node && node !== best?.node);
    this.#leader = {
      atNs,
      node: best?.node ?? null,
      term: best?.term ?? last?.term ?? 0,
      ...(former !== undefined && { former: claimOf(former) }),
    };
    this.#observe({ type: 'leader', ...this.#leader });
  }

  #noteLeadership({ node, atNs, status }: Observation): void {
    // A paused node cannot change its mind, and the end of a process is recorded elsewhere.
    if (status === null) return;
    const { role, incarnation, term } = status;
    const leads = role === 'leader';
    const reign = leads ? `${incarnation} ${term}` : undefined;
    if (reign === this.#leading.get(node)) return;
    this.#leading.set(node, reign);
    this.#observe({ type: 'leadership', atNs: atNs - this.#startNs, node, leads });
  }

  #noteShardLeaders(observations: readonly Observation[]): void {
    const before = this.#shardLeaders;
    const nodes = observations.flatMap((seen) => {
      const claim = claimOf(seen);
      return claim === 'leads' || (claim === 'unknown' && before?.includes(seen.node))
        ? seen.node
        : [];
    });
    this.#shardLeaders = nodes;
    if (`${nodes}` === `${before}`) return;
    const atNs = this.#cluster.clock.nowNs() - this.#startNs;
    this.#observe({ type: 'shard leaders', atNs, nodes });
  }

  #noteAbsence(observation: Observation): void {
    const { node, atNs, status } = observation;
    if (status === null) return;
    const last = this.#answered.get(node);
    this.#answered.set(node, observation);
    if (last === undefined || last.status?.incarnation === status.incarnation) return;
    const [fromNs, toNs] = [last.atNs - this.#startNs, atNs - this.#startNs];
    this.#observe({ type: 'absence', node, fromNs, toNs });
  }

  #noteRestart({ node, atNs, status }: Observation): void {
    // A node that does not say whether it leads may already be shutting down, or still be starting.
    if (this.#lastSeen === null || status === null || status.role === 'unknown') return;
    const last = this.#lastSeen.get(node);
    this.#lastSeen.set(node, { atNs, incarnation: status.incarnation });
    if (last === undefined || last.incarnation === status.incarnation) return;
    this.#observe({
      type: 'restart',
      node,
      startNs: last.atNs - this.#startNs,
      endNs: atNs - this.#startNs,
    });
  }

  /** Once a second, and on both sides of a restart, a new term or a new role. */
  #noteStatus({ node, atNs, status }: Observation): void {
    const { incarnation = 0, term, lastIndex, commitIndex } = status ?? {};
    if (this.#statuses === null || (lastIndex ?? commitIndex) === undefined) return;
    const leads = status?.isTermCounted ? undefined : status?.role === 'leader';
    const facts = Object.entries({ leads, term, lastIndex, commitIndex }).filter(
      ([, value]) => value !== undefined,
    );
    const seen = { atNs: atNs - this.#startNs, node, incarnation, ...Object.fromEntries(facts) };
    const last = this.#statuses.get(node);
    const isBreak =
      last?.seen.incarnation !== incarnation ||
      last.seen.term !== term ||
      last.seen.leads !== leads;
    // A new leader may fill its log within a second, and the rules of Raft need two polls before that.
    const isDue =
      isBreak || (leads && last.isFirst) || seen.atNs - last.recorded.atNs >= STATUS_INTERVAL_NS;
    if (isBreak && last && last.seen !== last.recorded)
      this.#observe({ type: 'status', ...last.seen });
    if (isDue) this.#observe({ type: 'status', ...seen });
    this.#statuses.set(node, { seen, recorded: isDue ? seen : last.recorded, isFirst: isBreak });
  }

  #noteClock(observation: Observation): void {
    const { node, atNs, status, wallOffsetMs } = observation;
    if (status === null || wallOffsetMs === null) return;
    const last = this.#last.get(node);
    this.#last.set(node, observation);
    // The monotonic clock may restart with the process.
    const isComparable = last?.status?.incarnation === status.incarnation;
    const rate =
      last?.status?.clock && status.clock && isComparable
        ? (status.clock.monotonicMs - last.status.clock.monotonicMs) /
          ((atNs - last.atNs) / NS_PER_MS)
        : null;
    this.#observe({ type: 'clock', atNs: atNs - this.#startNs, node, wallOffsetMs, rate });
  }
}

function claimOf({ status }: Observation): NonNullable<LeaderRecord['former']> {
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

/** The same for a run with or without shards. */
export function countTakeovers(
  observations: readonly RunObservation[],
  isDuring: (atNs: number) => boolean,
): number {
  const ofShards = ofType(observations, 'shard leaders').flatMap(({ atNs, nodes }, i, all) =>
    isDuring(atNs) ? nodes.filter((node) => all[i - 1]?.nodes.includes(node) === false) : [],
  );
  return leaderChanges(ofType(observations, 'leader'), isDuring) + ofShards.length;
}
