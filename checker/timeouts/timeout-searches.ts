import type { Subject } from '../engines/engine.ts';
import type { Json } from '../history/event.ts';
import type { ClockKind, Operation } from '../history/operation.ts';
import type { Memory } from '../memory.ts';
import { isBuiltIn } from '../models/index.ts';
import type { Model } from '../models/model.ts';
import { possibleStarts } from '../models/unknown-start.ts';
import { BestFirstSearch } from './best-first.ts';
import type { Obstacle, TimeoutViolation } from './findings.ts';
import {
  buildSchedule,
  findRegression,
  type Regression,
  type Schedule,
  type Timeouts,
} from './schedule.ts';

/** The searches can be interrupted after this many steps. */
const STEPS_PER_PAUSE = 100;
/** A dive counts as stuck after this many steps without progress. */
const PATIENCE = 200_000;
/** A dive also counts as stuck if it needs more steps than this for each mark, on average. */
const MAX_STEPS_PER_MARK = 300;
/** Searches that are stuck take turns of this many steps. */
const TURN = 20_000;
/** The steps that the main search gets first. It decides most objects, and finds few culprits. */
const HEAD_START = { builtIn: 200_000, builtInPerOperation: 20, custom: 20_000 };
/**
 * The dive comes first for this many operations of a custom model, because the main search keeps
 * every state. The same goes for this many crashed operations: it keeps a bit for each, everywhere.
 */
const MIN_TO_DIVE_FIRST = { custom: 1_000, crashed: 5_000 };
/** The limits on lateness under which sweeps try to refute a history: nanoseconds, or events. */
const LATENESSES: Readonly<Record<ClockKind, readonly number[]>> = {
  time: [0, 1e7, 1e8, 1e9, 5e9, 30e9, 300e9],
  index: [0, 30, 300, 3_000],
};

/**
 * The searches for an object with timeouts, or with numbers that never go back. They take turns
 * with the main search, by steps and not by time, so the same one wins on every machine.
 *
 * First, two answers whose numbers are in the wrong order are a violation. Then a dive looks for an
 * order. While it is stuck, sweeps prove how late a timeout would have to take effect.
 */
export class TimeoutSearches {
  order: readonly number[] | null = null;
  violation: TimeoutViolation | null = null;
  isRunning = true;
  readonly #subject: Subject;
  readonly #model: Model;
  readonly #memory: Memory;
  readonly #timeouts: Timeouts;
  readonly #headStart: number;
  readonly #work: Generator<void>;
  #dive: BestFirstSearch | null = null;
  #sweep: BestFirstSearch | null = null;
  /** The last sweep that found no order, and its limit. */
  #refuted: { readonly search: BestFirstSearch; readonly lateness: number } | null = null;
  #steps = 0;
  /** The steps that were taken while the dive was stuck. The main search gets as many. */
  #stepsStuck = 0;

  constructor(subject: Subject, model: Model, memory: Memory, timeouts: Timeouts) {
    this.#subject = subject;
    this.#model = model;
    this.#memory = memory;
    this.#timeouts = timeouts;
    this.#headStart = chooseHeadStart(subject.operations, model);
    this.#work = this.#decide();
  }

  /**
   * It is the turn of these searches once the main search has taken this many steps. If they have
   * a violation, it is accepted then. Until then, the main search may find a proof with culprits.
   */
  get dueAt(): number {
    if (this.violation?.kind === 'no order') return this.#headStart + PATIENCE + this.#steps;
    if (this.violation !== null) return 0;
    return this.#headStart + TURN * Math.floor(this.#stepsStuck / TURN);
  }

