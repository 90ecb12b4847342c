import type { Json } from '../history/event.ts';
import type { Operation } from '../history/operation.ts';
import { recordedId } from '../history/sub-operations.ts';
import { callText } from '../history/text.ts';
import { copyState, isUnchanged, NotJson } from './json-state.ts';
import { type Model, REFUSED } from './model.ts';
import { ModelError } from './model-error.ts';

/**
 * Checks a custom model while it is used. The search relies on two rules: states never change, and
 * different states have different keys. Breaking one, or an error in `init` or `step`, becomes a
 * `ModelError`.
 *
 * Each step gets a copy of the state, which is compared with the original afterwards. Freezing
 * states instead would be slower (`slice` of a frozen array takes V8 twenty times as long), and
 * sloppy-mode code ignores a failed write to a frozen object.
 */
export function checkedModel(model: Model): Model {
  const parts = partsOf(model);
  const { name, init, step, isPure, keyOf } = parts;
  return {
    ...parts,
    init: () =>
      copyResult(
        name,
        () => 'init',
        attempt(name, () => 'init', init),
      ),
    step: (state, operation) => {
      const from = () => `step for ${callText(operation)} of event ${recordedId(operation)}`;
      const copy = copyState(state);
      const next = attempt(name, from, () => step(copy, operation));
      if (!isUnchanged(copy, state)) throw changedState(name, from());
      if (next === REFUSED) return next;
      if (next === copy) return state;
      const after = copyResult(name, from, next);
      if (isPure(operation) && keyOf(after) !== keyOf(state)) throw changedByPure(name, operation);
      return after;
    },
  };
}

/** @param from the part of the model that runs, for the message */
function attempt<T>(model: string, from: () => string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    throw new ModelError(model, `${from()} failed: ${message}`, { cause: error });
  }
}

/** Copies the state that the model returned, so that the model cannot change it later. */
function copyResult(model: string, from: () => string, state: Json): Json {
  try {
    return copyState(state);
  } catch (error) {
    if (!(error instanceof NotJson)) throw error;
    throw new ModelError(model, `${from()} returned ${notJsonText(state, error)}`);
  }
}

function notJsonText(state: unknown, { value, what, instead }: NotJson): string {
  if (state === undefined) return 'nothing. It must return a state.';
  const found = Object.is(value, state) ? what : `a state that contains ${what}`;
  const why = 'states must be JSON values, or different states look equal to the checker';
  return `${found}. Use ${instead}: ${why}.`;
}

function changedState(model: string, from: string): ModelError {
  const instead =
    'Return a new state instead, like [...state, value] or { ...state, [key]: value }.';
  return new ModelError(model, `${from} changed the state that it was given. ${instead}`);
}

function changedByPure(model: string, operation: Operation): ModelError {
  const what = `isPure returned true for ${callText(operation)} of event ${recordedId(operation)}, but step changed the state`;
  return new ModelError(model, `${what}. Return false for operations that can change a state.`);
}

/** Copies a model's members into a plain object, including those that it inherits from a class. */
function partsOf(model: Model): Model {
  const parts: Record<string, unknown> = {};
  for (let at: object = model; Object.getPrototypeOf(at) !== null; at = Object.getPrototypeOf(at)) {
    for (const name of Object.getOwnPropertyNames(at)) {
      if (name in parts) continue;
      const part: unknown = Reflect.get(model, name);
      parts[name] = typeof part === 'function' ? part.bind(model) : part;
    }
  }
  return parts as unknown as Model;
}
