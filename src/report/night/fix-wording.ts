/** Words how often a bug shows, and how far it is from being fixed. */
import { QUIET_NIGHTS } from '../../contract/night-terms.ts';
import { isBuiltInKind } from '../../run/findings/kind-traits.ts';
import { count, countNoun } from '../format.ts';
import type { BugRate, BugRow, ProofPart } from './night-page-data.ts';

const SOURCES = {
  claim: 'runs of its claim',
  original: 'runs of its scenario',
  simplest: 'runs of its minimal scenario',
  borrowed: 'runs of another scenario',
  own: 'runs of your scenario',
} as const;

type Progress = Pick<
  NonNullable<BugRow['proof']>,
  'passed' | 'needed' | 'unexposed' | 'obstacles' | 'lacked' | 'quietNights' | 'hasUnexplained'
>;

/**
 * How long the rest of a proof will take. Null in the simulator.
 *
 * @param isOpen whether the code that failed is at hand
 */
export function describeProofTime(
  { leftMs }: Pick<NonNullable<BugRow['proof']>, 'leftMs'>,
  isOpen: boolean,
): string | null {
  if (!leftMs) return null;
  const time = countNoun(Math.ceil(leftMs / 60_000), 'minute');
  return `verifying a fix takes about ${time}${isOpen ? '' : ' more'}`;
}

/** `not verified as fixed: 4 runs have passed, out of 7 required`. */
export function describeProgress({ proof }: { readonly proof: Progress | null }): string {
  if (proof === null) return 'not reproduced, but its rate was never measured';
  const { passed, needed, quietNights } = proof;
  const lacks = proof.hasUnexplained ? 'One of its failures has no scenario' : 'It has no scenario';
  if (quietNights === QUIET_NIGHTS)
    return `not reproduced in ${QUIET_NIGHTS} nights. ${lacks} that could verify a fix`;
  if (passed >= needed) return 'not reproduced, but it has already occurred at this commit';
  const progress =
    quietNights === undefined
      ? `not verified as fixed: ${countNoun(passed, 'run has', 'runs have')} passed, out of ${count(needed)} required`
      : `not reproduced. ${lacks}, so it must stay absent for ${describeNightsLeft(quietNights)}`;
  return [progress, ...explainUncounted(proof)].join('; ');
}

/** `2 more nights`. */
export function describeNightsLeft(quietNights: number): string {
  return countNoun(QUIET_NIGHTS - quietNights, 'more night');
}

/** What `fixed` rests on: `5 runs of its scenario and 2 random runs have passed`. */
export function describePasses(parts: readonly ProofPart[]): string {
  const sum = (some: readonly ProofPart[]) => some.reduce((all, { needed }) => all + needed, 0);
  const scenarios = parts.filter(({ source }) => source !== 'claim');
  const random = sum(parts) - sum(scenarios);
  const which = scenarios.length > 1 ? `its ${scenarios.length} scenarios` : 'its scenario';
  const phrases = [
    sum(scenarios) > 0 && `${countNoun(sum(scenarios), 'run')} of ${which}`,
    random > 0 && countNoun(random, 'random run'),
  ].filter(Boolean);
  return `${phrases.join(' and ') || 'enough runs'} ${sum(parts) === 1 ? 'has' : 'have'} passed`;
}

/** Why passes did not count, each reason in a phrase. */
function explainUncounted({ unexposed, obstacles = {}, lacked = [] }: Progress): readonly string[] {
  const { short = 0, runs = 0, faults = [] } = unexposed ?? {};
  const phrases = [
    runs > 0 &&
      `${countNoun(runs, 'other run')} did not inject a fault that was present in all its failures (${faults.join(', ')})`,
    lacked.length > 0 &&
      `other runs did not use what all its failures had in common (${lacked.join(', ')})`,
    short > 0 &&
      `${countNoun(short, 'other run was', 'other runs were')} too short to reproduce it`,
  ];
  return [...phrases.filter((phrase) => phrase !== false), ...describeObstacles(obstacles)];
}

/** `this machine cannot inject power-cut (the engine has no loop devices)`, for each kind. */
export function describeObstacles(obstacles: Readonly<Record<string, string>>): readonly string[] {
  return Object.entries(obstacles).map(([kind, why]) =>
    isBuiltInKind(kind)
      ? `this machine cannot inject ${kind} (${why})`
      : `${kind} did not work (${why})`,
  );
}

/**
 * ` with sync=on`, because the bug may still be there with the earlier value. Empty if no default
 * has changed.
 */
export function describeSettings({
  changedSettings = [],
}: Pick<BugRow, 'changedSettings'>): string {
  return changedSettings.length === 0 ? '' : ` with ${changedSettings.join(' and ')}`;
}

export function describeState(bug: BugRow): string {
  const { state, proof, fixedIn } = bug;
  if (state === 'untested') return 'not tested, because no claim uses its settings any more';
  if (state === 'other branch') return 'seen only on commits that are not ancestors of this one';
  const order = bug.isByOrder
    ? '. The Git history is incomplete, so this is based on the order of the nights'
    : '';
  if (state === 'fixed') {
    const { commit, after } = fixedIn ?? {};
    const where = commit && after ? ` in ${after}..${commit}` : '';
    return `fixed${where}: ${describePasses(proof?.parts ?? [])}${describeSettings(bug)}${order}`;
  }
  const { short = 0, runs = 0 } = proof?.unexposed ?? {};
  const unclear = (proof?.unclear ?? 0) - short - runs;
  const others =
    unclear === 0
      ? ''
      : `; ${countNoun(unclear, 'other run')} failed in another way or proved nothing`;
  return `the store has changed, and the bug is ${describeProgress(bug)}${others}${order}`;
}

/** `3 of 57 runs of its claim`. Those are random runs and classics. */
export function describeRate(
  { failed, runs, source }: BugRate & { readonly source: keyof typeof SOURCES },
  claims = 1,
): string {
  return `${count(failed)} of ${count(runs)} ${nameRuns(source, claims)}`;
}

function nameRuns(source: keyof typeof SOURCES, claims: number): string {
  return SOURCES[source] + (source === 'claim' && claims > 1 ? 's' : '');
}

export function describeRates({ rate, rateHere: here, proof, claims }: BugRow): string {
  if (here !== null) {
    const before = `${count(rate.failed - here.failed)} of ${count(rate.runs - here.runs)}`;
    const now = describeRate({ ...here, source: 'claim' }, claims.length);
    return here.hasJumped
      ? `jumped to ${now}, from ${before} on other versions. A second bug may be causing the same symptom`
      : `${now}, and ${before} on other versions`;
  }
  const rates = [
    { ...rate, source: 'claim' } as const,
    ...(proof?.source === 'claim' ? [] : [proof]),
  ];
  const parts = rates.flatMap((measured) => {
    if (measured === null || measured.runs === 0) return [];
    // The run that has found it counts for no rate if it was a replay, or of another kind.
    if (measured.failed > 0) return describeRate(measured, claims.length);
    return `not seen again in ${count(measured.runs)} ${nameRuns(measured.source, claims.length)}`;
  });
  return parts.length === 0 ? 'not measured yet' : parts.join('; ');
}
