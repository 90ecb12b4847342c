import type { JsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';
import type { Model } from '../models/model.ts';
import type { Decision, Explain } from './engine.ts';

/** So many operations are refuted fast enough with all their values, and then each is really needed. */
const FEW = 10;

/**
 * A violation of an object that holds many values.
 *
 * @param culprits with the operations on all values that they are about
 * @param values that show the violation, whatever else the object holds
 * @param restrict see `Decision`
 */
export function violationOfValues(
  culprits: readonly Operation[],
  values: readonly JsonKey[],
  explanation: Explain,
  restrict?: Model['restrict'],
): Decision {
  const violation = {
    verdict: 'violation',
    culprits: culprits.map(({ id }) => id),
    explanation,
  } as const;
  return culprits.length <= FEW
    ? violation
    : { ...violation, values, ...(restrict && { restrict }) };
}
