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
import type { Rows } from '../history/table/rows.ts';
import type { Memory } from '../memory.ts';
import { modelOfKey } from '../models/index.ts';
import type { Model } from '../models/model.ts';
import { beginSearch } from '../search/begin-search.ts';
import { Search } from '../search/search.ts';
import { type Shortcut, Shortcuts } from '../shortcuts/shortcuts.ts';
import type { RefutedWindow } from '../shortcuts/windows.ts';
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
}

/**
 * How far the check of one object has got. Three methods can decide an object:
 *
 * - An *engine* is a fast checker for one model. Engines are tried first.
 * - The *search* tries orders of the operations, as Porcupine does.
 * - A *shortcut* interrupts a slow search to check small parts of the history on their own.
 *
 * Each arrow is a possible change of `kind`:
 *
 *     waiting ──an engine decides──▶ ordered or verifying
 *        │
 *        └────▶ searching ──a shortcut decides──▶ ordered, verifying or window
 */
export type Phase =
  /** Work on the object has not started. */
  | { readonly kind: 'waiting' }
  /** An engine found a linearization. */
  | { readonly kind: 'ordered'; readonly engine: string; readonly order: readonly number[] }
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

/** The part of a history that belongs to one object, and how far its check has got. */
export class Partition {
  readonly subject: Subject;
  /** All operations in the order of their calls, including failed ones. */
  readonly rows: Rows;
  readonly context: CheckContext;
  #phase: Phase = WAITING;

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

  /** Whether it is certain that there is no linearization. */
  get isRefuted(): boolean {
    return hasSearch(this.#phase) && this.#phase.search.status === 'refuted';
  }

  /** Runs the search for roughly `steps` steps. Returns true if there is more to do. */
  advance(steps: number): boolean {
    const phase = this.#phase;
    switch (phase.kind) {
      case 'waiting':
        this.#phase = this.#begin();
        return this.advance(steps);
      case 'searching':
        return this.#continueSearch(phase, steps);
      case 'verifying':
        return phase.search.run(Math.max(steps, MIN_VERIFYING_STEPS)) === 'running';
      case 'ordered':
      case 'window':
        return false;
    }
  }

  /** Stops the search if it is still running. */
  abandon(): void {
    if (hasSearch(this.#phase)) this.#phase.search.abandon();
  }

  #begin(): Phase {
    const { model, memory, engines } = this.context;
    const decided = askEngines(this.subject, model, engines);
    if (decided !== null) return this.#followDecision(decided.engine, decided.decision);
    const { operations } = this.subject;
    const search = beginSearch(operations, model, memory);
    return { kind: 'searching', search, shortcuts: new Shortcuts(operations, this.rows, model) };
  }

  /** Runs the search, and periodically tries shortcuts. Returns true if there is more to do. */
  #continueSearch({ search, shortcuts }: Searching, steps: number): boolean {
    const status = search.run(steps, shortcuts.nextAttemptAt);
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
  return phase.kind !== 'waiting' && phase.kind !== 'ordered';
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
