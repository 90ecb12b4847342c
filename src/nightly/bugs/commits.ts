import type { CommitRange } from '../../contract/night-terms.ts';
import { joinCoverage, listLacking } from '../../run/findings/coverage.ts';
import type { Lineage, VersionVisit } from '../ledger/lineage.ts';
import { isSameStore, type Ledger } from '../records.ts';
import type { BugStatus } from './bug-status.ts';
import { type BugEvidence, count, countExposure, gatherRuns } from './evidence.ts';
import type { Prerequisites } from './exposure.ts';
import { addRates, countRunsToRuleOut } from './rate.ts';

/** A commit counts as free of a bug when the bug would have shown with this probability. */
const CERTAINTY = 0.95;

/**
 * The range of commits that introduced a bug, or brought it back. A night that missed a rare bug
 * proves little, so the range extends back until its versions have passed enough runs, or to the
 * oldest version.
 */
export function findCommits(
  { bug, bad, evidence }: BugStatus,
  lineage: Lineage,
  ledger: Ledger,
): CommitRange {
  const isGone = ({ at, night }: VersionVisit) =>
    night?.pending?.includes(bug.id) === false &&
    at < (bad.at(-1)?.at ?? 0) &&
    !evidence.badVersions.includes(night.version);
  const returnedAt = bad.find(({ night }) => night && night.name === bug.returnedIn)?.at ?? 0;
  const goneAt = Math.max(lineage.line.findLast(isGone)?.at ?? -1, returnedAt - 1);
  // Nights before the bug was first seen did not list it as pending either.
  const [first] = bad.filter((visit) => visit.at > goneAt && lineage.nameCommit(visit) !== null);
  if (first === undefined) return { firstBad: null, lastGood: null };
  const usual = evidence.reproducers.filter(({ source }) => source === 'claim');
  const rate = addRates(usual.map((reproducer) => count(evidence, reproducer, [first.version])));
  const needed = countRunsToRuleOut(rate, CERTAINTY);
  // Nights that did not know the bug counted each kind of fault separately.
  const needs = [[], ...(bug.faults ?? []).map((kind) => [kind])];
  const counted = new Set<string>();
  let lastGood: CommitRange['lastGood'] = null;
  let runs = 0;
  let earlierRuns = 0;
  const ofNights = {
    ...evidence,
    samples: gatherRuns({ ...bug, samples: [] }, ledger.counts, 0).samples,
  };
  for (const visit of lineage.line
    .filter((earlier) => lineage.precedes(earlier, first))
    .reverse()) {
    const commit = lineage.nameCommit(visit);
    if (commit === null || counted.has(visit.version)) continue;
    if (runs >= needed || evidence.badVersions.includes(visit.version)) break;
    if (wasBlind(ledger, visit.version, evidence)) break;
    // The store is the same on both visits, so no commit between them introduced the bug.
    if (isSameStore(visit, first)) break;
    counted.add(visit.version);
    const countPasses = (all: BugEvidence) =>
      usual.reduce((sum, one) => sum + countExposure(all, one, [visit.version], needs).runs, 0);
    runs += countPasses(evidence);
    // `repeat` and later nights may have gone back to this version.
    earlierRuns += Math.min(countPasses(ofNights), countRunsBefore(first, visit.version, lineage));
    lastGood = { commit, runs, earlierRuns, isCertain: runs >= needed };
  }
  return { firstBad: lineage.nameCommit(first), lastGood };
}

/** All runs that nights have made on a version before a visit. */
function countRunsBefore({ at }: VersionVisit, version: string, { visits }: Lineage): number {
  const earlier = visits.filter((visit) => visit.at < at && visit.version === version);
  return earlier.reduce((sum, { night }) => sum + (night?.runs ?? 0), 0);
}

/**
 * Whether the runs of a version are known to have lacked a check or a feature that a bug needs,
 * such as a pattern in `logFindings`.
 */
function wasBlind({ evidence }: Ledger, version: string, { uses = {} }: Prerequisites): boolean {
  const all = evidence
    .filter((known) => known.version === version)
    .map(({ tally }) => tally.coverage);
  return all.some(Boolean) && listLacking(joinCoverage(...all), uses).length > 0;
}

/** The first night that reported a bug as fixed since it last occurred; undefined if none has. */
export function findFix({ bug, bad }: BugStatus, { line }: Lineage): VersionVisit | undefined {
  const lastAt = bad.at(-1)?.at ?? Infinity;
  return line.find(({ at, night }) => at > lastAt && night?.pending?.includes(bug.id) === false);
}
