import type { Memory } from '../../memory.ts';
import type { Json } from '../history/event.ts';
import type { Operation } from '../history/operation.ts';
import type { Model } from '../models/model.ts';
import { possibleStarts } from '../models/unknown-start.ts';
import { SearchConfiguration } from './configuration.ts';
import { ConfigurationSet } from './configuration-set.ts';
import { FurthestOrder } from './furthest-order.ts';
import { listTrailIds, type PreparedOperations, prepareOperations } from './prepared-operations.ts';
import { InfoInserter } from './pruning/info-inserter.ts';
import { PRUNING_BYTES_PER_OPERATION } from './pruning/pruning.ts';
import { States } from './states.ts';
import { Steps } from './steps.ts';
import { WingGong } from './wing-gong.ts';

/** The status of a search. `found` means that a linearization exists, `refuted` that none does. */
type SearchStatus = 'running' | 'found' | 'refuted' | 'out-of-memory' | 'abandoned';

/** How a search begins, and when it starts to prune. */
interface SearchOptions {
  /** The search restarts with pruning after visiting this many nodes of its search tree. */
  readonly hardAfter?: number;
  /** The states from which an order may begin. Default: those of the model. */
  readonly starts?: readonly Json[];
  /** If `model.simplify` rewrote the operations: the latest return time of an answer it used. */
  readonly knownAt?: number;
}

/** The search's visited set is initially sized for at most this many entries. */
const MAX_INITIAL_CAPACITY = 256;

/** Pruning starts after this many search nodes, plus two for each operation. */
const PRUNES_AFTER_NODES = 500;

/** The estimated memory per operation that the search needs before its first step. */
const BYTES_PER_OPERATION = 140;
const BYTES_PER_START = 1_000;
/**
 * The maximum number of initial states to try. It stays well below 2^24, the size limit of the
 * `Set` that collects them.
 */
const MAX_STARTS = 2 ** 22;

/**
 * `model.simplify` rarely pays off for fewer operations. It does if many of them are concurrent
 * appends, unless the model's hint `outlook` prunes those. With `hardAfter`, it is always used.
 */
const MIN_OPERATIONS_TO_SIMPLIFY = { withOutlook: 100, without: 16 };

/** Creates a search. First lets the model simplify the operations or drop irrelevant ones. */
export function beginSearch(
  operations: readonly Operation[],
  model: Model,
  memory: Memory,
  options: SearchOptions = {},
): Search {
  const minLength = MIN_OPERATIONS_TO_SIMPLIFY[model.outlook ? 'withOutlook' : 'without'];
  const isShort = options.hardAfter === undefined && operations.length < minLength;
  const simpler = options.starts || isShort ? null : model.simplify?.(operations, model.init());
  return simpler
    ? new Search(model, simpler.operations, memory, { ...options, knownAt: simpler.knownAt })
    : new Search(model, model.relevant?.(operations) ?? operations, memory, options);
}

/**
 * Searches for a linearization of one object's operations. The algorithm is in `wing-gong.ts`.
 * This class runs it within a budget, from each state in which the object may have begun, and keeps
 * the result. A search that takes long counts as "hard", and starts again with `pruning/`.
 */
export class Search {
  status: SearchStatus = 'running';
  readonly furthest: FurthestOrder;
  readonly #loop: WingGong;
  readonly #prepared: PreparedOperations;
  readonly #current: SearchConfiguration;
  readonly #visited: ConfigurationSet;
  readonly #states: States;
  readonly #steps: Steps;
  readonly #memory: Memory;
  readonly #hardAfter: number;
  readonly #knownAt: number;
  readonly #starts: readonly number[];
  #bytes: number;
  /** How many configurations the search has entered. */
  #entered = 0;

