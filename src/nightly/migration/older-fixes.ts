/** Decides by the rules of older versions whether a bug was fixed, if no night recorded that. */
import { getTraits } from '../../contract/runtime.ts';
import { assessBug } from '../bugs/bug-status.ts';
import { type BugEvidence, count, countExposure } from '../bugs/evidence.ts';
import { countRunsToRuleOut, type FailureRate, findLowestRate } from '../bugs/rate.ts';
import { isScenario } from '../bugs/reproducers.ts';
import { Lineage } from '../ledger/lineage.ts';
import type { Bug, Ledger, Reproducer, Version } from '../records.ts';
import type { OlderSample } from './older-records.ts';

/** The exponents for a probability of 99 % and of 95 %. */
const [CERTAIN, LIKELY] = [Math.log(100), Math.log(20)];

/** How many runs had to pass, and their total time and number of rounds. */
interface Needed {
  readonly runs: number;
  readonly timeMs?: number;
  readonly tries?: number;
}

/**
 * Passing runs of one reproducer that had failed on the latest version were enough. If that
 * reproducer was a scenario, random runs had to confirm the result.
 */
export function wasFixedOn(version: Version, bug: Bug, ledger: Ledger): boolean {
  const { evidence, state } = assessBug(bug, ledger, new Lineage(ledger, version));
  if (state === 'open' || state === 'other branch' || evidence.isAtBadCommit) return false;
  const { reproducers, badVersions } = evidence;
  const listFailing = (versions: readonly string[]) =>
    reproducers.filter((reproducer) => count(evidence, reproducer, versions).failed > 0);
  const latest = badVersions.map((bad) => listFailing([bad])).findLast((all) => all.length > 0);
  const random = listFailing(badVersions).filter(
    (reproducer) => !isScenario(reproducer) && !('scenario' in JSON.parse(reproducer.conditions)),
  );
  const hasAgreed =
    random.length === 0 ||
    random.some((claim) => hasPassed(evidence, claim, findAgreement(evidence, claim)));
  return (latest ?? []).some(
    (reproducer) =>
      hasPassed(evidence, reproducer, findNeeded(evidence, reproducer)) &&
      (hasAgreed || !isScenario(reproducer)),
  );
}

function hasPassed(evidence: BugEvidence, reproducer: Reproducer, needed: Needed): boolean {
  const { runs, timeMs } = countExposure(evidence, reproducer, evidence.laterVersions);
  const tries = sum(evidence, reproducer, evidence.laterVersions, 'tries');
  return runs >= needed.runs && timeMs >= (needed.timeMs ?? 0) && tries >= (needed.tries ?? 0);
}

function findNeeded(evidence: BugEvidence, reproducer: Reproducer): Needed {
  const { badVersions } = evidence;
  const rate = count(evidence, reproducer, badVersions);
  const { failed } = rate;
  if (getTraits(reproducer).isRepeatable) return { runs: Math.max(44, countCautiously(rate)) };
  const tries =
    sum(evidence, reproducer, badVersions, 'tries') +
    sum(evidence, reproducer, badVersions, 'failedTries');
  if (sum(evidence, reproducer, badVersions, 'usedFailures') > 0)
    return { runs: 2, tries: countCautiously({ failed, runs: Math.max(failed, tries) }) };
  let passes = 0;
  for (let luck = 1; luck > 0.01; luck *= 1 - failed / (rate.runs + passes)) passes++;
  const runs = Math.max(5, passes);
  if (tries > 0) return { runs };
  // Each millisecond was a try.
  const testedMs = Math.max(failed, measureTestedMs(evidence, reproducer));
  return { runs, timeMs: countCautiously({ failed, runs: testedMs }) };
}

function findAgreement(evidence: BugEvidence, claim: Reproducer): Needed {
  const rate = count(evidence, claim, evidence.badVersions);
  if (getTraits(claim).isRepeatable) return { runs: Math.min(200, countRunsToRuleOut(rate, 0.95)) };
  const times = Math.max(Math.expm1(LIKELY / rate.failed), (2 * LIKELY) / rate.failed);
  const timeMs = Math.min(10 * claim.durationMs, times * measureTestedMs(evidence, claim));
  return { runs: 2, timeMs };
}

/**
 * The number of tries needed to show a bug, assuming the lowest rate that its failures allow or
 * half the measured rate, whichever is lower.
 */
function countCautiously(rate: FailureRate): number {
  const cautious = Math.min(findLowestRate(rate), rate.failed / rate.runs / 2);
  return Math.ceil(-CERTAIN / Math.log1p(-cautious));
}

function measureTestedMs(evidence: BugEvidence, reproducer: Reproducer): number {
  const { badVersions } = evidence;
  const unusedMs = sum(evidence, reproducer, badVersions, 'unusedMs');
  return count(evidence, reproducer, badVersions).timeMs - unusedMs;
}

function sum(
  { samples }: BugEvidence,
  { id }: Reproducer,
  versions: readonly string[],
  field: 'tries' | 'failedTries' | 'usedFailures' | 'unusedMs',
): number {
  return samples
    .filter(({ reproducer, version }) => reproducer === id && versions.includes(version))
    .reduce((all, sample: OlderSample) => all + (sample[field] ?? 0), 0);
}
