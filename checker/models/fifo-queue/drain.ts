import { isList } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { unexpectedValue, wrongType } from '../objections.ts';

/**
 * A drain dequeues until the queue is empty. Others can use the queue meanwhile, so each of its dequeues takes
 * effect by itself between the call and the return, in the order in which the answer lists them.
 */
export function expandDrain(operation: Operation): readonly Operation[] | null {
  const { f, outcome, output } = operation;
  if (f !== 'drain' || outcome !== 'ok') return null;
  const taken = [...(isList(output) ? output : []), null];
  return taken.map((value) => ({ ...operation, f: 'dequeue', output: value }));
}

export function objectionToDrain(operation: Operation): string | null {
  const { outcome, output = null } = operation;
  if (outcome === 'info') {
    return 'expected drain to be answered, because it may have taken any number of values; record each of its dequeues instead';
  }
  if (outcome === 'ok' && output !== null && !isList(output)) {
    return wrongType('the value of an ok drain', 'the list of the values that it took', output);
  }
  return unexpectedValue(operation);
}
