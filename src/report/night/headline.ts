/** What a night says first: a few words, and one line of figures. */
import { capitalize, countNoun } from '../format.ts';
import { isFailing, isListed, isNewBug, listOpenDoubts } from './briefing.ts';
import type { ClaimRow, NightPage } from './night-page-data.ts';
import { describeQuiet, hasPassedSelfCheck } from './tally.ts';

const MINUTE_MS = 60_000;

/**
 * `Passed`, `1 new bug` or `Needs about 12 more minutes`. It also names a bug that has gone quiet
 * without a verified fix.
 */
export function wordHeadline(page: NightPage): string {
  const [quiet, ...others] = page.bugs.filter((bug) => bug.isQuiet && !isListed(bug));
  if (quiet === undefined) return wordOutcome(page);
  const more = others.length > 0 ? `, and ${countNoun(others.length, 'more bug')} may remain` : '';
  return `${wordOutcome(page)}; ${describeQuiet(quiet)}${more}`;
}

function wordOutcome(page: NightPage): string {
  const unlisted = page.bugs.filter((bug) => !isListed(bug));
  switch (page.verdict) {
    case 'violation': {
      const found = unlisted.filter(isNewBug).length;
      const open = unlisted.filter(isFailing).length - found;
      const old = open > 0 ? `, ${open} still open` : '';
      if (found > 0) return countNoun(found, 'new bug') + old;
      return `${countNoun(open, 'bug is', 'bugs are')} still open`;
    }
    case 'valid':
      return page.onlyClaim === undefined
        ? 'Passed'
        : `Only '${page.onlyClaim}' was tested, and passed`;
    case 'error':
      return page.endedAt !== null && hasMissedViolation(page)
        ? 'The self-check failed'
        : 'The test did not work';
    case 'inconclusive': {
      const doubts = listOpenDoubts(page).length;
      if (doubts > 0) return countNoun(doubts, 'possible bug');
      if (page.endedAt === null) return 'Not finished yet';
      if (unlisted.some(({ state, isQuiet }) => state === 'not reproduced' && !isQuiet))
        return 'Needs more runs to verify a fix';
      const weak = findWeakestClaim(page.claims);
      if (weak === undefined && page.gaps.length > 0) return 'Records of earlier nights are lost';
      return weak?.lacks ? capitalize(describeNeed(weak)) : 'A claim is in doubt';
    }
  }
}

/** Whether a self-check had runs, and has found nothing in them. */
export function hasMissedViolation({
  claims,
  plantedBug,
}: Pick<NightPage, 'claims' | 'plantedBug'>): boolean {
  return (
    (plantedBug?.isFound === false && plantedBug.runs > 0) ||
    claims.some(
      ({ isViolationExpected, state, runs }) =>
        isViolationExpected && state !== 'refuted' && runs > 0,
    )
  );
}

/** Of the claims that keep a night from being valid, the one that needs the most time. */
export function findWeakestClaim(claims: readonly ClaimRow[]): ClaimRow | undefined {
  const weak = claims.filter(
    ({ state, missing, isViolationExpected, isRefutedByKnownBugs }) =>
      state !== (isViolationExpected || isRefutedByKnownBugs ? 'refuted' : 'upheld') ||
      missing !== null,
  );
  const need = ({ leftMs = Number.MAX_VALUE }: ClaimRow) => leftMs;
  return weak.sort((a, b) => need(b) - need(a))[0];
}

/** `needs about 12 more minutes`, or without an estimate `needs more crash faults`. */
export function describeNeed({ leftMs, lacks, runs }: ClaimRow): string {
  if (leftMs !== undefined) return `needs ${describeTimeLeft(leftMs)}`;
  if (lacks === undefined) return 'is in doubt';
  return `needs more ${runs === 0 ? 'runs' : lacks}`;
}

/** `about 12 more minutes`. */
export function describeTimeLeft(ms: number): string {
  const minutes = Math.ceil(ms / MINUTE_MS);
  return minutes < 120
    ? `about ${countNoun(minutes, 'more minute')}`
    : `about ${countNoun(Math.round(minutes / 60), 'more hour')}`;
}

/** What was tested, how much, and whether the test works. */
export function listFigures(page: NightPage): readonly string[] {
  const { commit, totals, spentMs, nights, gaps } = page;
  const { runs = 0, containerRuns = 0, operations = 0, faults = 0 } = totals ?? {};
  const time =
    spentMs < 2 * MINUTE_MS
      ? countNoun(Math.round(spentMs / 1000), 'second')
      : countNoun(Math.round(spentMs / MINUTE_MS), 'minute');
  const real = containerRuns > 0 && containerRuns < runs ? ` (${containerRuns} in containers)` : '';
  return [
    ...(commit === null ? [] : [`commit ${commit}`]),
    `${countNoun(runs, 'run')}${real} in ${time}`,
    countNoun(operations, 'operation'),
    countNoun(faults, 'fault'),
    ...(hasPassedSelfCheck(page) ? ['the self-check passed'] : []),
    // In CI, this shows that the earlier nights were lost.
    ...(nights.length === 1 && gaps.length === 0 ? ['first night in this folder'] : []),
  ];
}
