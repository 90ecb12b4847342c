import type { Operation } from '../history/operation.ts';
import { models } from './index.ts';
import { interpret } from './interpret.ts';
import type { Model } from './model.ts';

/**
 * Says why a model refuses an operation. If it does not know the operation, this names the models
 * that take it, for users who chose the wrong model or none.
 *
 * @param operation as it was recorded
 * @param problem the model's objection
 */
export function describeRefusal(model: Model, operation: Operation, problem: string): string {
  const isUnknown = model.operationNames?.includes(interpret(model, operation).f) === false;
  const others = isUnknown
    ? models.filter((one) => one.objection(interpret(one, operation)) === null)
    : [];
  const names = others.map((one) => one.name).join(', ');
  return `${problem} (model ${model.name}${names === '' ? '' : `; models that take it: ${names}`})`;
}
