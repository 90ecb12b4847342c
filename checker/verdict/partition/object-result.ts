import type { Operation } from '../../core/history/operation.ts';
import { isRecordedId, recordedId, toRecordedIds } from '../../core/history/sub-operations.ts';
import type { Rows } from '../../core/history/table/rows.ts';
import { ModelError } from '../../core/models/custom-model.ts';
import { isBuiltIn } from '../../core/models/index.ts';
import type { ObjectHistory } from '../../core/models/wording.ts';
import { finish, limitSteps } from '../../core/search/budget.ts';
import type { Subject } from '../../faster/engines/engine.ts';
import { findSmallProof } from '../../faster/shortcuts/shortcuts.ts';
import { buildTimeoutCounterexample, describeObstacle } from '../../faster/timeouts/findings.ts';
import type { Obstacle } from '../../faster/timeouts/obstacle.ts';
import { findOrderBefore, findTimeoutObstacle } from '../../faster/timeouts/timeout-searches.ts';
import type { Counterexample, PartitionResult } from '../../result.ts';
import {
  buildBareCounterexample,
  buildCounterexample,
  type CounterexampleLimits,
} from '../counterexample/counterexample.ts';
import { MAX_FOR_ALL_ORDERS } from '../counterexample/try-all-orders.ts';
import { createValueLookup } from '../counterexample/values-used.ts';
import { searchAll } from '../strategies/searches.ts';
import {
  ContradictionError,
  type FoundOrder,
  type Refutation,
  type StrategyOutcome,
  type Task,
} from '../strategies/strategy.ts';
import type { Partition } from './partition.ts';

/** So few operations are quick to minimize, and need no smaller proof. */
const MAX_OPERATIONS_TO_MINIMIZE = 100;
/**
 * The search gets this many steps to find culprits for a violation that a dive or a sweep found.
 */
const STEPS_FOR_CULPRITS = 400_000;

/** The limits of a check. They bound the work on a counterexample, and appear in messages. */
interface ResultLimits extends CounterexampleLimits {
  readonly timeLimitMs: number;
  /** Whether the check stopped early because an object has a violation. */
  readonly isStopped: boolean;
}

/**
 * Starts the time budget for minimizing counterexamples. Returns a function `hasTime(share)`: for
 * example, `hasTime(0.5)` is true until half of the budget is spent.
 *
 * @param endMs when the whole check must end, on the clock of `nowMs`
 */
export function limitMinimizing(
  minimizingMs: number,
  endMs: number,
  nowMs: () => number,
): (share: number) => boolean {
  const startMs = nowMs();
  const leftMs = Math.min(endMs - startMs, minimizingMs);
  return (share) => nowMs() < startMs + share * leftMs;
}

/**
 * Builds the result for one object. If a linearization was found, it is verified by replaying it.
 * If a violation was found, it is minimized and explained.
 *
 * @throws ContradictionError if a linearization fails its replay, or the culprits have an order
 */
export function buildObjectResult(partition: Partition, limits: ResultLimits): PartitionResult {
  const { subject, rows, outcome: decided, progress } = partition;
  if (decided?.kind === 'order') return buildValidResult(partition, decided);
  const { operations, answered } = countOperations(rows);
  const [outcome, counterexample] =
    decided === null ? [null, null] : explain(partition, decided, limits);
  const result: PartitionResult = {
    key: subject.key,
    verdict: counterexample !== null ? 'violation' : 'inconclusive',
    engine: outcome === null ? (progress.unconfirmed ?? 'search') : nameEngine(outcome),
    operations,
    linearization: null,
    counterexample,
    exhausted: null,
    explained: countOrdered(partition, outcome),
    answered,
  };
  return counterexample === null ? addProgress(result, partition, limits) : result;
}

/**
 * Verifies an object's linearization by replaying it, and builds its result.
 *
 * @throws ContradictionError if the replay fails
 */
export function buildValidResult(
  partition: Partition,
  { engine, order }: FoundOrder,
): PartitionResult {
  const { subject, rows } = partition;
  const problem = partition.replay(order);
  if (problem !== null)
    throw new ContradictionError(`the order that the ${engine} found does not replay: ${problem}`);
  const { operations, answered } = countOperations(rows);
  return {
    key: subject.key,
    verdict: 'valid',
    engine,
    operations,
    linearization: toRecordedIds(order, rows),
    counterexample: null,
    exhausted: null,
    explained: answered,
    answered,
  };
}

function countOperations(rows: Rows): Pick<PartitionResult, 'operations' | 'answered'> {
  let operations = 0;
  let answered = 0;
  for (let position = 0; position < rows.length; position++) {
    const { id, outcome } = rows.at(position);
    // An operation that was split into parts counts once, such as a drain split into dequeues.
    if (outcome === 'fail' || !isRecordedId(id)) continue;
    operations += 1;
    if (outcome !== 'info') answered += 1;
  }
  return { operations, answered };
}

/**
 * Makes the counterexample. The verdict stands even if that fails, unless it shows a contradiction.
 */
