import type { Json } from '../history/event.ts';
import type { JsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';
import { type Model, REFUSED } from '../models/model.ts';
import { possibleStarts } from '../models/unknown-start.ts';
import { Kinds } from '../search/operation-kinds.ts';

/**
 * Every state that the operations can lead to, in any order and any number of times.
 *
 * @returns null if that takes more steps
 */
export function reachableStates(
  operations: readonly Operation[],
  model: Model,
  maxSteps: number,
): Json[] | null {
  const kinds = new Kinds(model.onlyValuesCount !== true);
  for (const operation of operations) if (!model.isPure(operation)) kinds.of(operation);
  const { examples } = kinds;
  const starts = possibleStarts(model, operations);
  if (starts === null) return null;
  const states = [...starts];
  const known = new Set<JsonKey>(starts.map((state) => model.keyOf(state)));
  let steps = 0;
  // The loop also visits the states that are added meanwhile.
  for (const state of states) {
    steps += examples.length;
    if (steps > maxSteps) return null;
    for (const operation of examples) {
      const next = model.step(state, operation);
      if (next === REFUSED || known.has(model.keyOf(next))) continue;
      known.add(model.keyOf(next));
      states.push(next);
    }
  }
  return states;
}
