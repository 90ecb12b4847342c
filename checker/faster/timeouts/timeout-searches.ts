import type { ClockKind, Operation } from '../../core/history/operation.ts';
import { possibleStarts } from '../../core/models/unknown-start.ts';
import { finish } from '../../core/search/budget.ts';
import {
  type SharedSearches,
  STEPS_PER_YIELD,
  type Task,
  type Work,
} from '../../verdict/strategies/strategy.ts';
import { BestFirstSearch } from './best-first.ts';
import type { Obstacle } from './obstacle.ts';
import { buildSchedule, findRegression, type InfoOperations, type Schedule } from './schedule.ts';

/** A dive counts as stuck after this many steps without progress. */
const PATIENCE = 200_000;
/** A dive also counts as stuck if it needs more steps than this for each mark, on average. */
const MAX_STEPS_PER_MARK = 300;
/** The limits on lateness under which sweeps try to refute a history: nanoseconds, or events. */
const LATENESSES: Readonly<Record<ClockKind, readonly number[]>> = {
  time: [0, 1e7, 1e8, 1e9, 5e9, 30e9, 300e9],
  index: [0, 30, 300, 3_000],
};

/**
 * Whether the object has timeouts, or numbers that never go back. These searches do not support a
 * info operation that was split into sub-operations.
 */
export function suitsTimeouts({ subject, context }: Task): boolean {
  if (context.timeouts === undefined) return false;
  const infos = subject.operations.filter(({ outcome }) => outcome === 'info');
  if (infos.some(({ partOf }) => partOf !== undefined)) return false;
  return infos.length > 0 || context.model.monotonic !== undefined;
}

/** Two answers whose numbers are in the wrong order are a violation, whatever the timeouts did. */
export function* compareNumbers(task: Task): Work {
  if (task.context.model.monotonic === undefined) return null;
  const regression = findRegression(scheduleSimplified(task));
  if (regression !== null) return { kind: 'regression', ...regression, order: null };
  yield task.subject.operations.length;
  return null;
}

/** Looks for an order in which timeouts take effect early, or never. */
export function* dive(task: Task): Work {
  const search = begin(task, scheduleSimplified(task), 'dive');
  if (search === null) return null;
  task.progress.dive = search;
  return yield* decideWith(search, getTimeouts(task).maxLateness);
}

/**
 * Proves how late a timeout would have to take effect. Under the user's limit, that is a verdict.
 */
export function* sweep(task: Task): Work {
  const { operations } = task.subject;
  const timeouts = getTimeouts(task);
  for (const lateness of listLatenesses(task)) {
    const limited = { ...timeouts, maxLateness: lateness };
    const search = begin(task, buildSchedule(operations, task.context.model, limited), 'sweep');
    const outcome = search && (yield* decideWith(search, lateness));
    if (search === null || outcome?.kind !== 'no order' || lateness === timeouts.maxLateness) {
      return outcome;
    }
    task.progress.sweep = { search, lateness };
  }
  return null;
}

export function isStuck(search: BestFirstSearch | undefined): boolean {
  if (search === undefined) return false;
  const { steps, stepsStuck, marksPassed } = search;
  return stepsStuck >= PATIENCE || steps >= PATIENCE + MAX_STEPS_PER_MARK * marksPassed;
}

/**
 * An order that explains all answers before this one, if a dive finds one without getting stuck.
 */
export function findOrderBefore(
  task: Task,
  { returnAt }: Operation,
  hasTime: () => boolean,
): readonly number[] | null {
  const search = begin(task, scheduleSimplified(task, returnAt), 'dive');
  const outcome = search && finish(decideWith(search, 0), () => !isStuck(search) && hasTime());
  return outcome?.kind === 'order' ? outcome.order : null;
}

/** How far the dive or the sweeps have explained the history. */
export function findTimeoutObstacle({ dive, sweep }: SharedSearches): Obstacle | null {
  const stuckAt = dive?.stuckAt ?? null;
  const refutedAt = sweep?.search.stuckAt;
  if (sweep && refutedAt && refutedAt.returnAt >= (stuckAt?.returnAt ?? 0)) {
    return { operation: refutedAt, order: sweep.search.order, lateness: sweep.lateness };
  }
  return dive && stuckAt ? { operation: stuckAt, order: dive.order, lateness: null } : null;
}

function* decideWith(search: BestFirstSearch, lateness: number): Work {
  try {
    for (let before = 0; search.runUntil(before + STEPS_PER_YIELD) === 'running'; ) {
      yield search.steps - before;
      before = search.steps;
    }
  } finally {
    search.abandon();
  }
  if (search.status === 'found') return { kind: 'order', engine: 'search', order: search.order };
  if (search.status !== 'refuted') return null;
  const operation = search.stuckAt as Operation;
  return { kind: 'no order', operation, order: search.order, lateness };
}

function begin(
  { subject, context: { model, memory } }: Task,
  schedule: Schedule,
  strategy: 'dive' | 'sweep',
): BestFirstSearch | null {
  const starts = possibleStarts(model, subject.operations);
  if (starts === null || starts.length === 0) return null;
  return new BestFirstSearch(schedule, model, starts, memory, strategy);
}

function scheduleSimplified(task: Task, endAt?: number): Schedule {
  const { operations } = task.subject;
  const { model } = task.context;
  const timeouts = getTimeouts(task);
  // A model's simplifications assume that an info operation can take effect at any time.
  const simpler = Number.isFinite(timeouts.maxLateness)
    ? operations
    : (model.simplify?.(operations, model.init())?.operations ?? model.relevant?.(operations));
  return buildSchedule(simpler ?? operations, model, timeouts, endAt);
}

/** The limits for sweeps, in rising order. The last is the one that the verdict needs. */
function listLatenesses(task: Task): number[] {
  const { operations, clock } = task.subject;
  const { givenUpAt, maxLateness } = getTimeouts(task);
  const first = operations.find(({ id }) => givenUpAt.has(id));
  const span = first === undefined ? 0 : (operations.at(-1) ?? first).callAt - first.callAt;
  const lower = LATENESSES[clock].filter((lateness) => lateness < span);
  return Number.isFinite(maxLateness) ? [maxLateness] : [...lower, maxLateness];
}

function getTimeouts({ context }: Task): InfoOperations {
  return context.timeouts as InfoOperations;
}
