import { NS_PER_MS } from '../base/time.ts';
import type { Progress } from '../base/waits.ts';
import type { Clock, NodeId, NodeStatus, Observation } from '../contract/system.ts';

/** Progress can extend a wait to at most this many times `patienceMs`. */
const MAX_WAITS = 10;
/** A new leader may restart a snapshot transfer. Attempts beyond this many are not progress. */
const MAX_ATTEMPTS = 3;
/** Logs grow in bursts, so a gap is compared with its size this fraction of `patienceMs` ago. */
const TREND_SHARE = 0.2;
const RECORD_INTERVAL_NS = 500 * NS_PER_MS;

/**
 * These indexes may have different units, so each is compared only with the same index on other
 * nodes.
 */
const INDEXES = ['lastIndex', 'commitIndex', 'appliedIndex'] as const;

/** A node that had been behind for a while has come closer to the others. @internal */
export interface CatchUpRecord {
  readonly atNs: number;
  readonly node: NodeId;
  /** How long the run has been waiting for the store; 0 if it is not waiting. */
  readonly lastedNs: number;
  /** Set if this progress did not extend the wait, because the limit was reached. */
  readonly isPastLimit?: true;
}

/** What `CatchUps` needs from the run. */
interface CatchUpOptions {
  readonly clock: Pick<Clock, 'nowNs'>;
  readonly runStartNs: number;
  /** The length of a full wait. */
  readonly patienceMs: number;
  /** A node that keeps up is never behind for this long, however fast the log grows. */
  readonly lagMs: number;
  record(catchUp: CatchUpRecord): void;
}

/** Tracks one index of a node until it reaches `goal`, another node's index at `sinceNs`. */
interface Chase {
  readonly goal: number;
  readonly sinceNs: number;
  readonly term: number | undefined;
  best: number;
  /** The gap to the other nodes after each recent advance, oldest first. */
  readonly gaps: { readonly atNs: number; readonly gap: number }[];
}

/** A node's latest attempt to catch up, as shown by its `catchUp` counter. */
interface Transfer {
  readonly term: number | undefined;
  last: number;
  /** When the counter first grew. */
  sinceNs: number | null;
  isCounted: boolean;
  /** How many attempts have lasted for `lagMs`. */
  attempts: number;
}

/**
 * Distinguishes a store that is making progress from one that is stuck. A node makes progress if it
 * has lagged behind another node for a while and the gap shrinks, or if more of a snapshot arrives.
 * New terms, retries that only lengthen all logs, and falling further behind a faster leader do not
 * count. Every wait for a healed store is measured from the last progress.
 */
export class CatchUps implements Progress {
  readonly #options: CatchUpOptions;
  readonly #chases = new Map<string, Chase>();
  readonly #transfers = new Map<NodeId, Transfer>();
  /** The last status of each node. A node that misses an observation still has its entries. */
  readonly #statuses = new Map<NodeId, NodeStatus>();
  /** When an index of each node last grew more slowly than that of the others. */
  readonly #crawlsNs = new Map<NodeId, number>();
  /** When the run began to wait for the store. While this is null, progress is only recorded. */
  #sinceNs: number | null = null;
  #lastNs = -Infinity;
  #recordedNs = -Infinity;
  #isPastLimit = false;

  constructor(options: CatchUpOptions) {
    this.#options = options;
  }

  /** Starts the wait for the store, which is left alone from now on. */
  begin(): void {
    this.#sinceNs = this.#options.clock.nowNs();
    this.#isPastLimit = false;
    this.forget();
  }

  /** A fault has begun or ended, so nodes may have to begin their catch-up again. */
  forget(): void {
    for (const known of [this.#chases, this.#transfers, this.#statuses, this.#crawlsNs])
      known.clear();
  }

  /** Ends the wait, because more faults follow. */
  end(): void {
    this.#sinceNs = null;
  }

  countFrom(startNs: number): number {
    return Math.max(startNs, this.#lastNs);
  }

  /** Whether a node was still catching up when the wait could not be extended any further. */
  get isPastLimit(): boolean {
    return this.#isPastLimit;
  }

  note(observations: readonly Observation[]): void {
    const { clock, runStartNs, patienceMs, record } = this.#options;
    const nowNs = clock.nowNs();
    const statuses = observations.flatMap(({ status, shown }) =>
      status === null ? [] : shown ? { ...status, ...shown } : status,
    );
    for (const status of statuses)
      if (INDEXES.some((name) => status[name] !== undefined))
        this.#statuses.set(status.node, status);
    const closer = INDEXES.flatMap((name) => {
      const goal = Math.max(...[...this.#statuses.values()].map((status) => status[name] ?? 0));
      return statuses.filter((status) => this.#chase(status, name, goal));
    }).filter(({ node }) => !this.#isRecent(this.#crawlsNs.get(node) ?? -Infinity));
    const [moved] = [...closer, ...statuses.filter((status) => this.#transfer(status))];
    if (moved === undefined || this.#isPastLimit) return;
    const lastedNs = nowNs - (this.#sinceNs ?? nowNs);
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
    const nowNs = this.#options.clock.nowNs();
    const step = { atNs: nowNs, gap: goal - index };
    const gaps = chase?.gaps ?? [step];
    const hasMoved = chase !== undefined && index > chase.best;
    if (hasMoved) gaps.push(step);
    while (gaps[1] !== undefined && !this.#isRecent(gaps[1].atNs)) gaps.shift();
    if (chase !== undefined && index < chase.goal) chase.best = Math.max(chase.best, index);
    else if (index < goal) this.#chases.set(key, { goal, sinceNs: nowNs, term, best: index, gaps });
    else this.#chases.delete(key);
    if (!hasMoved || !this.#hasLasted(chase.sinceNs)) return false;
    const earlierGap = gaps[0]?.gap ?? step.gap;
    if (step.gap > earlierGap) this.#crawlsNs.set(node, nowNs);
    return step.gap < earlierGap;
  }

  /** Whether the `catchUp` of a node shows progress. */
  #transfer({ node, term, role, catchUp = 0 }: NodeStatus): boolean {
    // The node did not answer this time.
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

  #isRecent(atNs: number): boolean {
    const { clock, patienceMs } = this.#options;
    return clock.nowNs() - atNs < TREND_SHARE * patienceMs * NS_PER_MS;
  }

  #hasLasted(sinceNs: number): boolean {
    const { clock, lagMs } = this.#options;
    return clock.nowNs() - sinceNs >= lagMs * NS_PER_MS;
  }
}
