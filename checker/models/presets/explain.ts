import type { Violation } from '../model.ts';
import { describeAnswer } from '../register/explain.ts';
import { canProve, describeCall, wordViolation } from '../wording.ts';

/**
 * Explains a get whose result lacks a string that was appended before the get began.
 *
 * @returns null if nothing is missing, or if a put may have replaced the text
 */
export function explainLostText(violation: Violation): string | null {
  const { operations, violatingOperation } = violation;
  const { f, outcome, output, callAt } = violatingOperation;
  if (f !== 'get' || outcome !== 'ok' || typeof output !== 'string') return null;
  if (operations.some((one) => one.f === 'put' && one.outcome !== 'fail')) return null;
  const lost = operations.find((one) => {
    const isBefore = one.f === 'append' && one.outcome === 'ok' && one.returnAt < callAt;
    return isBefore && canProve(violation, one) && !output.includes(String(one.input));
  });
  if (lost === undefined) return null;
  const say = wordViolation(violation, 'the register', lost.returnAt);
  return `${describeAnswer(violatingOperation, say)}, but ${describeCall(lost)} had finished at ${say.at(lost.returnAt)}, and nothing replaced the text`;
}
