import type { Operation } from '../../core/history/operation.ts';
import { compareRecorded } from '../../core/history/sub-operations.ts';
import { isBuiltIn } from '../../core/models/index.ts';
import type { Model } from '../../core/models/model.ts';

/**
 * Returns the prefix of the history up to the time `moment`. If the history is linearizable, so is
 * this prefix.
 *
 * A write that is still pending at `moment` is treated as `info`. It keeps its recorded
 * output: if it takes effect, it must produce that output.
 *
 * @param hasReturned tells which operations count as completed at `moment`
 */
export function takePrefix(
  operations: readonly Operation[],
  moment: number,
  model: Model,
  hasReturned: (operation: Operation) => boolean = ({ returnAt }) => returnAt <= moment,
): Operation[] {
  const history: Operation[] = [];
  for (const operation of operations) {
    if (operation.callAt > moment) continue;
    if (operation.outcome === 'info' || hasReturned(operation)) history.push(operation);
    // Keep a running operation only if it can change the state. Nothing depends on a running read.
    else if (operation.outcome === 'ok' && !model.isPure(operation))
      history.push(toPending(operation));
  }
  return history;
}

/** Returns the prefix of the history that ends with the answer to `last`. */
export function takeUntilAnswer(
  operations: readonly Operation[],
  last: Operation,
  model: Model,
): Operation[] {
  return takePrefix(
    operations,
    last.returnAt,
    model,
    (operation) => compareReturns(operation, last) <= 0,
  );
}

/** Orders operations by their answers. At equal times, the earlier call comes first. */
export function compareReturns(a: Operation, b: Operation): number {
  return a.returnAt - b.returnAt || compareRecorded(a, b);
}

/** When the last answer to these operations arrived. */
export function findLastReturn(operations: readonly Operation[]): number {
  const answers = operations.map(({ returnAt }) => returnAt).filter(Number.isFinite);
  return answers.reduce((a, b) => Math.max(a, b), Number.NEGATIVE_INFINITY);
}

/** Returns a copy of the operation as `info`: its outcome is unknown, and it never returns. */
export function toPending(operation: Operation): Operation {
  return { ...operation, outcome: 'info', returnAt: Number.POSITIVE_INFINITY };
}

/**
 * Adapts a custom model to histories that `takePrefix` has cut short. There, a write that was still
 * running is `info` but has an output. Custom models do not expect that, so the adapter passes the
 * write on as `ok`.
 */
export function acceptPendingAnswers(model: Model): Model {
  if (isBuiltIn(model)) return model;
  return {
    ...model,
    step: (state, operation) => {
      const hasAnswer = operation.outcome === 'info' && operation.output !== undefined;
      return model.step(state, hasAnswer ? { ...operation, outcome: 'ok' } : operation);
    },
  };
}
