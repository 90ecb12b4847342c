import type { Operation } from '../history/operation.ts';
import { recordedId } from '../history/sub-operations.ts';
import { callText, keyText, momentText, valueText } from '../history/text.ts';
import type { Violation } from '../models/model.ts';
import { hasAnswer } from '../replay.ts';

export const STOPPED_EARLY = 'The search for the first wrong answer stopped early';

/**
 * Explains a violation for which there is no proof: says how far the search came.
 *
 * @param prefix ids of a linearization of what had returned before the violating operation
 */
export function explainSearch(
  { operations, clock, violatingOperation }: Violation,
  prefix: readonly number[],
): string {
  const { process, key, callAt, returnAt, output, error } = violatingOperation;
  const hadReturned = (one: Operation) => hasAnswer(one) && one.returnAt < returnAt;
  // What was not answered by then may come last in an order without any reason.
  const answered = new Map(operations.filter(hadReturned).map((one) => [one.id, one]));
  const last = answered.get(prefix.findLast((id) => answered.has(id)) ?? Number.NaN);
  const at = momentText(clock, [callAt, returnAt, last?.callAt ?? callAt]);
  const answer =
    error !== undefined
      ? `fail ${valueText(error)}`
      : output === undefined
        ? violatingOperation.outcome
        : `${violatingOperation.outcome} ${valueText(output)}`;
  const what = `process ${process}'s ${callText(violatingOperation)} on ${keyText(key, 'the object')}, answered '${answer}'`;
  const when = `called at ${at(callAt)}, answered at ${at(returnAt)}`;
  const end =
    last === undefined
      ? 'it fails even as the first operation'
      : `the last one answered in the longest of them is ${callText(last)} by process ${last.process}, called at ${at(last.callAt)}`;
  return `no order explains ${what} (${when}): every order of the operations that had returned before it fails there; ${end}.`;
}

/** Explains a violation whose first wrong answer was not found within the budget. It is not after `latestAt`. */
export function explainUnknown(
  { operations, clock }: Pick<Violation, 'operations' | 'clock'>,
  earliest: Operation,
  latestAt: number,
): string {
  const { key, returnAt } = earliest;
  const at = momentText(clock, [returnAt, latestAt]);
  const possible = operations.filter((one) => {
    return hasAnswer(one) && one.returnAt >= returnAt && one.returnAt <= latestAt;
  });
  const which = `one of the ${possible.length} answers since ${at(returnAt)}, beginning with that to event ${recordedId(earliest)}`;
  return `no order explains all answers on ${keyText(key, 'the object')} until ${at(latestAt)}. The first that none explains is ${which}. ${STOPPED_EARLY}.`;
}
