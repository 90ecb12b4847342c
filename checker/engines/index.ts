import { isBuiltIn, models, namedModels } from '../models/index.ts';
import type { Model } from '../models/model.ts';
import { counterEngine } from './counter/counter.ts';
import type { Decision, Engine, Subject } from './engine.ts';
import { listAppendEngine } from './list-append/list-append.ts';
import { lockEngine } from './lock/lock.ts';
import { queueEngine } from './queue/queue.ts';
import { decideFromAnyValue, zones } from './register/zones.ts';
import { setEngine } from './set/set.ts';
import { witnessOf } from './witness.ts';

/**
 * All engines except the search, in the order in which they are tried on each object. To add one,
 * create a folder here and add an entry to this list. Witnesses come last, because the others are
 * at least six times as fast, and decide violations too.
 */
export const engines: readonly Engine[] = [
  zones,
  listAppendEngine,
  lockEngine,
  counterEngine,
  queueEngine,
  setEngine,
  ...models.map(witnessOf),
];

/** A decision, and the name of the engine that made it. */
interface EngineDecision {
  readonly engine: string;
  readonly decision: Decision;
}

/**
 * Asks the engines that know the model, one after the other. For a user's own model only the order
 * of the log is tried, because it is verified with the model itself. Engines know models by name,
 * and a user's model may have the name of one of this package. If an object starts with another
 * value than usual, only zones take that into account.
 *
 * @returns null if none of them can decide this history, so that the search has to
 */
export function askEngines(
  subject: Subject,
  model: Model,
  among: readonly Engine[],
): EngineDecision | null {
  const isUsual = namedModels.includes(model);
  const able = among.filter((engine) => engine === zones && isBuiltIn(model));
  for (const engine of isUsual || among.length === 0 ? among : [...able, witnessOf(model)]) {
    if (!engine.models.includes(model.name)) continue;
    const decision =
      engine === zones && model.isInitialUnknown === true
        ? decideFromAnyValue(subject, model)
        : engine.decide(subject, model.init());
    if (decision !== null) return { engine: engine.name, decision };
  }
  return null;
}
