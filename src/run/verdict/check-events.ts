import {
  type Consistency,
  check,
  checkTransactions,
  type HistoryEvent,
} from '../../../checker/index.ts';
import { findAnswer } from '../../../workloads/pair-events.ts';
import { type CheckSummary, summaryOf } from '../../explain/check-summary.ts';

/** Checks a history and keeps what `verdict.json` shows of the result: every violation, earliest first. */
export function checkEvents(
  events: readonly HistoryEvent[],
  model: string,
  consistency?: Consistency,
): CheckSummary {
  const result =
    consistency === undefined
      ? check(events, model, { stopAtViolation: false })
      : checkTransactions(events, { consistency });
  return summaryOf(result, (operation) => answeredAtNs(events, operation));
}

/** When the violating operation was answered: from then on the history was not linearizable. */
export function answeredAtNs(events: readonly HistoryEvent[], invokeIndex: number): number {
  return findAnswer(events, invokeIndex)?.time ?? events[invokeIndex]?.time ?? 0;
}
