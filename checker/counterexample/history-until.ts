import type { Operation } from '../history/operation.ts';
import { isBuiltIn } from '../models/index.ts';
import type { Model } from '../models/model.ts';

/**
 * Returns the prefix of the history up to `moment`. Later calls are dropped. A pending operation
 * becomes `info` but keeps its answer: it may have taken effect already, and if so, with that
 * answer. So every prefix of a linearizable history is linearizable.
 *
 * @param hasReturned says whether an operation that was called by `moment` has also returned
 */
export function takePrefix(
  operations: readonly Operation[],
  moment: number,
  model: Model,
  hasReturned: (operation: Operation) => boolean = ({ returnAt }) => returnAt <= moment,
): Operation[] {
  const history: Operation[] = [];
  for (const one of operations) {
    if (one.callAt > moment) continue;
    if (one.outcome === 'info' || hasReturned(one)) history.push(one);
    // Pending read-only operations are dropped, because no other operation depends on them.
    else if (one.outcome === 'ok' && !model.isPure(one)) history.push(toPending(one));
  }
  return history;
}

/** Returns a copy of the operation that is still pending: `info`, with no return. */
export function toPending(operation: Operation): Operation {
  return { ...operation, outcome: 'info', returnAt: Number.POSITIVE_INFINITY };
}

/**
 * Adapts a model to `takePrefix`, whose `info` operations can have an answer. Built-in models
 * check that answer. Custom models do not expect one, so they see such an operation as `ok`.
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
