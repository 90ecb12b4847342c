import type { Engine, Subject } from '../engines/engine.ts';
import { askEngines } from '../engines/index.ts';
import type { Operation } from '../history/operation.ts';
import { Memory } from '../memory.ts';
import type { Model } from '../models/model.ts';
import { beginSearch } from '../search/begin-search.ts';
import type { Search } from '../search/search.ts';
import type { StepCache } from '../search/step-cache.ts';

/** The context for checking a subset of an object's operations. */
export interface RefuteContext {
  readonly model: Model;
  readonly engines: readonly Engine[];
  readonly subject: Subject;
  readonly memoryLimitBytes: number;
  /** If true, no engine (a fast checker for one model) could decide the whole object. */
  readonly isSearched?: boolean;
  readonly cache?: StepCache | undefined;
  /** Returns true while there is time left. */
  readonly canContinue: () => boolean;
}

/**
 * A subset of at most this many operations goes straight to the general search, if the engines
 * (fast checkers for one model each) could not decide the whole object.
 */
const MAX_OPERATIONS_WITHOUT_ENGINES = 48;
/** The time is checked after this many steps of a search. */
const STEPS_PER_SLICE = 2_000;
/**
 * The default step limit of a search. A counterexample that needs more steps to check would be too
 * hard for a person to follow.
 */
const MAX_STEPS = 10_000_000;

/**
 * Checks `operations` as if they were the whole history. If an engine reports a violation, the
 * search or the model's arithmetic must confirm it.
 *
 * @returns true if they have no linearization, false if they have one, null if a budget runs out
 */
export function isRefuted(
  operations: readonly Operation[],
  context: RefuteContext,
): boolean | null {
  const { model, engines, subject } = context;
  if (context.isSearched === true && operations.length <= MAX_OPERATIONS_WITHOUT_ENGINES)
    return readRefutation(runSearch(operations, context));
  const decided = askEngines({ ...subject, operations }, model, engines);
  if (decided?.decision.verdict === 'valid') return false;
  const culprits = new Set(decided?.decision.culprits);
  const few = operations.filter(({ id }) => decided === null || culprits.has(id));
  if (decided !== null && model.findImpossibleAnswer?.(few)) return true;
  return readRefutation(runSearch(few, context));
}

function readRefutation({ status }: Search): boolean | null {
  return status === 'refuted' ? true : status === 'found' ? false : null;
}

/** Runs a search until it ends or its budget runs out. */
export function runSearch(
  operations: readonly Operation[],
  context: RefuteContext,
  maxSteps: number = MAX_STEPS,
): Search {
  const { model, memoryLimitBytes, cache, canContinue } = context;
  const search = beginSearch(operations, model, new Memory(memoryLimitBytes), { cache });
  for (let steps = 0; steps < maxSteps && canContinue(); steps += STEPS_PER_SLICE) {
    if (search.run(STEPS_PER_SLICE) !== 'running') break;
  }
  search.abandon();
  return search;
}
