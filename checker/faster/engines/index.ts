import { isBuiltIn, models, namedModels } from '../../core/models/index.ts';
import type { Model } from '../../core/models/model.ts';
import { counterEngine } from './counter/counter.ts';
import type { Decision, Engine, Subject } from './engine.ts';
import { listAppendEngine } from './list-append/list-append.ts';
import { queueEngine } from './queue/queue.ts';
import { decideFromAnyValue, zones } from './register/zones.ts';
import { setEngine } from './set/set.ts';
import { createWitnessEngine } from './witness.ts';

/**
 * All engines except the search, in the order in which they are tried on each object. To add one,
 * create a folder here and add an entry to this list.
 *
 * A witness engine tests the order in which the replicated log applied the operations. Witness
 * engines come last, because they cannot find violations and are at least six times slower.
 */
export const engines: readonly Engine[] = [
  zones,
  listAppendEngine,
  counterEngine,
  queueEngine,
  setEngine,
  ...models.map(createWitnessEngine),
];

/** A decision, and the name of the engine that made it. */
interface EngineDecision {
  readonly engine: string;
  readonly decision: Decision;
}

/**
 * Tries each engine that supports the model, and returns the first decision.
 *
 * An engine lists its models by name, but the name alone is not trusted:
 *
 * - A custom model may reuse a built-in name. It gets only the `witness` engine, which is safe for
 *   any model: it replays the operations in the order of the store's replicated log.
 * - A built-in model may have a non-default initial value. It gets `witness` and the register
 *   engine `zones`, and the counter's engine if the value is known. The others assume the default.
 *
 * @returns null if no engine can decide this history, which leaves it to the search
 */
export function askEngines(
  subject: Subject,
  model: Model,
  among: readonly Engine[],
  hasTime?: () => boolean,
): EngineDecision | null {
  const isUsual = namedModels.includes(model);
  const able = among.filter(
    (engine) =>
      isBuiltIn(model) &&
      (engine === zones || (engine === counterEngine && !model.isInitialUnknown)),
  );
  for (const engine of isUsual || among.length === 0
    ? among
    : [...able, createWitnessEngine(model)]) {
    if (!engine.models.includes(model.name)) continue;
    const decision =
      engine === zones && model.isInitialUnknown === true
        ? decideFromAnyValue(subject, model)
        : engine.decide(subject, model.init(), hasTime);
    if (decision !== null) return { engine: engine.name, decision };
  }
  return null;
}
