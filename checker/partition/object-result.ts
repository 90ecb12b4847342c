import { counterexampleOf } from '../counterexample/counterexample.ts';
import type { Subject } from '../engines/engine.ts';
import { isRecordedId, toRecordedIds } from '../history/sub-operations.ts';
import { FAIL, MISMATCH, OK } from '../history/table/outcomes.ts';
import { replay } from '../replay.ts';
import type { PartitionResult } from '../result.ts';
import type { Partition } from './partition.ts';

/** The limits of a check, for its results and messages. */
export interface Limits {
  readonly timeLimitMs: number;
  readonly memoryLimitBytes: number;
  /** Whether the check stopped early because an object has a violation. */
  readonly isStopped: boolean;
  /** Whether the time limit has not been reached. */
  readonly hasTime: () => boolean;
  /**
   * Whether less than this share (0 to 1) of the time for minimizing counterexamples has passed.
   */
  readonly goOn: (share: number) => boolean;
}

/**
 * The `goOn` of {@link Limits}. The time for minimizing begins now.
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
 * Turns the decision about an object into its result. Replays a linearization, and minimizes and
 * explains a violation.
 *
 * @throws Error if the decision is wrong: a linearization fails its replay, or the search finds an
 *   order for an engine's culprits. Both are bugs in this checker, and never become a verdict.
 */
export function resultOfObject(partition: Partition, limits: Limits): PartitionResult {
  const { subject, rows, decided, refuted, search } = partition;
  const { model } = partition.context;
  const { ids, outcomes } = rows;
  let [answered, happened] = [0, 0];
  for (let position = 0; position < rows.length; position++) {
    const outcome = outcomes[position];
    // An operation that stands for several counts once.
    if (outcome === FAIL || !isRecordedId(ids[position] as number)) continue;
    happened += 1;
    if (outcome === OK || outcome === MISMATCH) answered += 1;
  }
  const engine = decided?.engine ?? (refuted === null ? 'search' : 'window');
  const linearization = linearizationOf(partition);
  const problem = linearization === null ? null : replay(rows, linearization, model);
  if (problem !== null) {
    const what = `internal error: the order that the ${engine} found does not replay`;
    throw new Error(`${what}: ${problem}`);
  }
  const isValid = linearization !== null;
  const isRefuted = !isValid && search?.status === 'refuted';
  // Not built by spreading, which is slow for many objects.
  return {
    key: subject.key,
    verdict: isValid ? 'valid' : isRefuted ? 'violation' : 'inconclusive',
    engine,
    operations: happened,
    linearization: linearization === null ? null : toRecordedIds(linearization, rows),
    counterexample: isRefuted ? counterexampleOf(partition, search, limits) : null,
    exhausted: isValid || isRefuted ? null : explainExhausted(partition, limits, answered),
    explained: isValid ? answered : (search?.furthest.event ?? 0),
    answered,
  };
}

function linearizationOf({ subject, decided, search }: Partition): readonly number[] | null {
  if (decided?.decision.verdict === 'valid') return decided.decision.order;
  if (search?.status !== 'found') return null;
  if (decided === null) return search.order;
  const what = `internal error: engine ${decided.engine} refuted operations${whereText(subject)}`;
  throw new Error(`${what} that have the order ${search.order.join(', ')}`);
}

/** What ran out, and how far the check of this object had come. */
function explainExhausted(
  { subject, decided, search }: Partition,
  limits: Limits,
  answered: number,
): string {
  const what =
    search?.status === 'out-of-memory'
      ? `the memory limit of ${limits.memoryLimitBytes} bytes was reached`
      : limits.isStopped
        ? 'the check was stopped at the violation of another object'
        : `the time limit of ${limits.timeLimitMs} ms was reached`;
  const where = whereText(subject);
  if (decided !== null) {
    return `${what} while verifying the violation${where} that the engine ${decided.engine} found`;
  }
  const ordered = search?.furthest.event ?? 0;
  return `${what} after ordering ${ordered} of ${answered} answered operations${where}`;
}

function whereText({ key }: Subject): string {
  return key === null ? '' : ` on key ${JSON.stringify(key)}`;
}