  /** How far the history is explained. Null before the first step. */
  get obstacle(): Obstacle | null {
    const [dive, refuted] = [this.#dive, this.#refuted];
    const [stuckAt, refutedAt] = [dive?.stuckAt ?? null, refuted?.search.stuckAt ?? null];
    if (refuted !== null && refutedAt !== null && refutedAt.returnAt >= (stuckAt?.returnAt ?? 0)) {
      return { operation: refutedAt, order: refuted.search.order, lateness: refuted.lateness };
    }
    return dive && stuckAt && { operation: stuckAt, order: dive.order, lateness: null };
  }

  /** Takes about this many steps, or fewer if `dueAt` moves beyond `mainSteps`. */
  run(steps: number, mainSteps: number): void {
    const endAt = this.#steps + steps;
    while (this.isRunning && this.#steps < endAt && this.dueAt <= mainSteps) {
      if (this.#work.next().done === true) this.abandon();
    }
  }

  abandon(): void {
    this.isRunning = false;
    this.#dive?.abandon();
    this.#sweep?.abandon();
  }

  *#decide(): Generator<void> {
    const [model, timeouts] = [this.#model, this.#timeouts];
    const starts = possibleStarts(model, this.#subject.operations);
    if (starts === null || starts.length === 0) return;
    const operations = this.#simplify();
    const schedule = buildSchedule(operations, model, timeouts);
    const regression = model.monotonic === undefined ? null : findRegression(schedule);
    if (regression !== null) return yield* this.#explainBefore(regression, operations, starts);

    const dive = this.#begin(schedule, starts, 'dive');
    this.#dive = dive;
    const latenesses = this.#listLatenesses();
    let lateness = timeouts.maxLateness;
    for (;;) {
      yield* this.#takeTurn(dive);
      if (this.#conclude(dive, timeouts.maxLateness)) return;
      if (dive.status === 'running' && !isStuck(dive)) continue;
      if (this.#sweep === null) {
        const next = latenesses.shift();
        if (next === undefined && dive.status !== 'running') return;
        if (next === undefined) continue;
        lateness = next;
        const limited = { ...timeouts, maxLateness: lateness };
        const all = this.#subject.operations;
        this.#sweep = this.#begin(buildSchedule(all, model, limited), starts, 'sweep');
      }
      const sweep = this.#sweep;
      yield* this.#takeTurn(sweep);
      if (this.#conclude(sweep, lateness)) return;
      if (sweep.status === 'refuted') this.#refuted = { search: sweep, lateness };
      if (sweep.status === 'gave up') latenesses.length = 0;
      if (sweep.status !== 'running') this.#sweep = null;
    }
  }

  /** A model's simplifications assume that a crashed operation can take effect at any time. */
  #simplify(): readonly Operation[] {
    const [{ operations }, model] = [this.#subject, this.#model];
    if (Number.isFinite(this.#timeouts.maxLateness)) return operations;
    const simpler = model.simplify?.(operations, model.init())?.operations;
    return simpler ?? model.relevant?.(operations) ?? operations;
  }

  /** The limits for sweeps, in rising order. The last is the one that the verdict needs. */
  #listLatenesses(): number[] {
    const { operations, clock } = this.#subject;
    const { givenUpAt, maxLateness } = this.#timeouts;
    const first = operations.find(({ id }) => givenUpAt.has(id));
    const span = first === undefined ? 0 : (operations.at(-1) ?? first).callAt - first.callAt;
    const lower = LATENESSES[clock].filter((one) => one < span);
    return Number.isFinite(maxLateness) ? [maxLateness] : [...lower, maxLateness];
  }

  /** Looks for an order before the regression, to show that it is the first wrong answer. */
  *#explainBefore(
    regression: Regression,
    operations: readonly Operation[],
    starts: readonly Json[],
  ): Generator<void> {
    // Record the violation first, because the time limit may end the dive.
    this.violation = { kind: 'regression', ...regression, order: null };
    const endAt = regression.lower.returnAt;
    const dive = this.#begin(
      buildSchedule(operations, this.#model, this.#timeouts, endAt),
      starts,
      'dive',
    );
    this.#dive = dive;
    while (dive.status === 'running' && !isStuck(dive)) yield* this.#takeTurn(dive);
    if (dive.status === 'found') this.violation = { ...this.violation, order: dive.order };
  }

  #begin(schedule: Schedule, starts: readonly Json[], strategy: 'dive' | 'sweep'): BestFirstSearch {
    return new BestFirstSearch(schedule, this.#model, starts, this.#memory, strategy);
  }

  *#takeTurn(search: BestFirstSearch): Generator<void> {
    const endAt = search.steps + TURN;
    while (search.status === 'running' && search.steps < endAt) {
      const before = search.steps;
      search.runUntil(before + STEPS_PER_PAUSE);
      this.#steps += search.steps - before;
      if (search === this.#sweep || isStuck(search)) this.#stepsStuck += search.steps - before;
      yield;
    }
  }

  /** Records the search's verdict, if it is one for the whole check. */
  #conclude(search: BestFirstSearch, lateness: number): boolean {
    if (search.status === 'found') this.order = search.order;
    if (search.status === 'refuted' && lateness === this.#timeouts.maxLateness) {
      const operation = search.stuckAt as Operation;
      this.violation = { kind: 'no order', operation, order: search.order, lateness };
    }
    return this.order !== null || this.violation !== null;
  }
}

function chooseHeadStart(operations: readonly Operation[], model: Model): number {
  const { length } = operations;
  if (!isBuiltIn(model)) return length < MIN_TO_DIVE_FIRST.custom ? HEAD_START.custom : 0;
  const crashed = operations.reduce((sum, { outcome }) => sum + Number(outcome === 'info'), 0);
  if (crashed >= MIN_TO_DIVE_FIRST.crashed) return 0;
  return HEAD_START.builtIn + HEAD_START.builtInPerOperation * length;
}

function isStuck({ steps, stepsStuck, marksPassed }: BestFirstSearch): boolean {
  return stepsStuck >= PATIENCE || steps >= PATIENCE + MAX_STEPS_PER_MARK * marksPassed;
}
