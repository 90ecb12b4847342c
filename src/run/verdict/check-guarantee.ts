import type { HistoryEvent } from '../../../checker/index.ts';
import type { Workload } from '../../../workloads/index.ts';
import { nodeName } from '../../base/network.ts';
import type { CheckSummary, CounterexampleSummary } from '../../explain/check-summary.ts';
import { answeredAtNs } from './check-events.ts';

/** Checks the history of a workload whose nodes need not be linearizable. Null if it has no guarantee. */
export function checkGuarantee(
  events: readonly HistoryEvent[],
  { guarantee, model }: Workload,
  nodeNames: readonly string[] | undefined,
): CheckSummary | null {
  if (guarantee === undefined) return null;
  const counterexamples = guarantee
    .check(events, (node) => nodeName(node, nodeNames))
    .map(({ kind, explanation, operation, contradicts }): CounterexampleSummary => {
      return {
        key: null,
        kind,
        atNs: answeredAtNs(events, operation),
        explanation,
        partialLinearization: [],
        violatingOperation: operation,
        ...(contradicts.length === 0
          ? {}
          : { conflictingOperations: [operation, ...contradicts].sort((a, b) => a - b) }),
      };
    })
    .sort((a, b) => a.atNs - b.atNs);
  return {
    verdict: counterexamples.length === 0 ? 'valid' : 'violation',
    model,
    guarantee: guarantee.describe,
    engine: 'guarantee',
    partitions: 1,
    operations: events.filter(({ process, type }) => process !== 'nemesis' && type === 'ok').length,
    // One pass over the history takes no time worth telling.
    durationMs: 0,
    exhausted: null,
    counterexamples,
  };
}
