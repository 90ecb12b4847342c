import { momentText } from '../../history/text.ts';
import type { Violation } from '../model.ts';
import { answerText, operationText } from '../register/facts.ts';

/**
 * Explains a text without something that had been appended before. This is a proof only if the text was never written in
 * another way.
 *
 * @returns null if nothing is missing
 */
export function explainLostText(violation: Violation): string | null {
  const { operations, clock, violatingOperation } = violation;
  const { f, outcome, output, callAt, returnAt } = violatingOperation;
  if (f !== 'get' || outcome !== 'ok' || typeof output !== 'string') return null;
  if (operations.some((one) => one.f === 'put' && one.outcome !== 'fail')) return null;
  const lost = operations.find((one) => {
    const isBefore = one.f === 'append' && one.outcome === 'ok' && one.returnAt < callAt;
    return isBefore && !output.includes(String(one.input));
  });
  if (lost === undefined) return null;
  const at = momentText(clock, [callAt, returnAt, lost.returnAt]);
  return `${answerText(violatingOperation, at)}, but ${operationText(lost)} had finished at ${at(lost.returnAt)}, and nothing replaced the text`;
}
