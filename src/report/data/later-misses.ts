import { READ_NAMES } from '../../../checker/core/models/known-operations.ts';
import { VALUE_MODELS } from '../../run/findings/answers/anomaly.ts';
import { findKeyProblems } from '../../run/findings/answers/misses.ts';
import type { CheckSummary } from '../../run/findings/check-summary.ts';
import { describePromise } from '../../run/findings/promise.ts';
import { MAX_KEYS, pairNear } from './history-anomaly.ts';
import type { ReportedOperation } from './operations.ts';
import type { PageData } from './page-data.ts';

/**
 * Marks the answers that lack an earlier write as wrong. The check of a key blames only the first.
 *
 * @param operations all of the history, even if the page has only some
 */
export function markLaterMisses(
  data: PageData,
  check: CheckSummary | null,
  operations: readonly ReportedOperation[],
): PageData {
  const hasValues = check !== null && VALUE_MODELS.includes(check.model);
  if (!hasValues || !describePromise(check).isLinearizability) return data;
  const ids = new Set(
    check.counterexamples.slice(0, MAX_KEYS).flatMap((counterexample) => {
      const { pairs, isWhole } = pairNear(operations, counterexample);
      const { misses } = findKeyProblems([...pairs.values()], READ_NAMES);
      // The write that explains an answer may be among the operations that were not compared.
      const certain = misses.filter(({ source }) => isWhole || source !== undefined);
      const calls = new Set(certain.map(({ sighting }) => sighting.call));
      return [...pairs].flatMap(([id, { call }]) => (calls.has(call) ? id : []));
    }),
  );
  const later = data.operations.index.flatMap((id, at) => (ids.has(id) ? at : []));
  return { ...data, wrong: [...new Set([...data.wrong, ...later])] };
}
