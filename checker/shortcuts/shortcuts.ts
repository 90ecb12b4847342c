import type { Decision } from '../engines/engine.ts';
import type { Operation } from '../history/operation.ts';
import { pickByIds } from '../history/table/positions-by-id.ts';
import type { Rows } from '../history/table/rows.ts';
import type { Simplified } from '../models/hints.ts';
import type { Model } from '../models/model.ts';
import type { Search } from '../search/search.ts';
import { decideByValue } from './one-value.ts';
import { type RefutedWindow, Windows } from './windows.ts';

/** Shortcuts are first tried when the main search has visited this many nodes (`entered`). */
const FIRST_ATTEMPT_AT = 2_000;
/** An attempt at the shortcuts may take this many steps per node that the main search visited. */
const STEPS_PER_CONFIGURATION = 10;
/**
 * The step limit of one attempt at the shortcuts. An attempt cannot be interrupted, so it must be
 * short: this many steps take about a second with a slow model.
 */
const MAX_STEPS = 200_000;
/**
 * If the search refutes at most this many operations, no shortcut is tried afterwards: so few
 * operations are quick to minimize.
 */
const MAX_OPERATIONS_TO_MINIMIZE = 100;

/** Where a search is stuck. */
type Progress = Pick<Search, 'violatingOperation' | 'status' | 'refutedAt'>;

/** The result of a shortcut that decided an object. */
export type Shortcut =
  | { readonly kind: 'values'; readonly decision: Decision }
  | {
      readonly kind: 'window';
      readonly window: RefutedWindow;
      /** The time up to which the search found a linearization before it got stuck. */
      readonly orderedUntil: number;
    };

/**
 * Tries to decide an object whose full search takes long, by searching only parts of its history.
 * One shortcut checks each element of a set or list separately (`one-value.ts`). The other looks
 * for a few consecutive operations that have no linearization from any start state (`windows.ts`).
 */
export class Shortcuts {
  /**
   * The next attempt is due when the main search has visited this many nodes (`Search.entered`).
   * Unlike a timer, this gives the same result on every machine.
   */
  nextAttemptAt: number = FIRST_ATTEMPT_AT;
  readonly #operations: readonly Operation[];
  readonly #rows: Rows;
  readonly #model: Model;
  #windows: Windows | null = null;

  /**
   * @param operations the operations that were passed to the search
   * @param rows all operations on the object
   */
  constructor(operations: readonly Operation[], rows: Rows, model: Model) {
    this.#operations = operations;
    this.#rows = rows;
    this.#model = model;
  }

  /** Tries the shortcuts while the search is running, and schedules the next attempt. */
  tryDuring(search: Search): Shortcut | null {
    const maxSteps = Math.min(this.nextAttemptAt * STEPS_PER_CONFIGURATION, MAX_STEPS);
    this.nextAttemptAt *= 2;
    return this.#tryAll(search, maxSteps);
  }

  /**
   * Looks for a smaller proof of a violation that the search has already found. A shortcut may
   * blame only a few operations, which are much faster to minimize than a long history.
   */
  tryAfterRefutation(search: Search): Shortcut | null {
    if (this.#operations.length <= MAX_OPERATIONS_TO_MINIMIZE) return null;
    if (this.#model.growth === undefined && this.#simplify() === null) return null;
    return this.#tryAll(search, MAX_STEPS);
  }

  /** Looks for a small proof at an answer for which another search has found no order. */
  tryAt({ id, returnAt }: Operation): Shortcut | null {
    const progress = { violatingOperation: id, status: 'refuted', refutedAt: returnAt } as const;
    return this.#tryAll(progress, MAX_STEPS);
  }

  #tryAll(search: Progress, maxSteps: number): Shortcut | null {
    // For lists, first look at short stretches of the history: that gives smaller counterexamples.
    return this.#model.growth === undefined
      ? (this.#tryValues(maxSteps) ?? this.#tryWindows(search, maxSteps))
      : (this.#tryWindows(search, maxSteps) ?? this.#tryValues(maxSteps));
  }

  #tryValues(maxSteps: number): Shortcut | null {
    const decision = decideByValue(this.#operations, this.#model, maxSteps);
    return decision === null ? null : { kind: 'values', decision };
  }

  #tryWindows(search: Progress, maxSteps: number): Shortcut | null {
    const operations = this.#operations;
    const stuckAt = operations.find(({ id }) => id === search.violatingOperation)?.returnAt;
    if (stuckAt === undefined) return null;
    const simpler = this.#simplify();
    this.#windows ??= new Windows(this.#model, simpler?.operations ?? operations, simpler?.states);
    let refuted = this.#windows.refuteUntil(stuckAt, maxSteps);
    // Pruning uses later answers, so a wrong answer after `stuckAt` may be what stopped the search.
    // Look at later operations too.
    if (search.status !== 'refuted') refuted ??= this.#windows.refuteAfter(stuckAt, maxSteps);
    else if (search.refutedAt > stuckAt) {
      refuted ??= this.#windows.refuteUntil(search.refutedAt, maxSteps);
    }
    if (refuted === null) return null;
    const window = simpler === null ? refuted : this.#restoreCulprits(refuted, simpler);
    return { kind: 'window', window, orderedUntil: stuckAt };
  }

  #simplify(): Simplified | null {
    return this.#model.simplify?.(this.#operations, this.#model.init()) ?? null;
  }

  /**
   * Translates violating operations that `model.simplify` rewrote back into the original ones. This
   * can add operations. For example, append(2) was rewritten only because a read returned [1, 2],
   * so that read is needed too.
   */
  #restoreCulprits(window: RefutedWindow, simpler: Simplified): RefutedWindow {
    const ids = simpler.withSources(window.culprits.map(({ id }) => id));
    const culprits = pickByIds(this.#rows, ids);
    const minimal = window.minimal && culprits.length === window.culprits.length;
    return { ...window, culprits, minimal, isSimplified: true };
  }
}
