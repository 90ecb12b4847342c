import type { Operation } from '../history/operation.ts';
import { isBuiltIn, models } from './index.ts';
import { interpret } from './interpret.ts';
import type { Model } from './model.ts';

/**
 * Formats the error for an operation that a model rejects. If the model does not support the
 * operation at all, the message lists the models that do, in case the user chose the wrong one.
 *
 * @param operation as it was recorded
 * @param problem the result of `model.objection`
 */
export function describeRefusal(model: Model, operation: Operation, problem: string): string {
  const isUnknown =
    isBuiltIn(model) && model.operations?.has(interpret(model, operation).f) === false;
  const others = isUnknown
    ? models.filter((one) => one.objection(interpret(one, operation)) === null)
    : [];
  const names = others.map((one) => one.name).join(', ');
  return `${problem} (model ${model.name}${names === '' ? '' : `; models that take it: ${names}`})`;
}
