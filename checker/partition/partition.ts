import {
  type Decision,
  type Engine,
  type EngineViolation,
  restrictCulprits,
  type Subject,
} from '../engines/engine.ts';
import { askEngines } from '../engines/index.ts';
import type { ClockKind, Operation } from '../history/operation.ts';
import type { Paired } from '../history/paired.ts';
import { pickByIds } from '../history/table/positions-by-id.ts';
import { ListRows, type Rows } from '../history/table/rows.ts';
import type { Memory } from '../memory.ts';
import { modelOfKey } from '../models/index.ts';
import type { Model } from '../models/model.ts';
import { replay } from '../replay.ts';
import { beginSearch } from '../search/begin-search.ts';
import { Search } from '../search/search.ts';
import { type Shortcut, Shortcuts } from '../shortcuts/shortcuts.ts';
import type { RefutedWindow } from '../shortcuts/windows.ts';
import type { TimeoutViolation } from '../timeouts/findings.ts';
import { findDeadline, type Timeouts } from '../timeouts/schedule.ts';
import { TimeoutSearches } from '../timeouts/timeout-searches.ts';
import { isCandidate, splitIntoObjects } from './objects.ts';

/**
 * The minimum number of steps per time slice, while a search double-checks a violation that an
 * engine (a fast checker for one model) reported. The search then usually ends within one slice, so
 * the report does not depend on the machine's speed.
 */
const MIN_VERIFYING_STEPS = 10_000;

/** The model, memory budget and engines that all objects of a check share. */
interface CheckContext {
  readonly model: Model;
  readonly memory: Memory;
  /** The engines to try, in this order, before falling back to the search. */
  readonly engines: readonly Engine[];
  /** Without them, only engines and the main search run. */
  readonly timeouts?: Timeouts;
}

/**
 * How far the check of one object has got. Four methods can decide an object:
 *
 * - An *engine* is a fast checker for one model. Engines are tried first.
 * - The main *search* tries orders of the operations, as Porcupine does.
 * - A *shortcut* interrupts a slow search to check small parts of the history on their own.
 * - If the object has timeouts, `TimeoutSearches` take turns with the main search.
 *
 * Each arrow is a possible change of `kind`:
 *
 *     waiting ──an engine decides──▶ ordered or verifying
 *        ▼
 *     undecided ──▶ searching ──a shortcut decides──▶ ordered, verifying or window
 *        └──────────────┴──the timeout searches decide──▶ ordered or refuted
 *
 * An order that breaks the user's limit on lateness leads to `too late`, which leaves the object to
 * the timeout searches.
 */
export type Phase =
  /** Work on the object has not started. */
  | { readonly kind: 'waiting' }
  /** No engine could decide it, and the main search has not started. */
  | { readonly kind: 'undecided' }
  | { readonly kind: 'ordered'; readonly engine: string; readonly order: readonly number[] }
  | { readonly kind: 'too late' }
  | { readonly kind: 'refuted'; readonly violation: TimeoutViolation }
  | SearchPhase;

/** A phase in which a search decides the object. The search's `status` has the outcome. */
export type SearchPhase = Searching | Verifying | InWindow;

/** No engine could decide the object, so the search looks for an order of all its operations. */
interface Searching {
  readonly kind: 'searching';
  readonly search: Search;
  readonly shortcuts: Shortcuts;
}

/** An engine found a violation. The search must confirm that `culprits` have no valid order. */
interface Verifying {
  readonly kind: 'verifying';
  readonly search: Search;
  readonly violation: EngineViolation;
  /** The operations that contradict each other, according to the engine. */
  readonly culprits: readonly Operation[];
}

/**
 * The violation was found in a window: a short run of operations that has no linearization from any
 * start state. `search` is the finished search that confirmed this.
 */
interface InWindow {
  readonly kind: 'window';
  readonly search: Search;
  readonly window: RefutedWindow;
  /** The time up to which the history is known to be linearizable. */
  readonly orderedUntil: number;
}

const WAITING: Phase = { kind: 'waiting' };
const UNDECIDED: Phase = { kind: 'undecided' };
const TOO_LATE: Phase = { kind: 'too late' };

/** The part of a history that belongs to one object, and how far its check has got. */
export class Partition {
  readonly subject: Subject;
  /** All operations in the order of their calls, including failed ones. */
  readonly rows: Rows;
  readonly context: CheckContext;
  /** True if the searches have ended by themselves, with or without a verdict. */
  hasEnded = false;
  #phase: Phase = WAITING;
  #timeoutSearches: TimeoutSearches | null = null;

