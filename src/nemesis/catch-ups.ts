import { NS_PER_MS } from '../base/time.ts';
import type { Progress } from '../base/waits.ts';
import type { Clock, NodeId, NodeStatus, Observation } from '../contract/system.ts';

/** Progress earns at most so many whole waits. */
const MAX_WAITS = 10;
/** A new leader may begin a snapshot anew. One that begins more often than this gets nowhere. */
const MAX_ATTEMPTS = 3;
const RECORD_INTERVAL_NS = 500 * NS_PER_MS;

/** Their units may differ, so each is compared only with the same one of other nodes. */
const INDEXES = ['lastIndex', 'commitIndex', 'appliedIndex'] as const;

/** A node that had been behind for a while has come closer to the others. @internal */
export interface CatchUpRecord {
  readonly atNs: number;
  readonly node: NodeId;
  /** Since the store was left alone. */
  readonly lastedNs: number;
  /** Set if this has earned no more time, because the limit was reached. */
  readonly isPastLimit?: true;
}

/** What watching the progress of nodes needs from its run. */
interface CatchUpOptions {
  readonly clock: Pick<Clock, 'nowNs'>;
  readonly runStartNs: number;
  /** How long a whole wait is. */
  readonly patienceMs: number;
  /** A node that keeps up is never behind for so long, however much the log grows. */
  readonly lagMs: number;
  record(catchUp: CatchUpRecord): void;
}

/** One index of a node, on its way to where another node was at `sinceNs`. */
interface Chase {
  readonly goal: number;
  readonly sinceNs: number;
  readonly term: number | undefined;
  best: number;
}

/** The latest attempt to raise the `catchUp` of a node. */
interface Transfer {
  readonly term: number | undefined;
  last: number;
  /** When it first grew. */
  sinceNs: number | null;
  isCounted: boolean;
  /** How many attempts have lasted for `lagMs`. */
  attempts: number;
}

/**
 * Tells a store that is still getting on from one that is stuck. A node makes progress if it has
 * long lacked what another one has, and gets some of it. So new terms, and retries that only
 * lengthen all logs, are no progress. Every wait for a healed store counts from the last progress.
 */
export class CatchUps implements Progress {
  readonly #options: CatchUpOptions;
  readonly #chases = new Map<string, Chase>();
  readonly #transfers = new Map<NodeId, Transfer>();
  /** Null while the store has faults to cope with. */
  #sinceNs: number | null = null;
  #lastNs = -Infinity;
  #recordedNs = -Infinity;
  #isPastLimit = false;

  constructor(options: CatchUpOptions) {
    this.#options = options;
  }

  /** The store is left alone from now on. */
  begin(): void {
    this.#sinceNs = this.#options.clock.nowNs();
    this.#isPastLimit = false;
    this.#chases.clear();
    this.#transfers.clear();
  }

  /** More faults follow. */
  end(): void {
    this.#sinceNs = null;
  }

  countFrom(startNs: number): number {
    return Math.max(startNs, this.#lastNs);
  }

  /** Whether a node was still catching up when that could earn no more time. */
  get isPastLimit(): boolean {
    return this.#isPastLimit;
  }

  note(observations: readonly Observation[]): void {
    if (this.#sinceNs === null) return;
    const { clock, runStartNs, patienceMs, record } = this.#options;
    const nowNs = clock.nowNs();
    const statuses = observations.flatMap(({ status, shown }) =>
      status === null ? [] : { ...status, ...shown },
    );
    const closer = INDEXES.flatMap((name) => {
      const goal = Math.max(...statuses.map((status) => status[name] ?? 0));
      return statuses.filter((status) => this.#chase(status, name, goal));
    });
    const [moved] = [...closer, ...statuses.filter((status) => this.#transfer(status))];
    if (moved === undefined || this.#isPastLimit) return;
    const lastedNs = nowNs - this.#sinceNs;
    const isPastLimit = lastedNs > MAX_WAITS * patienceMs * NS_PER_MS;
    this.#isPastLimit = isPastLimit;
    if (!isPastLimit) this.#lastNs = nowNs;
    if (!isPastLimit && nowNs - this.#recordedNs < RECORD_INTERVAL_NS) return;
    this.#recordedNs = nowNs;
    record({
      atNs: nowNs - runStartNs,
      node: moved.node,
      lastedNs,
      ...(isPastLimit && { isPastLimit }),
    });
  }

  /** Whether this index of a node shows progress. */
  #chase(status: NodeStatus, name: (typeof INDEXES)[number], goal: number): boolean {
    const { node, term, [name]: index } = status;
    if (index === undefined) return false;
    const key = `${node} ${name}`;
    const known = this.#chases.get(key);
    const chase = known?.term === term ? known : undefined;
    const hasMoved = chase !== undefined && index > chase.best && this.#hasLasted(chase.sinceNs);
    const sinceNs = this.#options.clock.nowNs();
    if (chase !== undefined && index < chase.goal) chase.best = Math.max(chase.best, index);
    else if (index < goal) this.#chases.set(key, { goal, sinceNs, term, best: index });
    else this.#chases.delete(key);
    return hasMoved;
  }

  /** Whether the `catchUp` of a node shows progress. */
  #transfer({ node, term, role, catchUp = 0 }: NodeStatus): boolean {
    // It has not answered this time.
    if (role === 'unknown' && catchUp === 0) return false;
    const transfer = this.#transfers.get(node);
    if (transfer === undefined || transfer.term !== term || catchUp < transfer.last) {
      const { attempts = 0 } = transfer ?? {};
      this.#transfers.set(node, { term, last: catchUp, sinceNs: null, isCounted: false, attempts });
      return false;
    }
    if (catchUp === transfer.last) return false;
    transfer.last = catchUp;
    transfer.sinceNs ??= this.#options.clock.nowNs();
    if (!this.#hasLasted(transfer.sinceNs)) return false;
    if (!transfer.isCounted) transfer.attempts += 1;
    transfer.isCounted = true;
    return transfer.attempts <= MAX_ATTEMPTS;
  }

  #hasLasted(sinceNs: number): boolean {
    const { clock, lagMs } = this.#options;
    return clock.nowNs() - sinceNs >= lagMs * NS_PER_MS;
  }
}
