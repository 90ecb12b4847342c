import type { ModelWords } from '../../../checker/models/model-words.ts';
import type { ReportedOperation } from './operations.ts';

/** Marks the operations as those of a custom model, and adds what it says about them. */
export function addModelWords(
  operations: readonly ReportedOperation[],
  words: ReadonlyMap<number, ModelWords>,
): readonly ReportedOperation[] {
  return operations.map((one) => {
    const { text, state } = words.get(one.index) ?? {};
    return { ...one, hasCustomModel: true, text, state };
  });
}
