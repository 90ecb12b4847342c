/**
 * The one rule by which nights, `repeat` and `shrink` tell whether two runs have failed in the same
 * way.
 */
import { ANSWER_FAMILIES, CATALOGUE, type FailureType, findKindOfKey } from './catalogue.ts';
import { type FoundSymptom, hashDetail, isSameSymptom, listFormerSymptoms } from './symptom.ts';

/** All that the rule needs to know of a finding. */
export type Sign = Pick<
  FoundSymptom,
  'kind' | 'detail' | 'group' | 'isLasting' | 'formerly' | 'formerKind' | 'unmasked'
>;

/**
 * Whether a known failure accounts for a newly found one. Equal symptoms are the same failure. So
 * are wrong answers of one family on the same version, because timing decides what they are called.
 * But a temporary wrong answer never accounts for data that stay wrong.
 */
export function accountsFor(known: Sign, found: Sign, isSameVersion: boolean): boolean {
  const isWorse = isLastingLoss(found) && known.isLasting !== true;
  const isEqual = [found, ...listFormerSymptoms(found)].some((form) => isSameSymptom(known, form));
  const { unmasked } = found;
  const isUnmasked = unmasked?.kind === known.kind && unmasked.hash === hashDetail(known);
  return isEqual || isUnmasked || (isSameVersion && mayBeSameAnswer(known, found) && !isWorse);
}

/** Whether both are wrong answers of one family. */
export function isSameFamily(a: Sign, b: Sign): boolean {
  return a.group === 'answer' && b.group === 'answer' && findFamily(a) === findFamily(b);
}

function findType({ kind: key }: Sign): FailureType | undefined {
  const kind = findKindOfKey(key);
  return kind && CATALOGUE[kind];
}

/** A wrong answer that an older version has named differently counts as a missed write. */
function findFamily(sign: Sign): (typeof ANSWER_FAMILIES)[number] {
  return ANSWER_FAMILIES.find((family) => family === findType(sign)?.family) ?? 'missed';
}

/**
 * Whether writes were still missing at the end of a run, which is worse than a late write. The
 * other families are equally bad whether or not they happen to hit a final read.
 */
export function isLastingLoss(sign: Sign): boolean {
  return sign.isLasting === true && findFamily(sign) === 'missed';
}

/** Whether both are wrong answers, and they share a family or one is too vague to have a family. */
export function mayBeSameAnswer(a: Sign, b: Sign): boolean {
  const areAnswers = a.group === 'answer' && b.group === 'answer';
  return isSameFamily(a, b) || (areAnswers && (isVague(a) || isVague(b)));
}

/** Whether a symptom says only that some answer was wrong. */
export function isVague({ kind }: Pick<Sign, 'kind'>): boolean {
  return kind === 'not linearizable';
}

/** The symptoms of one run, without the ambiguous ones that its first wrong answer explains. */
export function omitEchoes<S extends Sign>(symptoms: readonly S[]): readonly S[] {
  const first = symptoms.find(({ group }) => group === 'answer');
  return symptoms.filter(
    (symptom) =>
      first === undefined || !findType(symptom)?.isAmbiguous || isSameFamily(first, symptom),
  );
}

/**
 * Whether a run with these symptoms can represent a failure on the same version, which is so if one
 * of the symptoms accounts for the failure.
 */
export function standsFor(symptoms: readonly Sign[], failure: Sign): boolean {
  return symptoms.some((symptom) => accountsFor(symptom, failure, true));
}
