import type { ClockKind, Operation } from '../../core/history/operation.ts';
import type { Paired } from '../../core/history/paired.ts';
import { ListRows, type Rows } from '../../core/history/table/rows.ts';
import { modelOfKey } from '../../core/models/index.ts';
import type { Model } from '../../core/models/model.ts';
import type { Subject } from '../../faster/engines/engine.ts';
import { findDeadline } from '../../faster/timeouts/schedule.ts';
import { suitsTimeouts } from '../../faster/timeouts/timeout-searches.ts';
import { replay } from '../../replay.ts';
import { strategies as allStrategies } from '../strategies/strategies.ts';
import type {
  CheckContext,
  SharedSearches,
  Strategy,
  StrategyOutcome,
  Task,
  Work,
} from '../strategies/strategy.ts';
import { orderWrittenOnce } from '../strategies/written-once.ts';
import { indexObjects, isCandidate } from './objects.ts';

/** A strategy at work on one object. */
interface Runner {
  readonly strategy: Strategy;
  /**
   * Its start, plus its steps divided by its share. The lowest goes next. Infinity when it has
   * ended.
   */
  position: number;
  work?: Work;
}

/** The objects of a check. It asks for each only once. */
export type Partitions = Pick<readonly Partition[], 'length' | 'at'>;

/** The part of a history that belongs to one object. It lets the strategies take turns on it. */
export class Partition implements Task {
  readonly subject: Subject;
  readonly rows: Rows;
  readonly context: CheckContext;
  readonly progress: SharedSearches = {};
  outcome: StrategyOutcome | null = null;
  /** True if all strategies have ended without an outcome. */
  hasGivenUp = false;
  /** The check sets this before the first time slice. */
  hasTime = (): boolean => true;
  readonly #strategies: readonly Strategy[];
  #runners: Runner[] = [];

  constructor(
    subject: Subject,
    rows: Rows,
    context: CheckContext,
    strategies: readonly Strategy[] = allStrategies,
  ) {
    this.subject = subject;
    this.rows = rows;
    const model = modelOfKey(context.model, subject.key);
    this.context = model === context.model ? context : { ...context, model };
    this.#strategies = strategies;
  }

  get operations(): readonly Operation[] {
    return this.rows.list;
  }

  /** Whether it is certain that there is no linearization. */
  get isRefuted(): boolean {
    return this.outcome !== null && this.outcome.kind !== 'order';
  }

  /** Decides the object if it is too simple to need the strategies. Returns whether it was. */
  decideAtOnce(): boolean {
    const order = orderWrittenOnce(this);
    if (order !== null && !this.#isTooLate(order)) this.outcome = order;
    return this.outcome !== null;
  }

  /** Works for roughly this many steps. Returns true if there is more to do. */
  advance(steps: number): boolean {
    for (let left = steps; left > 0 && this.outcome === null; ) {
      const runner = this.#chooseRunner();
      if (runner === undefined) {
        this.hasGivenUp = true;
        return false;
      }
      runner.work ??= runner.strategy.decide(this);
      const { done, value } = runner.work.next();
      if (done === true) {
        runner.position = Number.POSITIVE_INFINITY;
        if (value !== null && !this.#isTooLate(value)) this.outcome = value;
      } else {
        runner.position += value / runner.strategy.share(this);
        left -= value;
      }
    }
    if (this.outcome !== null) this.abandon();
    return this.outcome === null;
  }

  /** Stops the strategies, and frees their memory. */
  abandon(): void {
    for (const { work } of this.#runners) work?.return(null);
    this.#runners = [];
  }

  /** Says why an order is no linearization of the object. Returns null if it is one. */
  replay(order: readonly number[]): string | null {
    const { model, timeouts } = this.context;
    if (timeouts === undefined || !this.#hasDeadlines) return replay(this.rows, order, model);
    const limited = this.operations.map((operation) => {
      return operation.outcome === 'info'
        ? { ...operation, returnAt: findDeadline(operation, timeouts) }
        : operation;
    });
    return replay(new ListRows(limited), order, model);
  }

  get #hasDeadlines(): boolean {
    return Number.isFinite(this.context.timeouts?.maxLateness) && suitsTimeouts(this);
  }

  /** Only the strategies for timeouts know the user's limit on lateness. */
  #isTooLate(outcome: StrategyOutcome): boolean {
    return outcome.kind === 'order' && this.#hasDeadlines && this.replay(outcome.order) !== null;
  }

  #chooseRunner(): Runner | undefined {
    let next: Runner | undefined;
    // Nothing comes before position 0, so an object that an engine decides never meets the others.
    for (let i = 0; i < this.#strategies.length && next?.position !== 0; i++) {
      const strategy = this.#strategies[i] as Strategy;
      const runner = this.#runners[i] ?? { strategy, position: strategy.startsAfter(this) };
      this.#runners[i] = runner;
      if (runner.position < (next?.position ?? Number.POSITIVE_INFINITY)) next = runner;
    }
    return next;
  }
}

/**
 * Divides a history into objects: one per key, or only one if the model is not per key. `at`
 * creates each partition on demand.
 *
 * @throws HistoryError if an operation is malformed for the model
 */
export function indexPartitions(history: Paired, context: CheckContext): Partitions {
  const { keys, getObject } = indexObjects(history, context.model);
  const at = (object: number) => {
    const { key, rows, candidates } = getObject(object);
    return new Partition(new RowSubject(key, history.clock, candidates), rows, context);
  };
  return { length: keys.length, at };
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
