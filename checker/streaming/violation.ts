import { describeUnexplained } from '../counterexample/explain.ts';
import { acceptPendingAnswers, takePrefix } from '../counterexample/history-until.ts';
import type { Engine } from '../engines/engine.ts';
import type { ClockKind, Operation } from '../history/operation.ts';
import { recordedId } from '../history/sub-operations.ts';
import { ListRows } from '../history/table/rows.ts';
import { visible } from '../history/visible.ts';
import { Memory } from '../memory.ts';
import { modelOfKey } from '../models/index.ts';
import type { Model } from '../models/model.ts';
import { createWording } from '../models/wording.ts';
import { buildObjectResult } from '../partition/object-result.ts';
import { Partition, selectCandidates } from '../partition/partition.ts';
import type { Counterexample } from '../result.ts';
import type { PartitionStream } from './partition-stream.ts';
import type { StreamViolation } from './result.ts';
import type { SegmentStart } from './segment/segment.ts';
import { getStateOperations } from './segment/segment.ts';

/** How many steps a search runs between two checks of the time limit. */
const STEPS_PER_SLICE = 10_000;

/** What is needed to verify a violation and to minimize its counterexample. */
interface ViolationContext {
  readonly model: Model;
  readonly engines: readonly Engine[];
  readonly clock: ClockKind;
  readonly memoryLimitBytes: number;
  readonly timeLimitMs: number;
  /** True until `timeLimitMs` is reached. */
  readonly hasTime: () => boolean;
  /**
   * True if there is still time to confirm and minimize the violation. `share` is the fraction of
   * the time budget that may be used, such as 0.5.
   */
  readonly canContinue: (share: number) => boolean;
}

/**
 * Confirms and explains a violation that a streaming engine found. If the object's whole history is
 * still in memory, it looks for a counterexample. Otherwise it rechecks the operations since the
 * engine's last checkpoint, from each state that was possible there.
 *
 * @throws Error if the operations are linearizable after all, which is a bug in this checker
 */
export function confirmViolation(
  stream: PartitionStream,
  streamContext: ViolationContext,
): StreamViolation {
  const { key, past, engine } = stream;
  const violatingOperation = stream.violatingOperation as Operation;
  const model = acceptPendingAnswers(modelOfKey(streamContext.model, key));
  const context = { ...streamContext, model };
  const untilViolation = (operations: readonly Operation[]) =>
    takePrefix(operations, violatingOperation.returnAt, model);
  const counterexample =
    past === null ? null : findCounterexample(key, untilViolation(past), context);
  if (counterexample !== null) {
    const { explanation, refutedBy } = counterexample;
    return {
      key,
      explanation,
      violatingOperation: recordedId(violatingOperation),
      counterexample,
      refutedBy,
    };
  }
  const { starts } = engine;
  const window = untilViolation(engine.window);
  const isRefuted = starts.every((start) => isRefutedFrom(start, window, key, context));
  const explanation = visible(
    explainSinceCut(violatingOperation, starts.length, window.length, context.clock),
  );
  const refutedBy = isRefuted ? 'search' : null;
  return {
    key,
    explanation,
    violatingOperation: recordedId(violatingOperation),
    counterexample: null,
    refutedBy,
  };
}

/** Makes the counterexample that `check` would give for these operations; null if time runs out. */
function findCounterexample(
  key: string | null,
  operations: readonly Operation[],
  context: ViolationContext,
): Counterexample | null {
  const { model, engines, clock, canContinue, timeLimitMs, memoryLimitBytes } = context;
  const subject = { key, operations: selectCandidates(operations, model), clock };
  const memory = new Memory(memoryLimitBytes);
  const partition = new Partition(subject, new ListRows(operations), { model, engines, memory });
  while (partition.advance(STEPS_PER_SLICE) && canContinue(0.5));
  partition.abandon();
  const limits = {
    timeLimitMs,
    memoryLimitBytes,
    isStopped: false,
    hasTime: context.hasTime,
    canContinue,
  };
  const { verdict, counterexample } = buildObjectResult(partition, limits);
  if (verdict === 'valid') throw contradictionError(operations);
  return counterexample;
}

/**
 * True if the operations in `window` are proven to have no linearization from the state `start`.
 * False if time or memory runs out first.
 */
function isRefutedFrom(
  start: SegmentStart,
  window: readonly Operation[],
  key: string | null,
  context: ViolationContext,
): boolean {
  const partition = createPartitionFrom(start, window, key, context);
  while (partition.advance(STEPS_PER_SLICE) && context.canContinue(1));
  partition.abandon();
  if (partition.outcome?.kind === 'order') throw contradictionError(window);
  return partition.isRefuted;
}

/**
 * Sets up a non-streaming check of the operations in `window`, starting from `state`.
 *
 * The fast engines can only start from the model's initial state. So to start a register at 3, this
 * function prepends write(3). If no single operation produces `state`, the check uses the general
 * search instead of the fast engines.
 */
function createPartitionFrom(
  { state, linearized }: SegmentStart,
  window: readonly Operation[],
  key: string | null,
  { model, engines, clock, memoryLimitBytes }: ViolationContext,
): Partition {
  const memory = new Memory(memoryLimitBytes);
  const left = window.filter(({ id }) => !linearized.has(id));
  const isInitial = model.keyOf(state) === model.keyOf(model.init());
  const leading = isInitial ? [] : (getStateOperations(model)?.reach(state) ?? null);
  if (leading === null || leading.length > 1) {
    const { relevant: _, simplify: __, ...plain } = model;
    const fromState: Model = { ...plain, init: () => state };
    const subject = { key, operations: left, clock };
    return new Partition(subject, new ListRows(left), { model: fromState, engines: [], memory });
  }
  const operations = selectCandidates([...leading, ...left], model);
  const means = { model, engines, memory };
  return new Partition({ key, operations, clock }, new ListRows(operations), means);
}

function contradictionError(operations: readonly Operation[]): Error {
  const ids = operations.map(({ id }) => id).join(', ');
  return new Error(`internal error: operations ${ids} were refuted, but they have an order`);
}

function explainSinceCut(
  violatingOperation: Operation,
  states: number,
  operations: number,
  clock: ClockKind,
): string {
  const { key } = violatingOperation;
  const say = createWording({ key, clock }, 'the object', [violatingOperation]);
  const from = states === 1 ? 'the only state' : `any of the ${states} states`;
  return `${describeUnexplained(violatingOperation, say)}. Everything that returned before it has an order. But no order of the last ${operations} operations leads to this answer, from ${from} that was possible before them. Earlier operations are no longer kept.`;
}
