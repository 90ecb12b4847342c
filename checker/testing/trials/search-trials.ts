import { check } from '../../check.ts';
import type { Model } from '../../core/models/model.ts';
import { beginSearch } from '../../core/search/search.ts';
import { Memory } from '../../memory.ts';
import { replay } from '../../replay.ts';
import { expectViolatingOperation } from '../brute-force/evidence.ts';
import { tryOrdersUpTo } from '../brute-force/try-orders.ts';
import { outcomeOf, type Trial } from './try-many.ts';

const NARROWED_BYTES = 2 ** 24;

/** Compares the verdict of the search with that of brute force. The fast engines do not run. */
export function searchTrial(model: Model): Trial {
  // The fast engines accept only the original built-in model object, so a copy forces the search.
  const copy = { ...model };
  return ({ paired, expected }) => {
    const { verdict } = check(paired, copy, { minimizingMs: 0 });
    if (verdict !== expected) throw new Error(`expected ${expected}, the search says ${verdict}`);
    return outcomeOf(expected);
  };
}

/**
 * Compares the search with brute force, with pruning enabled from the first step. Normally only a
 * hard search prunes, so small histories would not test the pruning.
 */
export const prunedTrial: Trial = ({ model, spec, operations, subject, answer }) => {
  const relevant = model.relevant?.(subject.operations) ?? subject.operations;
  const search = beginSearch(subject.operations, model, new Memory(NARROWED_BYTES), {
    hardAfter: 1,
  });
  const status = search.run(Number.POSITIVE_INFINITY);
  if (status !== (answer === 'valid' ? 'found' : 'refuted')) {
    throw new Error(`expected ${answer}, the pruned search ended as ${status}`);
  }
  if (status === 'found') {
    const problem = replay(operations, search.order, model);
    if (problem === null) return answer;
    throw new Error(`the order of the pruned search does not replay: ${problem}`);
  }
  if (tryOrdersUpTo(relevant, search.refutedAt, spec)) {
    throw new Error(`the history up to ${search.refutedAt} is linearizable`);
  }
  if (!search.mayStopEarly) expectViolatingOperation(search.violatingOperation, relevant, spec);
  return answer;
};
