/** Words how often a bug shows, and how far it is from being fixed. */
import { isBuiltInKind } from '../../run/findings/kind-traits.ts';
import { count, countNoun } from '../format.ts';
import type { BugRate, BugRow } from './night-page-data.ts';

const SOURCES = {
  claim: 'random runs',
  original: 'runs of its scenario',
  simplest: 'runs of its minimal scenario',
  borrowed: 'runs of another scenario',
  own: 'runs of your scenario',
} as const;

type Progress = Pick<
  NonNullable<BugRow['proof']>,
  'passed' | 'needed' | 'unexposed' | 'obstacles' | 'lacked' | 'tries'
>;

/** With fewer failures, measuring the rate takes less time than it saves. */
const WELL_MEASURED = 3;

/**
 * How long the rest of a proof will take, and what would shorten it. Null in the simulator.
 *
 * @param isOpen whether the code that failed is at hand
 */
export function describeProofTime(
  { leftMs, failed, source }: Pick<NonNullable<BugRow['proof']>, 'leftMs' | 'failed' | 'source'>,
  isOpen: boolean,
): string | null {
  if (!leftMs) return null;
  const minutes = Math.ceil(leftMs / 60_000);
  const time =
    minutes < 120 ? countNoun(minutes, 'minute') : `${count(Math.round(minutes / 60))} hours`;
  const command =
    source === 'simplest' || source === 'own' ? failed < WELL_MEASURED && 'repeat' : 'shrink';
  const when = isOpen ? 'before you change the code' : 'on the code that failed';
  return `verifying a fix takes about ${time}${isOpen ? '' : ' more'}${command ? `. To shorten that, run ${command} ${when}` : ''}`;
}

/** `not verified as fixed: 40 runs have passed, and 180 must`. */
export function describeProgress({ proof }: { readonly proof: Progress | null }): string {
  if (proof === null) return 'not reproduced, but its rate was never measured';
  if (proof.passed >= proof.needed) return 'not reproduced, but it has shown at this very commit';
  const progress = `not verified as fixed: ${countNoun(proof.passed, 'run has', 'runs have')} passed, and ${count(proof.needed)} must`;
  const { tries } = proof;
  const part = tries && ` (${count(tries.passed)} of ${count(tries.needed)} tries of its scenario)`;
  return [progress + (part ?? ''), ...explainUncounted(proof)].join('; ');
}

/** Why passes did not count, each reason in a phrase. */
function explainUncounted({ unexposed, obstacles = {}, lacked = [] }: Progress): readonly string[] {
  const { short = 0, runs = 0, faults = [] } = unexposed ?? {};
  const phrases = [
    runs > 0 &&
      `${countNoun(runs, 'other run')} lacked a fault that all its failures had (${faults.join(', ')})`,
    lacked.length > 0 && `other runs lacked what all its failures had (${lacked.join(', ')})`,
    short > 0 && `${countNoun(short, 'other run was', 'other runs were')} too short to show it`,
  ];
  return [...phrases.filter((one) => one !== false), ...describeObstacles(obstacles)];
}

/** `this machine cannot inject power-cut (the engine has no loop devices)`, for each kind. */
export function describeObstacles(obstacles: Readonly<Record<string, string>>): readonly string[] {
  return Object.entries(obstacles).map(([kind, why]) =>
    isBuiltInKind(kind)
      ? `this machine cannot inject ${kind} (${why})`
      : `${kind} did not work (${why})`,
  );
}

/** ` with sync=on`, because the bug may still be there with the earlier value. Empty if no default has changed. */
export function describeSettings({
  changedSettings = [],
}: Pick<BugRow, 'changedSettings'>): string {
  return changedSettings.length === 0 ? '' : ` with ${changedSettings.join(' and ')}`;
}

export function describeState(bug: BugRow): string {
  const { state, proof, fixedIn } = bug;
  if (state === 'untested') return 'not tested, because no claim has its settings any more';
  if (state === 'other branch') return 'it has shown only on commits that do not lead to this one';
  const order = bug.isByOrder ? '. Git lacks the history, so the order of nights decides' : '';
  if (state === 'fixed' && proof !== null) {
    const { commit, after } = fixedIn ?? {};
    const where = commit && after ? ` in ${after}..${commit}` : '';
    return `fixed${where}: ${count(proof.passed)} fresh runs have passed${describeSettings(bug)}, as its rate demands${order}`;
  }
  const { short = 0, runs = 0 } = proof?.unexposed ?? {};
  const unclear = (proof?.unclear ?? 0) - short - runs;
  const others =
    unclear === 0
      ? ''
      : `; ${countNoun(unclear, 'other run')} failed in another way or proved nothing`;
  return `the store has changed, and the bug is ${describeProgress(bug)}${others}${order}`;
}

/** `3 of 57 random runs`. */
export function describeRate({
  failed,
  runs,
  source,
}: BugRate & { readonly source: keyof typeof SOURCES }): string {
  return `${count(failed)} of ${count(runs)} ${SOURCES[source]}`;
}

export function describeRates({ rate, rateHere: here, proof }: BugRow): string {
  if (here !== null) {
    const before = `${count(rate.failed - here.failed)} of ${count(rate.runs - here.runs)}`;
    const now = describeRate({ ...here, source: 'claim' });
    return here.hasJumped
      ? `jumped to ${now}, from ${before} on other versions. A second mistake may have this symptom`
      : `${now}, and ${before} on other versions`;
  }
  const rates = [
    { ...rate, source: 'claim' } as const,
    ...(proof?.source === 'claim' ? [] : [proof]),
  ];
  const parts = rates.flatMap((one) => (one === null || one.runs === 0 ? [] : describeRate(one)));
  return parts.length === 0 ? 'not measured yet' : parts.join('; ');
}
