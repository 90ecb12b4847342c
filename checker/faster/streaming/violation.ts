import type { ClockKind, Operation } from '../../core/history/operation.ts';
import { recordedId } from '../../core/history/sub-operations.ts';
import { ListRows } from '../../core/history/table/rows.ts';
import { visible } from '../../core/history/visible.ts';
import { modelOfKey } from '../../core/models/index.ts';
import type { Model } from '../../core/models/model.ts';
import { printPhrase } from '../../core/models/phrase.ts';
import { createWording } from '../../core/models/wording.ts';
import { Memory } from '../../memory.ts';
import type { Counterexample } from '../../result.ts';
import type { CounterexampleLimits } from '../../verdict/counterexample/counterexample.ts';
import { describeUnexplained } from '../../verdict/counterexample/explain.ts';
import { acceptPendingAnswers, takePrefix } from '../../verdict/counterexample/history-until.ts';
import { buildObjectResult } from '../../verdict/partition/object-result.ts';
import { Partition, selectCandidates } from '../../verdict/partition/partition.ts';
import { ContradictionError } from '../../verdict/strategies/strategy.ts';
import type { Engine, Subject } from '../engines/engine.ts';
import type { PartitionStream } from './partition-stream.ts';
import type { StreamViolation } from './result.ts';
import { getStateOperations, type SegmentStart } from './segment/segment.ts';

/** How many steps a search runs between two checks of the time limit. */
const STEPS_PER_SLICE = 10_000;

/** What is needed to verify a violation and to minimize its counterexample. */
interface ViolationContext extends CounterexampleLimits {
  readonly model: Model;
  readonly engines: readonly Engine[];
  readonly clock: ClockKind;
  readonly timeLimitMs: number;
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
  const found = { key, violatingOperation: recordedId(violatingOperation), counterexample };
  if (counterexample !== null) {
    return {
      ...found,
      explanation: counterexample.explanation,
      refutedBy: counterexample.refutedBy,
    };
  }
  const { starts } = engine;
  const window = untilViolation(engine.window);
  const isRefuted = starts.every((start) => isRefutedFrom(start, window, key, context));
  const explanation = visible(
    explainSinceCut(violatingOperation, starts.length, window.length, context.clock),
  );
  return { ...found, explanation, refutedBy: isRefuted ? 'search' : null };
}

/** Makes the counterexample that `check` would give for these operations; null if time runs out. */
function findCounterexample(
  key: string | null,
  operations: readonly Operation[],
  context: ViolationContext,
): Counterexample | null {
  const subject = {
    key,
    operations: selectCandidates(operations, context.model),
    clock: context.clock,
  };
  const partition = decide(subject, operations, context, 0.5);
  const { verdict, counterexample } = buildObjectResult(partition, {
    ...context,
    isStopped: false,
  });
  if (verdict === 'valid') throw contradictionError(operations);
  return counterexample;
}

/**
 * True if the operations in `window` are proven to have no linearization from the state `start`.
 * False if time or memory runs out first.
 */
function isRefutedFrom(
  { state, linearized }: SegmentStart,
  window: readonly Operation[],
  key: string | null,
  context: ViolationContext,
): boolean {
  const { model, engines, clock } = context;
  const left = window.filter(({ id }) => !linearized.has(id));
  const isInitial = model.keyOf(state) === model.keyOf(model.init());
  // The engines know only the model's initial state. To start a register at 3, write(3) goes first.
  const leading = isInitial ? [] : (getStateOperations(model)?.reach(state) ?? null);
  const { relevant: _, simplify: __, ...plain } = model;
  const [operations, means] =
    leading === null || leading.length > 1
      ? [left, { model: { ...plain, init: () => state }, engines: [] }]
      : [selectCandidates([...leading, ...left], model), { model, engines }];
  const partition = decide({ key, operations, clock }, operations, { ...context, ...means }, 1);
  if (partition.outcome?.kind === 'order') throw contradictionError(window);
  return partition.isRefuted;
}

/** Lets the strategies work until this share of the time for a counterexample is used up. */
function decide(
  subject: Subject,
  all: readonly Operation[],
  context: ViolationContext,
  share: number,
): Partition {
  const { model, engines, canContinue } = context;
  const memory = new Memory(context.memoryLimitBytes);
  const partition = new Partition(subject, new ListRows(all), { model, engines, memory });
  while (partition.advance(STEPS_PER_SLICE) && canContinue(share));
  partition.abandon();
  return partition;
}

function contradictionError(operations: readonly Operation[]): Error {
  const ids = operations.map(({ id }) => id).join(', ');
  return new ContradictionError(`operations ${ids} were refuted, but they have an order`);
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
  return `${printPhrase(describeUnexplained(violatingOperation, say))}. Everything that returned before it has an order. But no order of the last ${operations} operations leads to this answer, from ${from} that was possible before them. Earlier operations are no longer kept.`;
}
