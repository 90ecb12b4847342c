/** The words for the claims of a store. */
import { inflect, plural } from '../../../checker/plural.ts';
import {
  FAILED_RESTART,
  FAILED_WATCH,
  LOG_FINDING,
  OUTAGE,
  SILENT_WATCH,
  UNCAUGHT,
  UNEXPECTED_EXIT,
} from '../../run/findings/finding.ts';
import { describePromise } from '../../run/findings/promise.ts';
import { shortDate } from '../format.ts';
import type { BugRow, ClaimRow, NightPage } from './night-page-data.ts';

/** The claims that should hold. The others are self-checks. */
export function listPromises(claims: readonly ClaimRow[]): readonly ClaimRow[] {
  return claims.filter(({ isViolationExpected }) => !isViolationExpected);
}

/** The states of claims as users read them. */
export const STATE_WORDS = {
  upheld: 'passed',
  refuted: 'failed',
  'not shown': 'needs more runs',
} as const;

export function wordState({ state, isRefutedByKnownBugs }: ClaimRow): string {
  return isRefutedByKnownBugs ? 'known bug' : STATE_WORDS[state];
}

/** `3 claims passed`, or `1 claim passed, 2 need more runs`. */
export function tallyText(claims: readonly ClaimRow[]): string {
  const words = listPromises(claims).map(wordState);
  const groups = [
    ['passed', 'passed', 'passed'],
    ['failed', 'failed', 'failed'],
    ['known bug', 'has only known bugs', 'have only known bugs'],
    ['needs more runs', 'needs more runs', 'need more runs'],
  ] as const;
  const parts = groups
    .map(([word, singular, many]) => ({
      size: words.filter((own) => own === word).length,
      singular,
      many,
    }))
    .filter(({ size }) => size > 0)
    .map(({ size, singular, many }, at) => {
      return `${at === 0 ? plural(size, 'claim') : size} ${inflect(size, singular, many)}`;
    });
  return parts.join(', ') || 'all claims are self-checks';
}

/** Whether a night has found each violation that it had to find. Null if there is none. */
export function hasPassedSelfCheck({
  claims,
  plantedBug = null,
}: Pick<NightPage, 'claims'> & Partial<Pick<NightPage, 'plantedBug'>>): boolean | null {
  const found = [
    ...claims.flatMap(({ isViolationExpected, state }) =>
      isViolationExpected ? state === 'refuted' : [],
    ),
    ...(plantedBug === null ? [] : [plantedBug.isFound]),
  ];
  return found.length === 0 ? null : found.every(Boolean);
}

/** `lost-write was last seen on 3 Jan`. */
export function describeQuiet({ name, lastSeen }: Pick<BugRow, 'name' | 'lastSeen'>): string {
  return `${name} was last seen on ${shortDate(lastSeen)}`;
}

/** For a claim that `--claim` has skipped since the store has changed. */
export function describeTestedOn(version: string): string {
  return `last tested on another version: ${version}`;
}

/** `violation in 2 of 57 runs: stale-read`. */
export function describeRefutation(claim: ClaimRow): string {
  const { runs, violations, bugs = [] } = claim;
  const names = `${inflect(bugs.length, 'bug')} ${bugs.join(', ')}`;
  if (violations === undefined) return 'a violation was found';
  const share = `${violations.toLocaleString('en')} of ${plural(runs, 'run')}`;
  if (bugs.length === 0) return `violation in ${share}`;
  if (runs === 0) return names;
  return violations === 0
    ? `${names} (not seen in ${plural(runs, 'run')} with new seeds)`
    : `${names}, in ${share}`;
}

/** What all claims say that the store is, in a word or two. */
export function promiseIn(claims: readonly ClaimRow[]): string {
  const shown = listPromises(claims);
  const [first = describePromise(claims[0] ?? null), ...others] = shown.map(describePromise);
  return first.isOrder && others.every(({ name }) => name === first.name)
    ? first.name
    : 'consistent';
}

/**
 * The runs of a claim that neither support nor refute it, such as
 * `2 inconclusive, 1 with an outage`. Empty if none.
 */
export function describeOtherRuns({
  inconclusiveRuns = 0,
  recoveryProblems = {},
}: ClaimRow): string {
  const counts = [
    [recoveryProblems[UNCAUGHT] ?? 0, 'with an uncaught exception'],
    [recoveryProblems[UNEXPECTED_EXIT] ?? 0, 'with an unexpected exit'],
    [recoveryProblems[LOG_FINDING] ?? 0, 'with a log finding'],
    [recoveryProblems[FAILED_RESTART] ?? 0, 'with a failed restart'],
    [recoveryProblems[OUTAGE] ?? 0, 'with an outage'],
    [recoveryProblems[SILENT_WATCH] ?? 0, 'with a silent watch'],
    [recoveryProblems[FAILED_WATCH] ?? 0, 'with a watch that did not open'],
    [inconclusiveRuns, 'inconclusive'],
  ] as const;
  return counts.flatMap(([runs, text]) => (runs === 0 ? [] : `${runs} ${text}`)).join(', ');
}
