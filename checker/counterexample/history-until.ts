import type { Operation } from '../history/operation.ts';
import { isBuiltIn } from '../models/index.ts';
import type { Model } from '../models/model.ts';

/**
 * Returns the history as it was at the time `moment`. Operations that were called later are
 * dropped. An operation that is still pending becomes `info`, but keeps its eventual output. It may
 * or may not have taken effect yet, but if it has, it must produce that output. With this rule,
 * every prefix of a linearizable history is linearizable.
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

/** Copies the operation and makes the copy pending: its outcome is `info`, and it never returns. */
export function toPending(operation: Operation): Operation {
  return { ...operation, outcome: 'info', returnAt: Number.POSITIVE_INFINITY };
}

/**
 * Wraps a custom model so that it can check a prefix of a history. In a prefix, an `info` operation
 * can have an output (see `takePrefix`). Custom models do not expect that, so the wrapper presents
 * such an operation as `ok`.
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
