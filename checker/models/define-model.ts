import type { Json } from '../history/event.ts';
import { type JsonKey, jsonKey } from '../history/json.ts';
import type { Model } from './model.ts';

/** What `defineModel` takes: `name`, `init` and `step`. Everything else is optional. */
export type ModelDefinition<S> = Pick<Model<S>, 'name' | 'init' | 'step'> &
  Partial<Omit<Model<S>, 'name' | 'init' | 'step'>>;

/**
 * Defines a model for your own data type. A state is a JSON value. `step` must return a new state
 * instead of changing the one it was given; a check reports a model that breaks this rule.
 *
 * By default each key is a separate object; set `perKey: false` if operations span keys. Use
 * `isPure` to mark read-only operations, which makes checks faster.
 *
 * @example
 * ```ts
 * import { defineModel, REFUSED } from 'splitbrain/checker';
 *
 * const maxRegister = defineModel({
 *   name: 'max-register',
 *   init: () => 0,
 *   step: (max, { f, input, output, outcome }) => {
 *     if (f === 'write') return Math.max(max, Number(input));
 *     return outcome !== 'ok' || output === max ? max : REFUSED;
 *   },
 *   isPure: ({ f }) => f === 'read',
 * });
 * ```
 *
 * The type of the state is inferred from `init`. If the initial state is too vague, annotate it:
 * `init: (): string[] => []`.
 */
export function defineModel<S>(definition: ModelDefinition<S>): Model {
  const model: Model<S> = {
    describe: definition.name,
    perKey: true,
    keyOf: (state: S): JsonKey => jsonKey(state as Json),
    isPure: () => false,
    objection: () => null,
    ...definition,
  };
  // The cast is safe: every state that the model receives came from its own `init` or `step`.
  return model as unknown as Model;
}
