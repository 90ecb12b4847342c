import type { Json } from '../history/event.ts';
import type { Operation } from '../history/operation.ts';
import { Memory } from '../memory.ts';
import type { Model } from '../models/model.ts';
import { beginSearch } from '../search/begin-search.ts';
import type { Search } from '../search/search.ts';

const MEMORY_BYTES = 16 * 1024 ** 2;
const STEPS_PER_SLICE = 200;

/** A search that has ended or run out of steps, and the number of steps that it took. */
interface PartialSearch {
  readonly search: Search;
  readonly steps: number;
}

/**
 * Looks for a linearization of some of an object's operations. Preparing the search counts as one
 * step per operation.
 */
export function searchPart(
  operations: readonly Operation[],
  model: Model,
  maxSteps: number,
  starts: readonly Json[] = [],
): PartialSearch {
  const search = beginSearch(operations, model, new Memory(MEMORY_BYTES), { starts });
  let steps = operations.length + starts.length;
  while (steps < maxSteps && search.run(STEPS_PER_SLICE) === 'running') steps += STEPS_PER_SLICE;
  search.abandon();
  return { search, steps };
}
