import { NS_PER_MS } from '../../base/time.ts';
import type { NodeId, Observation } from '../../contract/system.ts';
import type { RunObservation, StatusRecord } from '../records/records.ts';

const CLOCK_INTERVAL_NS = 1_000_000_000;
const STATUS_INTERVAL_NS = 1_000_000_000;

/** The latest status of a node, and the latest that was recorded. */
interface LatestStatus extends Record<'seen' | 'recorded', StatusRecord> {
  /** Whether `seen` is the first of its process, term or role. */
  readonly isFirst: boolean;
}

/** What decides which facts about a node are recorded. */
export interface TrackedFacts {
  /** Whether others may restart the nodes. Default: false */
  readonly isShared?: boolean;
  /** Whether the nodes write traces, which say more than their status. Default: true */
  readonly hasTraces?: boolean;
}

/** Records what each node's answers show about that node: its restarts, its log and its clocks. */
export class NodeTracker {
  readonly #record: (observation: RunObservation) => void;
  /** The last answer of each node. */
  readonly #answered = new Map<NodeId, Observation>();
  /** When each node last answered, and its incarnation then. Null if restarts are not recorded. */
  readonly #lastSeen: Map<NodeId, { readonly atNs: number; readonly incarnation: number }> | null;
  readonly #statuses: Map<NodeId, LatestStatus> | null;
  /** The last answer of each node whose clocks were recorded. */
  readonly #clocks = new Map<NodeId, Observation>();
  #lastClocksNs = Number.NEGATIVE_INFINITY;

  constructor(
    record: (observation: RunObservation) => void,
    { isShared = false, hasTraces = true }: TrackedFacts,
  ) {
    this.#record = record;
    this.#statuses = hasTraces ? null : new Map();
    this.#lastSeen = isShared ? new Map() : null;
  }

  note(observations: readonly Observation[], atNs: number): void {
    for (const observation of observations) {
      this.#noteAbsence(observation);
      this.#noteRestart(observation);
      this.#noteStatus(observation);
    }
    if (atNs - this.#lastClocksNs < CLOCK_INTERVAL_NS) return;
    this.#lastClocksNs = atNs;
    for (const observation of observations) this.#noteClock(observation);
  }

  #noteAbsence(observation: Observation): void {
    const { node, atNs, status } = observation;
    if (status === null) return;
    const last = this.#answered.get(node);
    this.#answered.set(node, observation);
    if (last === undefined || last.status?.incarnation === status.incarnation) return;
    this.#record({ type: 'absence', node, fromNs: last.atNs, toNs: atNs });
  }

  #noteRestart({ node, atNs, status }: Observation): void {
    // A node that does not say whether it leads may already be shutting down, or still be starting.
    if (this.#lastSeen === null || status === null || status.role === 'unknown') return;
    const last = this.#lastSeen.get(node);
    this.#lastSeen.set(node, { atNs, incarnation: status.incarnation });
    if (last === undefined || last.incarnation === status.incarnation) return;
    this.#record({
      type: 'restart',
      node,
      startNs: last.atNs,
      endNs: atNs,
    });
  }

  /**
   * Records the status once a second, and just before and after a restart, new term or new role.
   */
  #noteStatus({ node, atNs, status }: Observation): void {
    const { incarnation = 0, term, lastIndex, commitIndex } = status ?? {};
    if (this.#statuses === null || (lastIndex ?? commitIndex) === undefined) return;
    const leads = status?.isTermCounted ? undefined : status?.role === 'leader';
    const facts = Object.entries({ leads, term, lastIndex, commitIndex }).filter(
      ([, value]) => value !== undefined,
    );
    const seen = { atNs, node, incarnation, ...Object.fromEntries(facts) };
    const last = this.#statuses.get(node);
    const isBreak =
      last?.seen.incarnation !== incarnation ||
      last.seen.term !== term ||
      last.seen.leads !== leads;
    // A new leader may fill its log within a second, and the Raft invariants need two polls before
    // that.
    const isDue =
      isBreak || (leads && last.isFirst) || seen.atNs - last.recorded.atNs >= STATUS_INTERVAL_NS;
    if (isBreak && last && last.seen !== last.recorded)
      this.#record({ type: 'status', ...last.seen });
    if (isDue) this.#record({ type: 'status', ...seen });
    this.#statuses.set(node, { seen, recorded: isDue ? seen : last.recorded, isFirst: isBreak });
  }

  #noteClock(observation: Observation): void {
    const { node, atNs, status, wallOffsetMs } = observation;
    if (status === null || wallOffsetMs === null) return;
    const last = this.#clocks.get(node);
    this.#clocks.set(node, observation);
    // The monotonic clock may restart with the process.
    const isComparable = last?.status?.incarnation === status.incarnation;
    const rate =
      last?.status?.clock && status.clock && isComparable
        ? (status.clock.monotonicMs - last.status.clock.monotonicMs) /
          ((atNs - last.atNs) / NS_PER_MS)
        : null;
    this.#record({ type: 'clock', atNs, node, wallOffsetMs, rate });
  }
}
