import { GUARANTEE_ENGINE } from '../../../checker/guarantees/result.ts';
import { paired } from '../../../checker/history/operations.ts';
import {
  type Consistency,
  check,
  checkTransactions,
  type HistoryEvent,
  type Model,
} from '../../../checker/index.ts';
import { collectModelWords, type ModelWords } from '../../../checker/models/model-words.ts';
import type { WorkloadTraits } from '../../../workloads/own/own.ts';
import type { OwnOperations } from '../../../workloads/own/own-operations.ts';
import { findAnswer } from '../../../workloads/pair-events.ts';
import { messageOf, UsageError } from '../../base/errors.ts';
import { nodeName } from '../../base/network.ts';
import { type CheckSummary, summaryOf } from '../findings/check-summary.ts';
import { summarizeWrongAnswer } from '../findings/guarantee-summary.ts';

/**
 * Checks a history and keeps what `verdict.json` shows of the result: every violation, earliest
 * first.
 */
export function checkEvents(
  events: readonly HistoryEvent[],
  model: string | Model,
  consistency?: Consistency,
): CheckSummary {
  const result =
    consistency === undefined
      ? check(events, model, { stopAtViolation: false })
      : checkTransactions(events, { consistency });
  return summaryOf(result, (operation) => answeredAtNs(events, operation));
}

/** @throws UsageError that names the user's file, if its model fails */
export function checkOwnEvents(
  events: readonly HistoryEvent[],
  { file, model }: OwnOperations,
): CheckSummary {
  try {
    return checkEvents(events, model);
  } catch (error) {
    const problem = messageOf(error).replace(/\.$/, '');
    throw new UsageError(
      `${file}: ${problem}. Fix the model. An operation with the outcome 'info' has no output.`,
    );
  }
}

/** What the user's own model says about each operation, by its invoke index. */
export function wordOperations(
  events: readonly HistoryEvent[],
  check: CheckSummary | null,
  { model }: OwnOperations,
): ReadonlyMap<number, ModelWords> {
  if (check === null) return new Map();
  const orders = check.counterexamples.map(({ partialLinearization }) => partialLinearization);
  return collectModelWords(paired(events), orders, model);
}

/** When the violating operation was answered: from then on the history was not linearizable. */
function answeredAtNs(events: readonly HistoryEvent[], invokeIndex: number): number {
  return findAnswer(events, invokeIndex)?.time ?? events[invokeIndex]?.time ?? 0;
}

/**
 * Checks the history of a workload whose nodes need not be linearizable. Null if it has no
 * guarantee.
 */
export function checkGuarantee(
  events: readonly HistoryEvent[],
  { guarantee, model }: WorkloadTraits,
  nodeNames: readonly string[] | undefined,
): CheckSummary | null {
  if (guarantee === undefined) return null;
  const counterexamples = guarantee
    .check(events, (node) => nodeName(node, nodeNames))
    .map((wrong) => summarizeWrongAnswer(wrong, answeredAtNs(events, wrong.operation)))
    .sort((a, b) => a.atNs - b.atNs);
  const isWrong = counterexamples.length > 0;
  const doubt = isWrong ? null : (guarantee.findDoubt?.(events) ?? null);
  return {
    verdict: isWrong ? 'violation' : doubt === null ? 'valid' : 'inconclusive',
    model,
    guarantee: guarantee.describe,
    engine: GUARANTEE_ENGINE,
    partitions: 1,
    operations: events.filter(({ process, type }) => process !== 'nemesis' && type === 'ok').length,
    // One pass over the history takes no time worth telling.
    durationMs: 0,
    exhausted: doubt,
    counterexamples,
  };
}
