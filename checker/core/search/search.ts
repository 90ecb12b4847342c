import type { Memory } from '../../memory.ts';
import type { Json } from '../history/event.ts';
import type { Operation } from '../history/operation.ts';
import type { Model } from '../models/model.ts';
import { possibleStarts } from '../models/unknown-start.ts';
import { SearchConfiguration } from './configuration.ts';
import { ConfigurationSet } from './configuration-set.ts';
import { Frame } from './frame.ts';
import { FurthestOrder } from './furthest-order.ts';
import { InfoClasses } from './pruning/info-classes.ts';
import { Insertions } from './pruning/insertions.ts';
import { PRUNING_BYTES_PER_OPERATION } from './pruning/pruning.ts';
import { States } from './states.ts';
import { Steps, takeForcedSteps } from './steps.ts';
import { buildTimeline, listTrailIds, NONE, type Timeline } from './timeline.ts';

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

/** A node of the search tree that the search is about to enter. */
interface Entry {
  readonly state: number;
  /** The length of the undo log at the parent node. Backtracking shortens the log to this. */
  readonly trail: number;
}

/** One step of the search moves past at most this many returns, so that no step takes long. */
const MAX_RETURNS_PER_STEP = 16;

/** The search's visited set is initially sized for at most this many entries. */
const MAX_INITIAL_CAPACITY = 256;

/** Pruning starts after this many search nodes, plus two for each operation. */
const PRUNES_AFTER_NODES = 500;

/** The cost, in search steps, of choosing which info operations to try next. */
const STEPS_PER_INSERTION = 100;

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
 * appends, unless the model's outlook covers those. With `hardAfter`, it is always used.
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
 * Searches for a linearization of one object's operations (Wing and Gong 1993, Lowe 2017).
 *
 * The search is depth-first, and goes from return to return. To pass a return, it must linearize
 * the operation that returns. Before that, it may linearize any other pending operation. Info
 * operations never return: they stay pending and may be left out.
 *
 * A node of the search tree is called a configuration. It consists of the next return, the
 * linearized pending operations and the state. The search enters each configuration only once. It
 * also skips one that equals an earlier one except for having used up extra info operations.
 * `run`, `#enter` and `#advance` are that loop. The rest of the class is for hard searches.
 *
 * A search that takes long counts as "hard", and restarts with pruning. From then on, it linearizes
 * an info write(3) only right before an operation that needs it, such as a read of 3. At first it
 * tries one info operation at a time. If that finds no order, it tries several in a row.
 */
export class Search {
  status: SearchStatus = 'running';
  readonly furthest: FurthestOrder;
  /** How many nodes of the search tree ("configurations") the search has entered. */
  entered = 0;
  readonly #timeline: Timeline;
  readonly #current: SearchConfiguration;
  readonly #visited: ConfigurationSet;
  readonly #states: States;
  /** Caches the effects of info operations. Null until the search restarts with pruning. */
  #infos: InfoClasses | null = null;
  readonly #steps: Steps;
  readonly #memory: Memory;
  readonly #hardAfter: number;
  readonly #knownAt: number;
  #bytes: number;
  readonly #stack: Frame[] = [];
  #entry: Entry | null;
  readonly #starts: readonly number[];
  /** Which initial state the search is trying now, as an index into `#starts`. */
  #start = 0;
  #spent = 0;
  /**
   * True if the search may linearize several info operations in a row. This is turned on only
   * after trying one at a time has found no linearization.
   */
  #insertsMany = false;
  /**
   * True if, since its last restart, the search has skipped an order with several info
   * operations in a row. If so, finding no linearization does not prove a violation.
   */
  #isCut = false;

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
    this.#timeline = buildTimeline(fits ? operations : [], model);
    this.furthest = new FurthestOrder(this.#timeline);
    this.#current = new SearchConfiguration(this.#timeline);
    const { slotWords, infoWords, kinds } = this.#timeline;
    this.#visited = new ConfigurationSet(
      slotWords,
      infoWords,
      memory,
      Math.min(operations.length >> 2, MAX_INITIAL_CAPACITY),
    );
    this.#states = new States(model, kinds, memory);
    this.#steps = new Steps(model, this.#timeline, this.#states, this.#current);
    const maxStarts = Math.min(memory.limitBytes / BYTES_PER_START, MAX_STARTS);
    const first = starts.length > 0 ? starts : possibleStarts(model, operations, maxStarts);
    this.#starts = first?.map((state) => this.#states.intern(state)) ?? [0];
    this.#entry = { state: this.#starts[0] as number, trail: 0 };
    if (this.#states.isFull || !fits || first === null) this.#end('out-of-memory');
  }

