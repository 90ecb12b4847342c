import { valueText } from '../../history/text.ts';
import type { Violation } from '../model.ts';
import { asProof, type Phrase, phrase } from '../phrase.ts';
import { describeAnswer } from '../register/explain.ts';
import { canProve, describeCall, wordViolation } from '../wording.ts';
import { isAppend, showsText } from './facts.ts';

/**
 * Explains an answer that lacks a string which was appended before the call.
 *
 * @returns null if nothing is missing, or if a put may have replaced the text
 */
export function explainLostText(violation: Violation): Phrase | null {
  const { operations, violatingOperation } = violation;
  const { f, outcome, output, callAt } = violatingOperation;
  if (!showsText(violatingOperation) || outcome !== 'ok' || typeof output !== 'string') return null;
  if (operations.some((operation) => operation.f === 'put' && operation.outcome !== 'fail'))
    return null;
  const lost = operations.find((operation) => {
    const isBefore =
      isAppend(operation.f) && operation.outcome === 'ok' && operation.returnAt < callAt;
    return isBefore && canProve(violation, operation) && !output.includes(String(operation.input));
  });
  if (lost === undefined) return null;
  const say = wordViolation(violation, 'the register', lost.returnAt);
  const answer =
    f === 'get'
      ? describeAnswer(violatingOperation, say)
      : phrase`${describeCall(violatingOperation)} found ${valueText(output)} in ${say.where} ${say.when(violatingOperation)}`;
  const why = phrase`${describeCall(lost)} had finished at ${say.at(lost.returnAt)}, and nothing replaced the text`;
  return phrase`${answer}, which lacks ${valueText(lost.input)}${asProof(', but ', why)}`;
}
