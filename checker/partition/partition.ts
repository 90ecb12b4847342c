import type { Engine, Subject } from '../engines/engine.ts';
import { askEngines, type EngineDecision } from '../engines/index.ts';
import type { ClockKind, Operation } from '../history/operation.ts';
import type { Paired } from '../history/pairing.ts';
import { positionsById } from '../history/table/positions-by-id.ts';
import type { Rows } from '../history/table/rows.ts';
import type { Memory } from '../memory.ts';
import { modelOfKey } from '../models/index.ts';
import type { Model, Simplified } from '../models/model.ts';
import { beginSearch } from '../search/begin-search.ts';
import { Search } from '../search/search.ts';
import { decideByValue } from '../shortcuts/one-value.ts';
import { type Refuted, Windows } from '../shortcuts/windows.ts';
import { isCandidate, objectsOf } from './objects.ts';
import { restrictCulprits } from './restrict-culprits.ts';

/**
 * The search verifies an engine's culprits in slices of at least this many steps, so usually in a
 * single one. With shorter slices the speed of the machine would decide which of several violations
 * is reported.
 */
const CULPRITS_WORK = 10_000;

/** A search that has entered this many configurations is hard. */
const LOOK_AFTER = 2_000;
/** The work for small contradictions, per configuration that the search has entered. */
const PART_STEPS = 10;
/** With a slow model of one's own, this takes about a second. The time is not checked meanwhile. */
const MAX_PART_STEPS = 200_000;

/** More operations whose simpler form was refuted take too long to minimize as they were recorded. */
const MAX_TO_MINIMIZE = 100;

/** What the partitions of one check share. */
export interface CheckContext {
  readonly model: Model;
  readonly memory: Memory;
  /** Tried before the search, in this order. */
  readonly engines: readonly Engine[];
}

/**
 * The operations on one object, and the progress of deciding them. First the engines are asked. If
 * one of them finds a violation, the search verifies its culprits. If none can decide, the search
 * decides the whole object.
 */
export class Partition {
  readonly subject: Subject;
  /** All operations in the order of their calls, including failed ones. */
  readonly rows: Rows;
  /** The decision of an engine; null if none could decide, or none has been asked yet. */
  decided: EngineDecision | null = null;
  /** Searches an engine's culprits, or else the whole object; null if not needed, or not yet. */
  search: Search | null = null;
  /** A part of the object that has no order by itself; null if none was found. */
  refuted: Refuted | null = null;
  /** With `refuted`: the search had found an order for everything that returned before this moment. */
  orderedUntil: number = Number.NEGATIVE_INFINITY;
  readonly context: CheckContext;
  #windows: Windows | null = null;
  #lookAfter = LOOK_AFTER;

  constructor(subject: Subject, rows: Rows, context: CheckContext) {
    this.subject = subject;
    this.rows = rows;
    const model = modelOfKey(context.model, subject.key);
    this.context = model === context.model ? context : { ...context, model };
  }

  /** `rows` as a list. */
  get operations(): readonly Operation[] {
    return this.rows.list;
  }

  /** Whether it is certain that there is no linearization. */
  get isRefuted(): boolean {
    return this.search?.status === 'refuted';
  }

  /** Continues for about this many steps of the search. @returns whether there is more to do */
  advance(work: number): boolean {
    this.search ??= this.#begin();
    const least = this.decided === null ? 0 : CULPRITS_WORK;
    if (this.search === null) return false;
    // Parts are looked at after a fixed amount of work, however it was sliced. So every machine finds the same part.
    const status = this.search.run(
      Math.max(work, least),
      this.decided === null ? this.#lookAfter : undefined,
    );
    if (this.decided !== null) return status === 'running';
    if (status === 'running') {
      if (this.search.entered >= this.#lookAfter) this.#tryParts(this.search);
      return true;
    }
    const isLong = this.subject.operations.length > MAX_TO_MINIMIZE;
    const hasParts = this.context.model.growth !== undefined || this.#simplified !== null;
    if (status === 'refuted' && isLong && this.refuted === null && hasParts) {
      this.#explainByParts(this.search);
    }
    return false;
  }

  /** Looks for a few operations that have no order, after the search has refuted all of them. */
  #explainByParts(search: Search): void {
    this.#tryParts(search);
    // It was refuted in few steps before.
    this.search?.run(Number.POSITIVE_INFINITY);
    if (this.isRefuted) return;
    this.search = search;
    this.decided = null;
    this.refuted = null;
  }

