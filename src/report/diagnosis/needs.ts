import { inflect } from '../../../checker/plural.ts';
import { describeKind } from '../../run/findings/kind-traits.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import type { ShrunkFile } from '../../run/shrink/shrunk-folder.ts';
import { count, countNoun, joinWords } from '../format.ts';

/** The result of the search for the simplest run that fails like another one. */
export interface SimplestRun extends ShrunkFile {
  /** Whether the page is that of the simplest run, and not that of the original one. */
  readonly isThisRun: boolean;
  /** The faults that the simplest run did. */
  readonly done: VerdictFile['faults'];
  /** What the failure is called in the other one of the two runs, if that is another name. */
  readonly otherName?: string;
  /** What repeats the simplest run. Missing if its records are gone. */
  readonly command?: string;
}

/**
 * The kinds of fault that shrinking has kept. An ambush counts as the crashes that it has caused.
 */
export function listKeptKinds({ done }: SimplestRun): readonly string[] {
  return [...new Set(done.flatMap(({ kind, strikes }) => strikes?.map(({ how }) => how) ?? kind))];
}

/**
 * What a failure needs, after the word "Needs". Only shrinking can tell that a fault is needed.
 *
 * @param titled the kinds of fault that the title names
 */
export function describeNeeds(
  simplest: SimplestRun | null,
  hasHadFault: boolean,
  titled: readonly string[],
): string {
  if (simplest === null) return hasHadFault ? 'not known until the run is shrunk' : 'no fault';
  const { faults, isMinimal, repeated, done } = simplest;
  // A run that no seed repeats plays its faults in rounds.
  const left = repeated === undefined ? done.length : faults.left;
  // Its moves happen whether or not the scenario has steps for them.
  const kinds = listKeptKinds(simplest).filter((kind) => kind !== 'upgrade-node');
  const besides = done.some(({ kind }) => kind === 'upgrade-node') ? ' besides the upgrade' : '';
  const often = repeated
    ? ` (failed in ${repeated.failed} of ${countNoun(repeated.runs, 'repetition')})`
    : '';
  const difference =
    simplest.otherName === undefined
      ? ''
      : `. The ${simplest.isThisRun ? 'original' : 'smaller'} run has a different symptom: ${simplest.otherName}`;
  if (left === 0 || kinds.length === 0) return `no fault${besides}${often}${difference}`;
  const amount =
    faults.before > left && besides === ''
      ? `${count(left)} of ${countNoun(faults.before, 'fault')}`
      : `${count(left)} ${inflect(left, 'fault')}${besides}`;
  const nouns = joinWords(
    kinds.map((kind) => describeKind(kind).noun),
    'and',
  );
  const isOther = titled.length > 0 && !titled.some((kind) => kinds.includes(kind));
  const remark = isOther ? '. A smaller run fails after these faults instead' : '';
  return `${isMinimal ? '' : 'at most '}${amount}: ${nouns}${often}${remark}${difference}`;
}
