import type { WrongAnswer } from '../../../checker/guarantees/guarantee-model.ts';
import { type GuaranteeResult, listCulprits } from '../../../checker/guarantees/result.ts';
import { type CheckSummary, type CounterexampleSummary, summaryOf } from './check-summary.ts';

/** @param atNs when the operation was answered */
export function summarizeWrongAnswer(wrong: WrongAnswer, atNs: number): CounterexampleSummary {
  const { kind, explanation, operation, contradicts } = wrong;
  return {
    key: null,
    kind,
    atNs,
    explanation,
    partialLinearization: [],
    violatingOperation: operation,
    ...(contradicts.length > 0 && { conflictingOperations: listCulprits(wrong) }),
  };
}

/** Like `summaryOf`, with a counterexample for each kind of wrong answer. */
export function summarizeGuarantee(
  result: GuaranteeResult,
  answeredAt: (operation: number) => number,
): CheckSummary {
  return {
    ...summaryOf(result, answeredAt),
    guarantee: result.guarantee,
    counterexamples: result.wrongAnswers.map((wrong) =>
      summarizeWrongAnswer(wrong, answeredAt(wrong.operation)),
    ),
  };
}
