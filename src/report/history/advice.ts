import type { HistoryEvent } from '../../../checker/history/event.ts';
import { adviceFor } from '../../run/findings/advice.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import type { ReportedOperation } from '../data/operations.ts';
import type { Violation } from '../data/violation.ts';
import { moment } from '../format.ts';

const READS = ['read', 'get'];

/** What the violation of a history points at. */
export function adviceOn(
  operations: readonly ReportedOperation[],
  violation: Violation | null,
  areEvents: boolean,
): VerdictFile['advice'] {
  if (violation === null) return undefined;
  const { operation: wrong, related } = violation;
  const others = related.filter(
    ({ isConflicting, operation }) => isConflicting && operation !== wrong,
  );
  const answers = operations
    .filter(({ key, endNs }) => key === wrong.key && endNs !== null)
    .sort((a, b) => (a.endNs ?? 0) - (b.endNs ?? 0))
    .map(answerOf);
  const answerTo = (one: ReportedOperation) => answers.filter(({ index }) => index === one.index);
  const contradicting = [...others.map(({ operation }) => operation), wrong].flatMap(answerTo);
  const at = (ns: number) => moment(ns, areEvents);
  return adviceFor(answers, contradicting, READS, { momentOf: at }) ?? undefined;
}

function answerOf(operation: ReportedOperation): HistoryEvent {
  const { index, process, f, key, input, output, outcome, endNs } = operation;
  const value = output ?? input;
  return {
    ...{ index, process, type: outcome, f, time: endNs ?? 0 },
    ...(key !== null && { key }),
    ...(value !== undefined && { value }),
  };
}
