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
import type { ClaimRow } from './night-page-data.ts';

/** How many claims came out as their store's splitbrain.yaml expects. */
export function countExpected(claims: readonly ClaimRow[]): {
  readonly upheld: number;
  readonly broken: number;
} {
  const upheld = claims.filter((claim) => !claim.isViolationExpected && claim.state === 'upheld');
  return { upheld: upheld.length, broken: claims.filter(isAsExpected).length - upheld.length };
}

export function isAsExpected({
  state,
  isViolationExpected,
  isRefutedByKnownBugs,
}: ClaimRow): boolean {
  return state === (isViolationExpected || isRefutedByKnownBugs ? 'refuted' : 'upheld');
}

/** `5 of 5 claims as expected: 3 upheld, 2 known to be broken`, or `1 claim not decided yet`. */
export function tallyText(claims: readonly ClaimRow[]): string {
  const { upheld, broken } = countExpected(claims);
  const parts = [
    ...(upheld === 0 ? [] : [`${upheld} upheld`]),
    ...(broken === 0 ? [] : [`${broken} known to be broken`]),
  ];
  const noun = inflect(claims.length, 'claim');
  const undecided = claims.filter(({ state }) => state === 'not shown').length;
  if (undecided > 0 && undecided === claims.length) return `${undecided} ${noun} not decided yet`;
  if (undecided > 0) {
    const refuted = claims.length - upheld - broken - undecided;
    const rest = [...(refuted === 0 ? [] : [`${refuted} refuted`]), `${undecided} not decided yet`];
    return `${claims.length} ${noun}: ${[...parts, ...rest].join(', ')}`;
  }
  const detail = parts.length === 0 ? '' : `: ${parts.join(', ')}`;
  return `${upheld + broken} of ${claims.length} ${noun} as expected${detail}`;
}

/** `violation in 2 of 57 runs: stale-read`. */
export function describeRefutation(claim: ClaimRow): string {
  const { runs, violations, bugs = [], isRefutedByKnownBugs } = claim;
  const names = `${isRefutedByKnownBugs ? 'known ' : ''}${inflect(bugs.length, 'bug')} ${bugs.join(', ')}`;
  if (violations === undefined) return 'a violation was found';
  const share = `${violations.toLocaleString('en')} of ${plural(runs, 'run')}`;
  if (bugs.length === 0) return `violation in ${share}`;
  if (runs === 0) return names;
  return violations === 0
    ? `${names}, although its ${plural(runs, 'run')} with new seeds missed it`
    : `${names}, in ${share}`;
}

/** What all claims say that the store is, in a word or two. */
export function promiseIn(claims: readonly ClaimRow[]): string {
  const shown = claims.filter((claim) => !claim.isViolationExpected);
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
