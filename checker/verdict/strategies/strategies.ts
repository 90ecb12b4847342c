import { isBuiltIn } from '../../core/models/index.ts';
import { searchEachValue, searchWindows } from '../../faster/shortcuts/shortcuts.ts';
import {
  compareNumbers,
  dive,
  isStuck,
  suitsTimeouts,
  sweep,
} from '../../faster/timeouts/timeout-searches.ts';
import { tryFirst } from './first-try.ts';
import { searchAll, useEngines } from './searches.ts';
import type { Strategy, Task } from './strategy.ts';

const NEVER = Number.POSITIVE_INFINITY;
/** The share of a strategy that keeps its turn until it is done. */
const ALONE = Number.POSITIVE_INFINITY;
/** Most objects need fewer steps of the search, and never see another strategy. */
const USUAL_SEARCH_STEPS = 30_000;

/**
 * All that is tried on an object. The strategies take turns, and the first outcome counts. If
 * several are due, the first in this list goes first. "From events to a verdict" in
 * `checker/README.md` says what each decides.
 */
export const strategies: readonly Strategy[] = [
  { name: 'engines', decide: useEngines, startsAfter: () => 0, share: () => ALONE },
  { name: 'first try', decide: tryFirst, startsAfter: () => 0, share: () => ALONE },
  {
    name: 'search',
    decide: searchAll,
    startsAfter: (task) => (findHeadStart(task) === 0 ? 1 : 0),
    share: () => 1,
  },
  // It watches the search for a while before its first attempt.
  {
    name: 'windows',
    decide: searchWindows,
    startsAfter: () => USUAL_SEARCH_STEPS / 2,
    share: () => 0.25,
  },
  {
    name: 'one value',
    decide: searchEachValue,
    startsAfter: () => USUAL_SEARCH_STEPS,
    share: () => 0.25,
  },
  { name: 'numbers', decide: compareNumbers, startsAfter: findHeadStart, share: () => ALONE },
  {
    name: 'dive',
    decide: dive,
    startsAfter: findHeadStart,
    share: ({ progress }) => (isStuck(progress.dive) ? 0.5 : ALONE),
  },
  {
    name: 'sweep',
    decide: sweep,
    startsAfter: (task) => findHeadStart(task) + 1,
    share: () => 0.5,
  },
];

/**
 * The steps that the search gets before the strategies for timeouts, because it finds few culprits.
 * It gets none where it needs much memory: it keeps every state of a custom model, and a bit for
 * each info operation in every configuration.
 */
function findHeadStart(task: Task): number {
  if (!suitsTimeouts(task)) return NEVER;
  const { operations } = task.subject;
  if (!isBuiltIn(task.context.model)) return operations.length < 1_000 ? 20_000 : 0;
  const info = operations.reduce((sum, { outcome }) => sum + Number(outcome === 'info'), 0);
  return info < 5_000 ? 200_000 + 20 * operations.length : 0;
}
