import {
  buildCounterexample,
  type CounterexampleLimits,
} from '../counterexample/counterexample.ts';
import type { Subject } from '../engines/engine.ts';
import { isRecordedId, toRecordedIds } from '../history/sub-operations.ts';
import { FAIL, MISMATCH, OK } from '../history/table/outcomes.ts';
import { replay } from '../replay.ts';
import type { PartitionResult } from '../result.ts';
import { hasSearch, type Partition, type Phase } from './partition.ts';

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
  const { model } = partition.context;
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
  const problem = linearization === null ? null : replay(rows, linearization, model);
  if (problem !== null) {
    const what = `internal error: the order that the ${engine} found does not replay`;
    throw new Error(`${what}: ${problem}`);
  }
  const isValid = linearization !== null;
  const isRefuted = hasSearch(phase) && partition.isRefuted;
  // The fields are listed one by one, because a spread is slow for a history with many keys.
  return {
    key: subject.key,
    verdict: isValid ? 'valid' : isRefuted ? 'violation' : 'inconclusive',
    engine,
    operations: happened,
    linearization: linearization === null ? null : toRecordedIds(linearization, rows),
    counterexample: isRefuted ? buildCounterexample(partition, phase, limits) : null,
    exhausted: isValid || isRefuted ? null : explainExhausted(partition, limits, answered),
    explained: isValid ? answered : countOrdered(phase),
    answered,
  };
}

function nameEngine(phase: Phase): string {
  if (phase.kind === 'ordered') return phase.engine;
  if (phase.kind === 'verifying') return phase.violation.engine;
  return phase.kind === 'window' ? 'window' : 'search';
}

function findLinearization({ subject, phase }: Partition): readonly number[] | null {
  if (phase.kind === 'ordered') return phase.order;
  if (phase.kind === 'waiting' || phase.search.status !== 'found') return null;
  if (phase.kind !== 'verifying') return phase.search.order;
  const what = `engine ${phase.violation.engine} refuted operations${describeKey(subject)}`;
  throw new Error(`internal error: ${what} that have the order ${phase.search.order.join(', ')}`);
}

/** Returns how far the search got: the largest number of answers that one order explained. */
function countOrdered(phase: Phase): number {
  return hasSearch(phase) ? phase.search.furthest.event : 0;
}

/** Says which limit was reached, and how far the check of this object had got. */
function explainExhausted(
  { subject, phase }: Partition,
  limits: ResultLimits,
  answered: number,
): string {
  const what =
    hasSearch(phase) && phase.search.status === 'out-of-memory'
      ? `the memory limit of ${limits.memoryLimitBytes} bytes was reached`
      : limits.isStopped
        ? 'the check was stopped at the violation of another object'
        : `the time limit of ${limits.timeLimitMs} ms was reached`;
  const where = describeKey(subject);
  if (phase.kind === 'verifying') {
    return `${what} while verifying the violation${where} that the engine ${phase.violation.engine} found`;
  }
  return `${what} after ordering ${countOrdered(phase)} of ${answered} answered operations${where}`;
}

function describeKey({ key }: Subject): string {
  return key === null ? '' : ` on key ${JSON.stringify(key)}`;
}
