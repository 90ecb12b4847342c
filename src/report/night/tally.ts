import { inflect } from '../../../checker/plural.ts';
import { FAILED_RESTART, OUTAGE, UNCAUGHT } from '../../run/findings/finding.ts';
import { describePromise } from '../../run/findings/promise.ts';
import type { ClaimRow } from './night-page-data.ts';

/** How many claims came out as their store's splitbrain.yaml expects. */
export function countExpected(claims: readonly ClaimRow[]): {
  readonly upheld: number;
  readonly broken: number;
} {
  const upheld = claims.filter((claim) => !claim.isViolationExpected && claim.state === 'upheld');
  const broken = claims.filter((claim) => claim.isViolationExpected && claim.state === 'refuted');
  return { upheld: upheld.length, broken: broken.length };
}

/** `5 of 5 claims as expected: 3 upheld, 2 known to be broken`. */
export function tallyText(claims: readonly ClaimRow[]): string {
  const { upheld, broken } = countExpected(claims);
  const parts = [
    ...(upheld === 0 ? [] : [`${upheld} upheld`]),
    ...(broken === 0 ? [] : [`${broken} known to be broken`]),
  ];
  const noun = inflect(claims.length, 'claim');
  const detail = parts.length === 0 ? '' : `: ${parts.join(', ')}`;
  return `${upheld + broken} of ${claims.length} ${noun} as expected${detail}`;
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
    [recoveryProblems[FAILED_RESTART] ?? 0, 'with a failed restart'],
    [recoveryProblems[OUTAGE] ?? 0, 'with an outage'],
    [inconclusiveRuns, 'inconclusive'],
  ] as const;
  return counts.flatMap(([runs, text]) => (runs === 0 ? [] : `${runs} ${text}`)).join(', ');
}