  get #simplified(): Simplified | null {
    const { model } = this.context;
    return model.simplify?.(this.subject.operations, model.init()) ?? null;
  }

  /** Looks at parts of a history that is hard to search as a whole. */
  #tryParts(search: Search): void {
    // After a refutation, this is the last chance to find a few operations that show it.
    const isLast = search.status === 'refuted';
    const maxSteps = isLast
      ? MAX_PART_STEPS
      : Math.min(this.#lookAfter * PART_STEPS, MAX_PART_STEPS);
    this.#lookAfter *= 2;
    // A window has fewer operations than all on one value of a list.
    const hasWindowFirst = this.context.model.growth !== undefined;
    if (hasWindowFirst && this.#tryWindows(search, maxSteps)) return;
    if (this.#tryValues(search, maxSteps)) return;
    if (!hasWindowFirst) this.#tryWindows(search, maxSteps);
  }

  /** @returns whether that decided the object */
  #tryValues(search: Search, maxSteps: number): boolean {
    const decision = decideByValue(this.subject.operations, this.context.model, maxSteps);
    if (decision === null) return false;
    search.abandon();
    this.decided = { engine: 'one value', decision };
    this.search = this.#begin();
    return true;
  }

  /** @returns whether some window has no order */
  #tryWindows(search: Search, maxSteps: number): boolean {
    const { model, memory } = this.context;
    const { operations } = this.subject;
    const stuckAt = operations.find(({ id }) => id === search.violatingOperation)?.returnAt;
    if (stuckAt === undefined) return false;
    const simpler = this.#simplified;
    this.#windows ??= new Windows(model, simpler?.operations ?? operations, simpler?.states);
    let refuted = this.#windows.refuteUntil(stuckAt, maxSteps);
    // The search may have stopped long before the answer that no order can reach.
    if (search.status !== 'refuted') refuted ??= this.#windows.refuteAfter(stuckAt, maxSteps);
    else if (search.refutedAt > stuckAt) {
      refuted ??= this.#windows.refuteUntil(search.refutedAt, maxSteps);
    }
    if (refuted === null) return false;
    this.orderedUntil = stuckAt;
    this.refuted = simpler === null ? refuted : this.#withSources(refuted, simpler);
    search.abandon();
    this.search = new Search(this.refuted.model, this.refuted.operations, memory);
    // It was refuted in few steps before. If the time ran out now, the violation would be lost.
    this.search.run(Number.POSITIVE_INFINITY);
    return true;
  }

  #withSources(refuted: Refuted, simpler: Simplified): Refuted {
    const culprits = this.ofIds(simpler.withSources(refuted.culprits.map(({ id }) => id)));
    const minimal = refuted.minimal && culprits.length === refuted.culprits.length;
    return { ...refuted, culprits, minimal, isSimplified: true };
  }

  /**
   * The operations with these ids, in the order of their calls. Creates no objects for the others.
   */
  ofIds(wanted: readonly number[]): readonly Operation[] {
    const placeOf = positionsById(this.rows.ids.subarray(0, this.rows.length));
    const positions = Int32Array.from(new Set(wanted), placeOf).sort();
    return this.rows.pick(positions).list;
  }

  /** The operations that an engine refuted; null if none found a violation. */
  get engineCulprits(): readonly Operation[] | null {
    const decision = this.decided?.decision;
    return decision?.verdict === 'violation' ? this.ofIds(decision.culprits) : null;
  }

  /** Stops the search if it is still running. */
  abandon(): void {
    this.search?.abandon();
  }

  #begin(): Search | null {
    const { model, memory, engines } = this.context;
    this.decided ??= askEngines(this.subject, model, engines);
    if (this.decided?.decision.verdict === 'valid') return null;
    const { engineCulprits, decided } = this;
    if (engineCulprits === null) return beginSearch(this.subject.operations, model, memory);
    return new Search(model, restrictCulprits(engineCulprits, decided, model), memory);
  }
}

/**
 * Divides a history into objects: one per key, or only one if the model is not per key.
 *
 * @throws HistoryError if an operation is malformed for the model
 */
export function partitionsOf(history: Paired, context: CheckContext): Partition[] {
  return objectsOf(history, context.model).map(({ key, rows, candidates }) => {
    return new Partition(new RowSubject(key, history.clock, candidates), rows, context);
  });
}

/** A subject that creates its list of operations only when it is needed. */
class RowSubject implements Subject {
  readonly key: string | null;
  readonly clock: ClockKind;
  readonly #rows: Rows;

  constructor(key: string | null, clock: ClockKind, rows: Rows) {
    this.key = key;
    this.clock = clock;
    this.#rows = rows;
  }

  // These are getters on the prototype, so that `{ ...subject, operations }` does not copy the old
  // rows.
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
