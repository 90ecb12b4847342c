/**
 * The one rule by which nights, `repeat` and `shrink` tell whether two runs have failed in the same
 * way.
 */
import { type FoundSymptom, hashDetail, isSameSymptom } from './symptom.ts';

/** All that the rule needs to know of a finding. */
export type Sign = Pick<
  FoundSymptom,
  'kind' | 'detail' | 'group' | 'isLasting' | 'formerly' | 'unmasked'
>;

/**
 * The wrong answers that no missing, late or reordered write explains. All others form one further
 * family.
 */
const FAMILIES: readonly (readonly string[])[] = [
  ['value never written', 'unwritten value', 'made-up value', 'made-up message', 'wrong answer'],
  // A write that the store retries looks like either, depending on what its first try answered.
  [
    'failed write took effect',
    'aborted read',
    'write executed twice',
    'duplicate append',
    'duplicate message',
    'duplicate value',
  ],
];

const VAGUE = 'not linearizable';

/**
 * Other wrong answers can look like these. For example, a loss brings back a value as if it were
 * written again.
 */
const AMBIGUOUS = [VAGUE, 'diverged state', 'write executed twice'];

/**
 * Whether a failure that is known accounts for one that was found. Equal symptoms are the same
 * failure. So are the wrong answers of one family and one version, because timing decides what they
 * are called. But a passing answer never accounts for data that stay wrong.
 */
export function accountsFor(known: Sign, found: Sign, isSameVersion: boolean): boolean {
  const isWorse = isLastingLoss(found) && known.isLasting !== true;
  const isEqual = [found, found.formerly].some((form) => form && isSameSymptom(known, form));
  const { unmasked } = found;
  const isUnmasked = unmasked?.kind === known.kind && unmasked.hash === hashDetail(known);
  return isEqual || isUnmasked || (isSameVersion && mayBeSameAnswer(known, found) && !isWorse);
}

/** Whether both are wrong answers of one family. */
export function isSameFamily(a: Sign, b: Sign): boolean {
  return a.group === 'answer' && b.group === 'answer' && findFamily(a) === findFamily(b);
}

function findFamily({ kind }: Sign): readonly string[] | undefined {
  return FAMILIES.find((kinds) => kinds.includes(kind));
}

/**
 * Whether writes were still missing at the end of a run, which is worse than a late write. The
 * other families are equally bad whether or not they happen to hit a final read.
 */
export function isLastingLoss(sign: Sign): boolean {
  return sign.isLasting === true && findFamily(sign) === undefined;
}

/** Whether both are wrong answers of one family, or one of them does not tell its family. */
export function mayBeSameAnswer(a: Sign, b: Sign): boolean {
  const areAnswers = a.group === 'answer' && b.group === 'answer';
  return isSameFamily(a, b) || (areAnswers && (isVague(a) || isVague(b)));
}

/** Whether a symptom says only that some answer was wrong. */
export function isVague({ kind }: Pick<Sign, 'kind'>): boolean {
  return kind === VAGUE;
}

/** The symptoms of one run, without the ambiguous ones that its first wrong answer explains. */
export function omitEchoes<S extends Sign>(symptoms: readonly S[]): readonly S[] {
  const first = symptoms.find(({ group }) => group === 'answer');
  return symptoms.filter(
    (symptom) =>
      first === undefined || !AMBIGUOUS.includes(symptom.kind) || isSameFamily(first, symptom),
  );
}

/**
 * Whether a run with these symptoms can stand for a failure on the same version: whoever knew that
 * run would learn nothing new from the failure.
 */
export function standsFor(symptoms: readonly Sign[], failure: Sign): boolean {
  return symptoms.some((symptom) => accountsFor(symptom, failure, true));
}
