/** The one rule by which nights, `repeat` and `shrink` tell whether two runs have failed in the same way. */
import { type FoundSymptom, isSameSymptom } from './symptom.ts';

/** All that the rule needs to know of a finding. */
export type Sign = Pick<FoundSymptom, 'kind' | 'detail' | 'group' | 'isLasting'>;

/**
 * Whether a failure that is known accounts for one that was found. Equal symptoms are the same failure.
 * So are all wrong answers of one version, because timing decides what they are called. But a passing
 * answer never accounts for data that stay wrong.
 */
export function accountsFor(known: Sign, found: Sign, isSameVersion: boolean): boolean {
  const areAnswers = known.group === 'answer' && found.group === 'answer';
  const isWorse = found.isLasting === true && known.isLasting !== true;
  return isSameSymptom(known, found) || (isSameVersion && areAnswers && !isWorse);
}

/**
 * Whether a run with these symptoms can stand for a failure on the same version: whoever knew that run
 * would learn nothing new from the failure.
 */
export function standsFor(symptoms: readonly Sign[], failure: Sign): boolean {
  return symptoms.some((one) => accountsFor(one, failure, true));
}