  /** Runs the search for about `maxSteps` steps, or until it ends. */
  run(maxSteps: number): SearchStatus {
    for (const endAt = this.#spent + maxSteps; this.#spent < endAt && this.status === 'running'; ) {
      const frame = this.#stack[this.#stack.length - 1];
      if (this.#entry !== null) this.#enter(this.#entry);
      else if (frame !== undefined) this.#advance(frame);
      else if (!this.#startNext()) this.#finish();
    }
    return this.status;
  }

  /**
   * Enters a node of the search tree: takes all steps that involve no choice, and then pushes a
   * stack frame. Backtracks instead if the node is a dead end or was visited before.
   */
  #enter({ state, trail }: Entry): void {
    const returnsPassed = takeForcedSteps(
      this.#current,
      this.#timeline,
      this.#states,
      state,
      MAX_RETURNS_PER_STEP,
    );
    this.#spent += (returnsPassed + 1) * (1 + this.#timeline.pureSlots);
    if (this.#current.isFinished) return this.#end('found');
    if (returnsPassed === MAX_RETURNS_PER_STEP) return;
    this.#entry = null;
    const answer = this.#steps.nextAnswer;
    const canReach = this.#steps.canReach(state, answer);
    if (canReach && this.#visited.add(this.#current.event, state, this.#current.mask)) {
      this.entered += 1;
      this.#stack.push(new Frame(state, this.#current.trail.length, answer));
      if (this.entered === this.#hardAfter) this.#startHard();
      // If pruning has proven a violation, stop early. Searching on only improves the explanation.
      if (this.entered > 2 * this.#hardAfter && this.#steps.isHopeless) {
        this.#end('refuted');
      }
      return;
    }
    if (!canReach) this.furthest.update(this.#current, this.#start);
    this.#undoTo(trail);
  }

  /** Linearizes the next operation that the frame has not tried yet. Backtracks if none is left. */
  #advance(frame: Frame): void {
    this.#spent += 1;
    for (;;) {
      const position = frame.nextCandidate(this.#current, this.#timeline, this.#infos === null);
      if (position === NONE) break;
      this.#spent += 1;
      if (this.#try(frame, position)) return;
      if (this.status !== 'running') return;
    }
    if (this.#insertInfo(frame)) return;
    this.furthest.update(this.#current, this.#start);
    this.#stack.pop();
    this.#undoTo(this.#stack[this.#stack.length - 1]?.trail ?? 0);
  }

  #try({ state, trail, answer }: Frame, position: number): boolean {
    const next = this.#step(state, position, answer);
    if (next === NONE) return false;
    this.#entry = { state: next, trail };
    return true;
  }

  /**
   * Runs the search to its end, and yields the steps that it has taken, plus the calls of the model.
   * If the caller stops earlier, the memory is freed. `longestOrder` stays available.
   */
  *work(stepsPerYield: number): Generator<number, null> {
    const count = () => this.#spent + this.#states.modelCalls;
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
    return listTrailIds(this.#current.trail, this.#timeline);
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

  /**
   * Tries the next info operation, or sequence of them, that a pending operation needs. Returns
   * false if the frame has nothing left to try.
   */
  #insertInfo(frame: Frame): boolean {
    if (this.#infos === null || !this.#current.hasInfo(0)) return false;
    if (this.#steps.isHopeless) return false;
    frame.insertions ??= new Insertions(this.#current, this.#timeline, this.#infos, frame.state);
    for (;;) {
      const positions = frame.insertions.next(this.#insertsMany);
      this.#spent += STEPS_PER_INSERTION;
      if (this.#states.isFull) {
        this.#end('out-of-memory');
        return true;
      }
      if (positions === undefined) break;
      if (positions === null || this.#insert(frame, positions)) return true;
    }
    this.#isCut ||= frame.insertions.isCut;
    return false;
  }

  #insert({ state, trail, answer }: Frame, positions: readonly number[]): boolean {
    let last = state;
    for (const position of positions) {
      last = this.#step(last, position, answer);
      if (last !== NONE) continue;
      this.#undoTo(trail);
      return false;
    }
    this.#entry = { state: last, trail };
    return true;
  }

  /** Linearizes an operation and returns the new state, or NONE if the step is ruled out. */
  #step(state: number, position: number, answer: number): number {
    const next = this.#steps.take(state, position, answer);
    if (this.#states.isFull) this.#end('out-of-memory');
    return next;
  }

  /** Restarts the search with pruning. */
  #startHard(): void {
    const bytes = this.#timeline.operations.length * PRUNING_BYTES_PER_OPERATION;
    this.#infos = new InfoClasses(this.#timeline, this.#states);
    this.#startAgain();
    if (!this.#memory.take(bytes)) return;
    this.#bytes += bytes;
    this.#steps.prune();
  }

  #startNext(): boolean {
    this.#start += 1;
    const state = this.#starts[this.#start];
    if (state === undefined) return false;
    this.#entry = { state, trail: 0 };
    return true;
  }

  /**
   * Called when the search has run out of orders to try. If it skipped orders with several info
   * operations in a row, it restarts and includes them. Otherwise no linearization exists.
   */
  #finish(): void {
    if (!this.#isCut) return this.#end('refuted');
    this.#insertsMany = true;
    this.#startAgain();
  }

  #startAgain(): void {
    this.#undoTo(0);
    this.#stack.length = 0;
    this.#visited.clear();
    this.#isCut = false;
    this.#start = 0;
    this.#entry = { state: this.#starts[0] as number, trail: 0 };
  }

  #undoTo(length: number): void {
    this.#current.undoTo(length);
    this.furthest.undoTo(length);
  }

  /** Ends the search and frees everything but the result. */
  #end(status: SearchStatus): void {
    if (status !== 'found') this.furthest.update(this.#current, this.#start);
    this.status = status;
    this.#visited.clear();
    this.#states.clear();
    this.#memory.giveBack(this.#bytes);
    this.#stack.length = 0;
    this.#entry = null;
  }
}