function explain(
  partition: Partition,
  decided: Refutation,
  limits: ResultLimits,
): readonly [Refutation, Counterexample] {
  const { subject, rows, context, progress } = partition;
  const task = { subject, rows, context, progress, hasTime: limits.hasTime };
  try {
    const found = improveRefutation(task, decided);
    return found.kind === 'proof'
      ? [found, buildCounterexample(task, found, limits)]
      : [found, buildTimeoutCounterexample(toHistory(partition), found, context.model)];
  } catch (error) {
    if (error instanceof ContradictionError || error instanceof ModelError) throw error;
    return [decided, buildBareCounterexample(partition, decided, error)];
  }
}

function nameEngine(outcome: Refutation): string {
  if (outcome.kind !== 'proof') return outcome.kind === 'regression' ? 'numbers' : 'search';
  return outcome.violation?.engine ?? (outcome.window === undefined ? 'search' : 'window');
}

/** The largest number of answers that one order explained. */
function countOrdered({ subject, progress }: Partition, outcome: StrategyOutcome | null): number {
  if (outcome?.kind === 'proof') return outcome.proof.answersExplained;
  if (outcome?.kind === 'no order') return countAnswersBefore(outcome.operation, subject);
  if (outcome?.kind !== 'regression') return progress.search?.answersExplained ?? 0;
  return outcome.order === null ? 0 : countAnswersBefore(outcome.lower, subject);
}

function countAnswersBefore({ returnAt }: Operation, { operations }: Subject): number {
  return operations.filter(
    (operation) => operation.returnAt < returnAt && isRecordedId(operation.id),
  ).length;
}

/** Adds to an `inconclusive` result which limit was reached, and how far the check had got. */
function addProgress(
  result: PartitionResult,
  partition: Partition,
  limits: ResultLimits,
): PartitionResult {
  const { subject, progress, rows } = partition;
  const what = describeLimit(partition, limits);
  const where = describeKey(subject);
  if (progress.unconfirmed !== undefined) {
    const exhausted = `${what} while verifying the violation${where} that the engine ${progress.unconfirmed} found`;
    return { ...result, exhausted };
  }
  const obstacle = limits.isStopped ? null : findObstacle(partition);
  const before = obstacle === null ? 0 : countAnswersBefore(obstacle.operation, subject);
  const explained = Math.max(result.explained, before);
  const exhausted = `${what} after ordering ${explained} of ${result.answered} answered operations${where}`;
  if (obstacle === null) return { ...result, exhausted };
  const unexplained = {
    operation: recordedId(obstacle.operation),
    linearizedPrefix: toRecordedIds(obstacle.order, rows),
    explanation: describeObstacle(toHistory(partition), obstacle, partition.context.model),
  };
  return { ...result, exhausted, explained, unexplained };
}

/** Returns the obstacle of the search that got furthest. */
function findObstacle({ progress }: Partition): Obstacle | null {
  const obstacle = findTimeoutObstacle(progress);
  const { search } = progress;
  const operation = search?.furthest.violatingOperation;
  if (search === undefined || operation === undefined || search.answersExplained === 0)
    return obstacle;
  if (obstacle !== null && obstacle.operation.returnAt >= operation.returnAt) return obstacle;
  return { operation, order: search.longestOrder, lateness: null };
}

/** Only a lack of memory makes all searches end by themselves without a verdict. */
function describeLimit({ hasGivenUp }: Partition, limits: ResultLimits): string {
  if (hasGivenUp) return `the memory limit of ${limits.memoryLimitBytes} bytes was reached`;
  return limits.isStopped
    ? 'the check was stopped at the violation of another object'
    : `the time limit of ${limits.timeLimitMs} ms was reached`;
}

function toHistory({ subject: { key, clock }, operations }: Partition): ObjectHistory {
  return { key, clock, operations };
}

function describeKey({ key }: Subject): string {
  return key === null ? '' : ` on key ${JSON.stringify(key)}`;
}

/**
 * Returns a refutation that explains more than the one which decided the object, or else that one.
 */
function improveRefutation(task: Task, found: Refutation): Refutation {
  const { hasTime } = task;
  if (!hasTime()) return found;
  if (found.kind === 'regression') {
    return { ...found, order: findOrderBefore(task, found.lower, hasTime) };
  }
  if (found.kind === 'no order') {
    const small = findSmallProof(task, found.operation.id, found.operation.returnAt);
    if (small !== null) return small;
    const outcome = finish(searchAll(task), limitSteps(STEPS_FOR_CULPRITS, hasTime));
    return outcome?.kind === 'proof' ? improveRefutation(task, outcome) : found;
  }
  const { operations, proof } = found;
  const { model } = task.context;
  const max = isBuiltIn(model) && model.startsFor ? MAX_FOR_ALL_ORDERS : MAX_OPERATIONS_TO_MINIMIZE;
  if (found.violation || found.window || operations.length <= max) return found;
  // Without a lookup of values, minimizing can remove only reads.
  const keepsWrites = isBuiltIn(model) && createValueLookup(model, operations) === null;
  const mayHelp = keepsWrites || model.growth || model.simplify?.(operations, model.init());
  return (mayHelp && findSmallProof(task, proof.violatingOperation, proof.refutedAt)) || found;
}