  constructor(subject: Subject, rows: Rows, context: CheckContext) {
    this.subject = subject;
    this.rows = rows;
    const model = modelOfKey(context.model, subject.key);
    this.context = model === context.model ? context : { ...context, model };
  }

  get phase(): Phase {
    return this.#phase;
  }

  get operations(): readonly Operation[] {
    return this.rows.list;
  }

  get timeoutSearches(): TimeoutSearches | null {
    return this.#timeoutSearches;
  }

  /** Whether it is certain that there is no linearization. */
  get isRefuted(): boolean {
    const phase = this.#phase;
    return phase.kind === 'refuted' || (hasSearch(phase) && phase.search.status === 'refuted');
  }

  /** Runs the search for roughly `steps` steps. Returns true if there is more to do. */
  advance(steps: number): boolean {
    if (this.#phase.kind === 'waiting') this.#begin();
    const searches = this.#timeoutSearches;
    const hasMore =
      searches === null ? this.#advanceMain(steps) : this.#advanceInTurns(searches, steps);
    this.hasEnded = !hasMore;
    return hasMore;
  }

  /** Stops the searches that are still running. */
  abandon(): void {
    const violation = this.#timeoutSearches?.violation ?? null;
    this.#timeoutSearches?.abandon();
    if (hasSearch(this.#phase)) this.#phase.search.abandon();
    if (violation === null || this.isRefuted || findOrder(this.#phase) !== null) return;
    this.#phase = { kind: 'refuted', violation };
  }

  /** Says why an order is no linearization of the object. Returns null if it is one. */
  replay(order: readonly number[]): string | null {
    const { model, timeouts } = this.context;
    if (timeouts === undefined || !this.#hasDeadlines) return replay(this.rows, order, model);
    const limited = this.operations.map((one) => {
      return one.outcome === 'info' ? { ...one, returnAt: findDeadline(one, timeouts) } : one;
    });
    return replay(new ListRows(limited), order, model);
  }

  get #hasDeadlines(): boolean {
    return this.#timeoutSearches !== null && Number.isFinite(this.context.timeouts?.maxLateness);
  }

  #begin(): void {
    const { model, memory, engines, timeouts } = this.context;
    const decided = askEngines(this.subject, model, engines);
    this.#phase =
      decided === null ? UNDECIDED : this.#followDecision(decided.engine, decided.decision);
    if (timeouts === undefined || this.#phase.kind === 'verifying') return;
    if (decided !== null && !Number.isFinite(timeouts.maxLateness)) return;
    if (!suitsTimeoutSearches(this.subject.operations, model)) return;
    this.#timeoutSearches = new TimeoutSearches(this.subject, model, memory, timeouts);
  }

  #advanceMain(steps: number, maxWork = Number.POSITIVE_INFINITY): boolean {
    const phase = this.#phase;
    if (phase.kind === 'undecided') {
      const [{ model, memory }, { operations }] = [this.context, this.subject];
      const search = beginSearch(operations, model, memory);
      const shortcuts = new Shortcuts(operations, this.rows, model);
      this.#phase = { kind: 'searching', search, shortcuts };
      return this.#advanceMain(steps, maxWork);
    }
    if (phase.kind === 'searching') return this.#continueSearch(phase, steps, maxWork);
    if (phase.kind !== 'verifying') return false;
    return phase.search.run(Math.max(steps, MIN_VERIFYING_STEPS)) === 'running';
  }

  /** Gives the steps to the main search or to the timeout searches, whichever is due. */
  #advanceInTurns(searches: TimeoutSearches, steps: number): boolean {
    const mainSteps = this.#countMainSteps();
    const isOver = !searches.isRunning && searches.violation === null;
    const { kind } = this.#phase;
    const hasResult = kind === 'ordered' || (kind === 'verifying' && Number.isFinite(mainSteps));
    if (isOver || hasResult) this.#advanceMain(steps);
    else if (mainSteps < searches.dueAt) this.#advanceMain(steps, searches.dueAt);
    else searches.run(steps, mainSteps);

    const order = findOrder(this.#phase);
    if (order !== null && this.#hasDeadlines && this.replay(order) !== null) this.#phase = TOO_LATE;
    const nextSteps = this.#countMainSteps();
    const isDecided =
      this.isRefuted ||
      findOrder(this.#phase) !== null ||
      searches.order !== null ||
      (searches.violation !== null && !searches.isRunning && nextSteps >= searches.dueAt);
    if (!isDecided) return searches.isRunning || Number.isFinite(nextSteps);
    const [phase, { violation }] = [this.#phase, searches];
    if (
      violation?.kind === 'no order' &&
      phase.kind === 'searching' &&
      order === null &&
      !this.isRefuted
    ) {
      phase.search.abandon();
      this.#preferSmallerProof(phase.shortcuts.tryAt(violation.operation));
    }
    this.abandon();
    if (searches.order !== null) {
      this.#phase = { kind: 'ordered', engine: 'search', order: searches.order };
    }
    return false;
  }

  /** The steps of the main search so far. Infinity if it will take no more. */
  #countMainSteps(): number {
    const phase = this.#phase;
    if (phase.kind === 'undecided') return 0;
    const isRunning = hasSearch(phase) && phase.search.status === 'running';
    return isRunning ? phase.search.work : Number.POSITIVE_INFINITY;
  }

  /** Runs the search, and periodically tries shortcuts. Returns true if there is more to do. */
  #continueSearch({ search, shortcuts }: Searching, steps: number, maxWork: number): boolean {
    const status = search.run(steps, shortcuts.nextAttemptAt, maxWork);
    if (status === 'refuted') this.#preferSmallerProof(shortcuts.tryAfterRefutation(search));
    if (status !== 'running') return false;
    const shortcut = search.entered < shortcuts.nextAttemptAt ? null : shortcuts.tryDuring(search);
    if (shortcut !== null) {
      search.abandon();
      this.#phase = this.#followShortcut(shortcut);
    }
    return true;
  }

  /**
   * Replaces the search's proof of the violation with a proof that has fewer operations, if
   * `shortcut` holds one. A new search must first confirm the smaller proof.
   */
  #preferSmallerProof(shortcut: Shortcut | null): void {
    if (shortcut === null) return;
    const phase = this.#followShortcut(shortcut);
    // No step limit is needed: the shortcut already refuted these operations in a few steps.
    if (hasSearch(phase) && phase.search.run(Number.POSITIVE_INFINITY) === 'refuted') {
      this.#phase = phase;
    }
  }

  #followShortcut(shortcut: Shortcut): Phase {
    if (shortcut.kind === 'values') return this.#followDecision('one value', shortcut.decision);
    const { window, orderedUntil } = shortcut;
    const search = new Search(window.model, window.operations, this.context.memory);
    // Finish this short search now. If it waited for the object's next time slice, the time limit
    // could end the check first, and the violation would not be reported.
    search.run(Number.POSITIVE_INFINITY);
    return { kind: 'window', search, window, orderedUntil };
  }

  #followDecision(engine: string, decision: Decision): Phase {
    if (decision.verdict === 'valid') return { kind: 'ordered', engine, order: decision.order };
    const { model, memory } = this.context;
    const culprits = restrictCulprits(pickByIds(this.rows, decision.culprits), decision, model);
    const search = new Search(model, culprits, memory);
    return { kind: 'verifying', search, violation: { engine, decision }, culprits };
  }
}

export function hasSearch(phase: Phase): phase is SearchPhase {
  return 'search' in phase;
}

/** Returns the linearization that was found, or null. */
export function findOrder(phase: Phase): readonly number[] | null {
  if (phase.kind === 'ordered') return phase.order;
  return hasSearch(phase) && phase.search.status === 'found' ? phase.search.order : null;
}

/** The timeout searches do not support a crashed operation that was split into sub-operations. */
function suitsTimeoutSearches(operations: readonly Operation[], model: Model): boolean {
  const crashed = operations.filter(({ outcome }) => outcome === 'info');
  if (crashed.some(({ partOf }) => partOf !== undefined)) return false;
  return crashed.length > 0 || model.monotonic !== undefined;
}

/**
 * Divides a history into objects: one per key, or only one if the model is not per key.
 *
 * @throws HistoryError if an operation is malformed for the model
 */
export function createPartitions(history: Paired, context: CheckContext): Partition[] {
  return splitIntoObjects(history, context.model).map(({ key, rows, candidates }) => {
    return new Partition(new RowSubject(key, history.clock, candidates), rows, context);
  });
}

/** The operations on one object, as engines receive them. `operations` is built on first use. */
class RowSubject implements Subject {
  readonly key: string | null;
  readonly clock: ClockKind;
  readonly #rows: Rows;

  constructor(key: string | null, clock: ClockKind, rows: Rows) {
    this.key = key;
    this.clock = clock;
    this.#rows = rows;
  }

  // `rows` is a getter because a spread skips the getters of a class. With a plain field,
  // `{ ...subject, operations }` would have the new operations but the old rows.
  get rows(): Rows {
    return this.#rows;
  }

  get operations(): readonly Operation[] {
    return this.#rows.list;
  }
}

/** Leaves out failed operations and unanswered reads. */
export function selectCandidates(
  operations: readonly Operation[],
  model: Model,
): readonly Operation[] {
  return operations.filter((operation) => isCandidate(operation, model));
}
