import { namedModels } from '../../checker/core/models/index.ts';
import { engines } from '../../checker/faster/engines/index.ts';
import { zones } from '../../checker/faster/engines/register/zones.ts';
import { HARD_MODEL, mutateHardHistory } from '../../checker/testing/histories/hard-histories.ts';
import {
  type AppendsPlan,
  drawFewAppends,
} from '../../checker/testing/histories/unread-appends.ts';
import { checkTrial, customModelTrial } from '../../checker/testing/trials/check-trial.ts';
import { engineTrial } from '../../checker/testing/trials/engine-trial.ts';
import { partsTrial } from '../../checker/testing/trials/parts-trial.ts';
import { prunedTrial, searchTrial } from '../../checker/testing/trials/search-trials.ts';
import { streamTrial } from '../../checker/testing/trials/stream-trial.ts';
import { timeoutsTrial } from '../../checker/testing/trials/timeouts-trial.ts';
import type { Seeds, Trial } from '../../checker/testing/trials/try-many.ts';

/** The methods that treat unread appends specially. */
const APPEND_ENGINES = ['search', 'timeouts', 'parts'];

/** A trial for the fuzzer, and the model whose histories it gets. */
export interface Target {
  /** `zones on kv`, `search on set`, `check on lock`. */
  readonly name: string;
  /**
   * An engine's name, `search`, `timeouts`, `parts`, `streaming`, `streaming frontier`, or `check`
   * for all of them together.
   */
  readonly engine: string;
  readonly model: string;
  readonly trial: Trial;
  /** Default: the histories of random clients. */
  readonly draw?: Seeds['draw'];
}

/**
 * For every model that brute force supports:
 *
 * - each of its engines, except `witness`, because random histories have no log indexes;
 * - the search, with and without pruning, and for small contradictions;
 * - the searches for timeouts, with and without a limit on lateness;
 * - streams that verify and forget after every return, also without zones, and streams that build
 *   counterexamples;
 * - `check`, also with the model as a custom model.
 *
 * Every counterexample must prove its violation. The targets for a register also get mutations of
 * hard histories. Those for keys with appends also get histories in which no read sees the order of
 * many appends.
 */
export function fuzzTargets(): Target[] {
  const all = listTargets();
  const hard = all.filter(({ model }) => model === HARD_MODEL);
  const draw = mutateHardHistory;
  return [
    ...all,
    ...hard.map((target) => ({ ...target, name: `${target.name}, hard`, draw })),
    ...listAppendTargets(all, 'kv'),
    ...listAppendTargets(all, 'porcupine-kv'),
  ];
}

function listAppendTargets(all: readonly Target[], model: AppendsPlan['model']): Target[] {
  const draw: Target['draw'] = (chance) => drawFewAppends(model, chance);
  return all
    .filter((target) => target.model === model && APPEND_ENGINES.includes(target.engine))
    .map((target) => ({ ...target, name: `${target.name}, appends`, draw }));
}

function listTargets(): Target[] {
  return namedModels.flatMap((model) => {
    const own = engines.filter(({ name, models }) => {
      return name !== 'witness' && models.includes(model.name);
    });
    const target = (engine: string, trial: Trial, how = ''): Target => {
      return { name: `${engine} on ${model.name}${how}`, engine, model: model.name, trial };
    };
    return [
      ...own.map((engine) => target(engine.name, engineTrial(engine))),
      target('search', searchTrial(model)),
      target('search', prunedTrial, ', pruned'),
      target('timeouts', timeoutsTrial),
      target('parts', partsTrial),
      target('streaming', streamTrial({ keptOperations: 0, cutEvery: 1 })),
      target('streaming', streamTrial(), ', counterexamples'),
      target('check', checkTrial(model)),
      target('check', customModelTrial(model), ', as a custom model'),
      ...(zones.models.includes(model.name) ? [target('streaming frontier', byFrontier)] : []),
    ];
  });
}

const byFrontier = streamTrial({ keptOperations: 0, cutEvery: 1, engines: [] });
