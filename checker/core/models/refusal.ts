import type { Operation } from '../history/operation.ts';
import { getOperations } from './answer-readings.ts';
import { isBuiltIn, models } from './index.ts';
import { interpret } from './interpret.ts';
import { KNOWN_OPERATIONS } from './known-operations.ts';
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
    ? models.filter((candidate) => candidate.objection(interpret(candidate, operation)) === null)
    : [];
  const names = others.map((candidate) => candidate.name).join(', ');
  const isOwn = isUnknown && names === '' && !KNOWN_OPERATIONS.has(operation.f);
  const guide = isOwn ? '; for an operation of your own, write a model: docs/write-a-model.md' : '';
  return `${problem}${suggestForms(model, operation)} (model ${model.name}${names === '' ? '' : `; models that take it: ${names}`})${guide}`;
}

/** Names the operations that would accept a write's answer, such as `get-and-put` for `put`. */
function suggestForms(model: Model, operation: Operation): string {
  if (operation.output === undefined || operation.output === false) return '';
  const forms = [...getOperations(model)]
    .filter(
      ([f, { formOf }]) => formOf === operation.f && model.objection({ ...operation, f }) === null,
    )
    .map(([f]) => f);
  return forms.length === 0 ? '' : `, or name the operation ${forms.join(' or ')}`;
}
