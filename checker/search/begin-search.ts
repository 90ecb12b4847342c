import type { Operation } from '../history/operation.ts';
import type { Memory } from '../memory.ts';
import type { Model } from '../models/model.ts';
import { Search, type SearchOptions } from './search.ts';

/**
 * `model.simplify` is skipped for a history with fewer operations than this, because it rarely pays
 * off there. This limit is ignored if the caller sets the option `hardAfter`.
 */
const MIN_OPERATIONS_TO_SIMPLIFY = 100;

/** Creates a search. First lets the model simplify the operations or drop irrelevant ones. */
export function beginSearch(
  operations: readonly Operation[],
  model: Model,
  memory: Memory,
  options: SearchOptions = {},
): Search {
  const hasStarts = options.starts !== undefined && options.starts.length > 0;
  const isSimple =
    options.hardAfter === undefined && operations.length < MIN_OPERATIONS_TO_SIMPLIFY;
  const simpler =
    hasStarts || isSimple ? null : (model.simplify?.(operations, model.init()) ?? null);
  if (simpler !== null) {
    return new Search(model, simpler.operations, memory, { ...options, knownAt: simpler.knownAt });
  }
  return new Search(model, model.relevant?.(operations) ?? operations, memory, options);
}
