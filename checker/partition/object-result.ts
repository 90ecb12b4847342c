import {
  buildCounterexample,
  type CounterexampleLimits,
} from '../counterexample/counterexample.ts';
import type { Subject } from '../engines/engine.ts';
import type { Operation } from '../history/operation.ts';
import { isRecordedId, recordedId, toRecordedIds } from '../history/sub-operations.ts';
import { FAIL, MISMATCH, OK } from '../history/table/outcomes.ts';
import type { ObjectHistory } from '../models/wording.ts';
import type { Counterexample, PartitionResult } from '../result.ts';
import {
  buildTimeoutCounterexample,
  describeObstacle,
  type Obstacle,
} from '../timeouts/findings.ts';
import { findOrder, hasSearch, type Partition, type Phase } from './partition.ts';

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
 * @throws Error if a linearization fails its replay, or if the search can order the operations that
 *   an engine blamed for a violation. Both are bugs in this checker, and must not become a verdict.
 */
export function buildObjectResult(partition: Partition, limits: ResultLimits): PartitionResult {
  const { subject, rows, phase } = partition;
  const { ids, outcomes } = rows;
  let [answered, happened] = [0, 0];
  for (let position = 0; position < rows.length; position++) {
    const outcome = outcomes[position];
    // An operation that was split into parts counts once, such as a drain split into dequeues.
    if (outcome === FAIL || !isRecordedId(ids[position] as number)) continue;
    happened += 1;
    if (outcome === OK || outcome === MISMATCH) answered += 1;
  }
  const engine = nameEngine(phase);
  const linearization = findLinearization(partition);
  const problem = linearization === null ? null : partition.replay(linearization);
  if (problem !== null) {
    const what = `internal error: the order that the ${engine} found does not replay`;
    throw new Error(`${what}: ${problem}`);
  }
  const isValid = linearization !== null;
  const counterexample = findCounterexample(partition, limits);
  // The fields are listed one by one, because a spread is slow for a history with many keys.
  const result: PartitionResult = {
    key: subject.key,
    verdict: isValid ? 'valid' : counterexample !== null ? 'violation' : 'inconclusive',
    engine,
    operations: happened,
    linearization: linearization === null ? null : toRecordedIds(linearization, rows),
    counterexample,
    exhausted: null,
    explained: isValid ? answered : countOrdered(partition),
    answered,
  };
  return result.verdict === 'inconclusive' ? addProgress(result, partition, limits) : result;
}

function findCounterexample(partition: Partition, limits: ResultLimits): Counterexample | null {
  const { phase, context } = partition;
  if (phase.kind === 'refuted') {
    return buildTimeoutCounterexample(toHistory(partition), phase.violation, context.model);
  }
  const isRefuted = hasSearch(phase) && partition.isRefuted;
  return isRefuted ? buildCounterexample(partition, phase, limits) : null;
}

function nameEngine(phase: Phase): string {
  if (phase.kind === 'ordered') return phase.engine;
  if (phase.kind === 'verifying') return phase.violation.engine;
  if (phase.kind === 'refuted' && phase.violation.kind === 'regression') return 'numbers';
  return phase.kind === 'window' ? 'window' : 'search';
}

function findLinearization({ subject, phase }: Partition): readonly number[] | null {
  const order = findOrder(phase);
  if (order === null || phase.kind !== 'verifying') return order;
  const what = `engine ${phase.violation.engine} refuted operations${describeKey(subject)}`;
  throw new Error(`internal error: ${what} that have the order ${order.join(', ')}`);
}

/** Returns how far the main search got: the largest number of answers that one order explained. */
function countOrdered({ phase, subject }: Partition): number {
  if (phase.kind !== 'refuted') return hasSearch(phase) ? phase.search.furthest.event : 0;
  const { violation } = phase;
  if (violation.kind === 'no order') return countAnswersBefore(violation.operation, subject);
  return violation.order === null ? 0 : countAnswersBefore(violation.lower, subject);
}

function countAnswersBefore({ returnAt }: Operation, { operations }: Subject): number {
  return operations.filter((one) => one.returnAt < returnAt && isRecordedId(one.id)).length;
}

/** Adds to an `inconclusive` result which limit was reached, and how far the check had got. */
function addProgress(
  result: PartitionResult,
  partition: Partition,
  limits: ResultLimits,
): PartitionResult {
  const { subject, phase, rows } = partition;
  const what = describeLimit(partition, limits);
  const where = describeKey(subject);
  if (phase.kind === 'verifying') {
    const exhausted = `${what} while verifying the violation${where} that the engine ${phase.violation.engine} found`;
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
function findObstacle({ phase, timeoutSearches }: Partition): Obstacle | null {
  const obstacle = timeoutSearches?.obstacle ?? null;
  if (phase.kind !== 'searching') return obstacle;
  const operation = phase.search.furthest.violatingOperation ?? null;
  if (operation === null || phase.search.furthest.event === 0) return obstacle;
  if (obstacle !== null && obstacle.operation.returnAt >= operation.returnAt) return obstacle;
  return { operation, order: phase.search.longestOrder, lateness: null };
}

/** Only a lack of memory makes all searches end by themselves without a verdict. */
function describeLimit({ hasEnded }: Partition, limits: ResultLimits): string {
  if (hasEnded) return `the memory limit of ${limits.memoryLimitBytes} bytes was reached`;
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
