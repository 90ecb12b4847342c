import type { Model } from '../../core/models/model.ts';

/**
 * A result names its model, but not the initial values, and a custom model may reuse a name.
 * Results must stay plain data, for threads and JSON, so their models are kept beside them.
 */
const checkedModels = new WeakMap<object, Model>();

/** @param result the result of a check, or a summary of one */
export function rememberModel(result: object, model: Model | undefined): void {
  if (model !== undefined) checkedModels.set(result, model);
}

/** The model that was checked, with its runtime checks. Undefined for a copy of a result. */
export function recallModel(result: object): Model | undefined {
  return checkedModels.get(result);
}
