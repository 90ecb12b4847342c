import type { Operation } from '../history/operation.ts';
import type { Memory } from '../memory.ts';
import type { Model } from '../models/model.ts';
import { Search, type SearchOptions } from './search.ts';

/**
 * A history with fewer operations than this is not simplified, because that rarely pays off. The
 * limit does not apply if the caller sets `hardAfter`.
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