  /** @param operations one object's operations, in call order, without the failed ones */
  constructor(
    model: Model,
    operations: readonly Operation[],
    memory: Memory,
    { hardAfter, starts = [], knownAt = Number.NEGATIVE_INFINITY }: SearchOptions = {},
  ) {
    this.#knownAt = knownAt;
    this.#hardAfter = hardAfter ?? PRUNES_AFTER_NODES + 2 * operations.length;
    const bytes = operations.length * BYTES_PER_OPERATION;
    const fits = memory.take(bytes);
    this.#memory = memory;
    this.#bytes = fits ? bytes : 0;
    this.#prepared = prepareOperations(fits ? operations : [], model);
    this.furthest = new FurthestOrder(this.#prepared);
    this.#current = new SearchConfiguration(this.#prepared);
    const { slotWords, infoWords, kinds } = this.#prepared;
    this.#visited = new ConfigurationSet(
      slotWords,
      infoWords,
      memory,
      Math.min(operations.length >> 2, MAX_INITIAL_CAPACITY),
    );
    this.#states = new States(model, kinds, memory);
    this.#steps = new Steps(model, this.#prepared, this.#states, this.#current);
    const maxStarts = Math.min(memory.limitBytes / BYTES_PER_START, MAX_STARTS);
    const first = starts.length > 0 ? starts : possibleStarts(model, operations, maxStarts);
    this.#starts = first?.map((state) => this.#states.intern(state)) ?? [0];
    this.#loop = new WingGong(this.#current, this.#steps, this.#visited, this.furthest);
    this.#beginAt(0);
    if (this.#states.isFull || !fits || first === null) this.#end('out-of-memory');
  }

  /** Runs the search for about `maxSteps` steps, or until it ends. */
  run(maxSteps: number): SearchStatus {
    const endAt = this.#steps.spent + maxSteps;
    while (this.#steps.spent < endAt && this.status === 'running') {
      const result = this.#loop.step();
      if (result === 'found') this.#end('found');
      else if (this.#states.isFull) this.#end('out-of-memory');
      else if (result === 'entered') this.#pruneIfHard();
      else if (result === 'exhausted') this.#beginAgainOrRefute();
    }
    return this.status;
  }

  /**
   * Runs the search to its end, and yields the steps that it has taken, plus the calls of the
   * model. If the caller stops earlier, the memory is freed. `longestOrder` stays available.
   */
  *work(stepsPerYield: number): Generator<number, null> {
    const count = () => this.#steps.spent + this.#states.modelCalls;
    try {
      for (let before = count(); this.run(stepsPerYield) === 'running'; before = count()) {
        yield count() - before;
      }
      return null;
    } finally {
      if (this.status === 'running') this.#end('abandoned');
    }
  }

  /** The linearization, as operation ids. Read it only if the status is `found`. */
  get order(): readonly number[] {
    return listTrailIds(this.#current.trail, this.#prepared);
  }

  /** The order that has explained the most answers so far, as operation ids. */
  get longestOrder(): readonly number[] {
    return this.furthest.order;
  }

  /** How many answers that order explains. */
  get answersExplained(): number {
    return this.furthest.event;
  }

  /** The id of the first operation whose answer the best order so far cannot explain, or null. */
  get violatingOperation(): number | null {
    return this.furthest.violatingOperation?.id ?? null;
  }

  /**
   * True if `violatingOperation` may name an operation whose answer is correct. This can happen
   * because pruning uses later answers. For example, a wrong read at time 9 can rule out every step
   * at time 5, so the search gets stuck at time 5.
   */
  get mayStopEarly(): boolean {
    return this.#refusedForAt >= this.#violationAt;
  }

  get #violationAt(): number {
    return this.furthest.violatingOperation?.returnAt ?? Number.POSITIVE_INFINITY;
  }

  /** The time by which the violation is certain: the proof uses no later answer. */
  get refutedAt(): number {
    return Math.max(this.#violationAt, this.#refusedForAt);
  }

  /** The return of the latest answer that has ruled out a step. It may be the wrong one. */
  get lookedAheadTo(): number {
    return this.#steps.refusedForAt;
  }

  get #refusedForAt(): number {
    return Math.max(this.lookedAheadTo, this.#knownAt);
  }

  #pruneIfHard(): void {
    this.#entered += 1;
    if (this.#entered === this.#hardAfter) this.#startPruning();
    // If pruning has proven a violation, stop early. Searching on only improves the explanation.
    if (this.#entered > 2 * this.#hardAfter && this.#steps.isHopeless) this.#end('refuted');
  }

  #startPruning(): void {
    const bytes = this.#prepared.operations.length * PRUNING_BYTES_PER_OPERATION;
    this.#loop.inserter = new InfoInserter(
      this.#current,
      this.#prepared,
      this.#states,
      this.#steps,
    );
    this.#visited.clear();
    this.#beginAt(0);
    if (!this.#memory.take(bytes)) return;
    this.#bytes += bytes;
    this.#steps.prune();
  }

  /**
   * No linearization exists if the search has tried every initial state, and has skipped no order
   * with several info operations in a row.
   */
  #beginAgainOrRefute(): void {
    const next = this.furthest.currentStart + 1;
    if (next < this.#starts.length) return this.#beginAt(next);
    const { inserter } = this.#loop;
    if (inserter?.hasSkippedOrders !== true) return this.#end('refuted');
    inserter.allowMany();
    this.#visited.clear();
    this.#beginAt(0);
  }

  /** @param start an index into the initial states */
  #beginAt(start: number): void {
    this.furthest.currentStart = start;
    this.#loop.beginWith(this.#starts[start] as number);
  }

  /** Ends the search and frees everything but the result. */
  #end(status: SearchStatus): void {
    if (status !== 'found') this.furthest.update(this.#current);
    this.status = status;
    this.#visited.clear();
    this.#states.clear();
    this.#memory.giveBack(this.#bytes);
    this.#loop.dropStack();
  }
}
