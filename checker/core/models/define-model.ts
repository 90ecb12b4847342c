import type { Json } from '../history/event.ts';
import { type JsonKey, jsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';
import { type Model, REFUSED } from './model.ts';

/** What `defineModel` takes: `name`, `init` and `step`. Everything else is optional. */
export type ModelDefinition<S> = Pick<Model<S>, 'name' | 'init' | 'step'> &
  Partial<Omit<Model<S>, 'name' | 'init' | 'step'>>;

/** What `defineModel` takes if an operation can have several results: `nextStates` for `step`. */
export interface NondeterministicDefinition<S>
  extends Pick<ModelDefinition<S>, 'name' | 'init' | (typeof SHARED_PARTS)[number] | StateParts> {
  /**
   * Returns every state that the operation can lead to with its recorded answer. The list is empty
   * if the answer is impossible in this state.
   */
  nextStates(state: S, operation: Operation): readonly S[];
}

/** The parts of a model that do not depend on what a state is. */
const SHARED_PARTS = [
  'describe',
  'perKey',
  'objection',
  'interpret',
  'explain',
  'describeOperation',
] as const;
type StateParts = 'keyOf' | 'isPure' | 'monotonic' | 'describeState';

/**
 * Defines a model for your own data type, as docs/write-a-model.md shows. A state is a JSON value.
 * `step` must return a new state instead of changing the one it was given.
 *
 * By default each key is a separate object; set `perKey: false` if operations span keys. Use
 * `isPure` to mark read-only operations, which makes checks faster.
 *
 * If an operation can have several results, write `nextStates` instead of `step`.
 *
 * The type of the state is inferred from `init`. If the initial state is too vague, annotate it:
 * `init: (): string[] => []`.
 */
export function defineModel<S>(
  definition: ModelDefinition<S> | NondeterministicDefinition<S>,
): Model {
  if ('nextStates' in definition) return defineModel(trackAllStates(definition));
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

/**
 * The power set construction: the new model's state is the list of all states that are possible.
 */
function trackAllStates<S>(definition: NondeterministicDefinition<S>): ModelDefinition<S[]> {
  const { name, monotonic, describeState } = definition;
  const keyOf = (state: S) => JSON.stringify(definition.keyOf?.(state) ?? jsonKey(state as Json));
  const shared = SHARED_PARTS.filter((part) => definition[part] !== undefined);
  return {
    ...Object.fromEntries(shared.map((part) => [part, definition[part]])),
    name,
    init: () => [definition.init()],
    step: (states, operation) => {
      const byKey = new Map<string, S>();
      for (const state of states) {
        const possible = definition.nextStates(state, operation);
        if (!Array.isArray(possible))
          throw new TypeError('nextStates must return a list of states');
        for (const next of possible) byKey.set(keyOf(next), next);
      }
      return byKey.size === 0
        ? REFUSED
        : [...byKey.keys()].sort().map((key) => byKey.get(key) as S);
    },
    keyOf: (states) => states.map(keyOf).join(),
    // An answered read is not pure here, because it rules out states.
    isPure: (operation) =>
      operation.outcome === 'info' &&
      operation.output === undefined &&
      definition.isPure?.(operation) === true,
    ...(monotonic && {
      monotonic: {
        name: monotonic.name,
        inState: (states) =>
          states.reduce((min, state) => Math.min(min, monotonic.inState(state)), Infinity),
        inAnswer: (operation) => monotonic.inAnswer(operation),
      },
    }),
    ...(describeState && {
      describeState: (states) => states.map((state) => describeState(state)).join(', or '),
    }),
  };
}
