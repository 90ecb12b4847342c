import type { Json } from '../../core/history/event.ts';
import type { JsonKey } from '../../core/history/json.ts';
import type { Operation } from '../../core/history/operation.ts';
import { type Model, REFUSED } from '../../core/models/model.ts';

/**
 * Returns a model in which these info operations can take effect at any time, and any number of
 * times. It allows more than `model`, so what it refutes is refuted. Its search is much smaller,
 * because it need not remember which info operations are used up.
 *
 * Its state is the list of all states that are possible, or null if there are too many.
 *
 * @param countSteps is told how often `model` was asked
 */
export function repeatInfos(
  model: Model,
  infos: readonly Operation[],
  starts: readonly Json[],
  countSteps: (steps: number) => void,
): Model {
  const { name, describe, perKey, objection, keyOf } = model;
  const repeated = new Set(infos);
  const maxStates = starts.length + 2 * repeated.size;
  const applyAll = <T>(all: readonly T[], apply: (item: T) => Json | typeof REFUSED) =>
    all.map(apply).flatMap((next) => (next === REFUSED ? [] : [[keyOf(next), next] as const]));
  const successors = new Map<JsonKey, readonly (readonly [JsonKey, Json])[]>();
  const step: Model['step'] = (before, operation) => {
    if (before === null || repeated.has(operation)) return before;
    const states = new Map(
      applyAll(before as readonly Json[], (earlier) => model.step(earlier, operation)),
    );
    // The loop also visits the states that it adds.
    for (const [key, state] of states) {
      if (states.size > maxStates) return null;
      countSteps(successors.has(key) ? 1 : infos.length);
      const after = successors.get(key) ?? applyAll(infos, (info) => model.step(state, info));
      successors.set(key, after);
      for (const [name, next] of after) states.set(name, next);
    }
    return states.size === 0 ? REFUSED : [...states.values()];
  };
  return {
    name,
    describe,
    perKey,
    objection,
    step,
    init: () => starts,
    keyOf: (states) =>
      JSON.stringify((states as readonly Json[] | null)?.map(keyOf).sort() ?? null),
    // A read rules out states.
    isPure: () => false,
    relevant: (operations) => operations.filter((operation) => !repeated.has(operation)),
  };
}
