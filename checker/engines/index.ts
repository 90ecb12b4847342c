import { isBuiltIn, models, namedModels } from '../models/index.ts';
import type { Model } from '../models/model.ts';
import { counterEngine } from './counter/counter.ts';
import type { Decision, Engine, Subject } from './engine.ts';
import { listAppendEngine } from './list-append/list-append.ts';
import { lockEngine } from './lock/lock.ts';
import { queueEngine } from './queue/queue.ts';
import { decideFromAnyValue, zones } from './register/zones.ts';
import { setEngine } from './set/set.ts';
import { createWitnessEngine } from './witness.ts';

/**
 * All engines except the search, in the order in which they are tried on each object. To add one,
 * create a folder here and add an entry to this list. The witness engines try the order of the
 * replicated log. They come last because the other engines are at least six times as fast, and also
 * find violations.
 */
export const engines: readonly Engine[] = [
  zones,
  listAppendEngine,
  lockEngine,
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
 * Engines match models by name, but a custom model may reuse a built-in name. So a custom model
 * gets only the witness engine, which verifies its order with the model itself. A built-in model
 * with another initial value also gets `zones`, the only fast engine that supports initial values.
 *
 * @returns null if no engine can decide this history, which leaves it to the search
 */
export function askEngines(
  subject: Subject,
  model: Model,
  among: readonly Engine[],
): EngineDecision | null {
  const isUsual = namedModels.includes(model);
  const able = among.filter((engine) => engine === zones && isBuiltIn(model));
  for (const engine of isUsual || among.length === 0
    ? among
    : [...able, createWitnessEngine(model)]) {
    if (!engine.models.includes(model.name)) continue;
    const decision =
      engine === zones && model.isInitialUnknown === true
        ? decideFromAnyValue(subject, model)
        : engine.decide(subject, model.init());
    if (decision !== null) return { engine: engine.name, decision };
  }
  return null;
}
