/**
 * Decides from counted runs whether a bug is fixed, and which run tells most next. Nights and
 * `repeat` share these rules.
 */
import { getTraits } from '../../contract/runtime.ts';
import type { Reproducer, Sample } from '../records.ts';
import { countRunsToRuleOut, countRunsToShow, findLowestRate, type Rate } from './rate.ts';

/** A fix is verified when the old bug would have shown with this probability. */
const CERTAINTY = 0.99;
/** The usual runs agree with a scenario when they would have shown it with this probability. */
const AGREEMENT = 0.95;

/**
 * Runs in the simulator are cheap, so it demands more of them. `maxRate`: a change can make even a
 * certain failure rare, so no rate is trusted above this. `failures`: so many measure a rate.
 * `tries`: each scenario gets so many runs. `patience`: one that has not failed by then is dropped.
 * `usual`: at most so many usual runs must agree with a scenario.
 */
const EFFORT = {
  simulated: { maxRate: 0.1, failures: 10, tries: 5, patience: 500, usual: 200 },
  real: { maxRate: 0.25, failures: 5, tries: 2, patience: 10, usual: 10 },
} as const;

/** A reproducer is useless on a version if so many runs neither passed nor showed the bug. */
const MAX_UNCLEAR = 10;

/** All that was counted for one bug. */
export interface BugEvidence {
  readonly reproducers: readonly Reproducer[];
  readonly samples: readonly Sample[];
  /** The versions of the store that have the bug, oldest first. */
  readonly badVersions: readonly string[];
  /** The versions whose passed runs count towards a fix. */
  readonly laterVersions: readonly string[];
  /** The version under test. */
  readonly version: string;
  /** Whether that is another build of a commit that has the bug, which fixes nothing. */
  readonly isAtBadCommit?: boolean;
}

/** How far one reproducer is from verifying a fix. */
export interface Proof {
  readonly reproducer: Reproducer;
  /** On the versions that have the bug. */
  readonly rate: Rate;
  /** With the usual runs that must agree, if the reproducer is a scenario. */
  readonly needed: number;
  readonly passed: number;
  /** The runs on later versions that count for nothing, such as those with another violation. */
  readonly unclear: number;
  /** The reproducers whose runs are still missing. */
  readonly missing: readonly Reproducer[];
}

/** `not reproduced`: the store has changed, but too few runs have passed since. */
export type BugState = 'open' | 'not reproduced' | 'fixed';

/** The state of a bug, and the proof that is closest. That is null if no rate was measured. */
export function judgeBug(evidence: BugEvidence): {
  readonly state: BugState;
  readonly proof: Proof | null;
} {
  const proof = listProofs(evidence)[0] ?? null;
  if (evidence.badVersions.includes(evidence.version)) return { state: 'open', proof };
  const isFixed = proof !== null && proof.passed >= proof.needed && !evidence.isAtBadCommit;
  return { state: isFixed ? 'fixed' : 'not reproduced', proof };
}

/** The reproducer that should get the next fresh seed; null if more runs would tell nothing. */
export function chooseTrial(evidence: BugEvidence): Reproducer | null {
  const { state, proof } = judgeBug(evidence);
  if (state === 'fixed') return null;
  const usable = evidence.reproducers.filter((one) => !isUseless(evidence, one));
  if (state === 'open' || proof === null) return chooseToMeasure(evidence, usable);
  const isPossible = ({ missing }: Proof) => missing.every((one) => usable.includes(one));
  return listProofs(evidence).find(isPossible)?.missing[0] ?? null;
}

/** The proofs that are possible, the one that takes least time first. */
function listProofs(evidence: BugEvidence): readonly Proof[] {
  const { reproducers, badVersions } = evidence;
  const hasFailed = (versions: readonly string[]) => (one: Reproducer) =>
    count(evidence, one, versions).failed > 0;
  // A change of timing can spoil a scenario, so only those count that failed on the latest version.
  const latest = badVersions.findLast((version) => reproducers.some(hasFailed([version])));
  const proofs = reproducers.filter(hasFailed(latest === undefined ? [] : [latest])).map((one) => {
    const own = {
      reproducer: one,
      needed: countRunsToShow(estimateRate(evidence, one), CERTAINTY),
    };
    const parts = [own, ...findAgreement(evidence, one)].map((part) => measurePart(evidence, part));
    const sum = (field: 'needed' | 'passed' | 'unclear' | 'leftMs') =>
      parts.reduce((total, part) => total + part[field], 0);
    const { failed, runs } = count(evidence, one, badVersions);
    const proof: Proof = {
      reproducer: one,
      rate: { failed, runs },
      needed: sum('needed'),
      passed: sum('passed'),
      unclear: sum('unclear'),
      missing: parts.filter(({ passed, needed }) => passed < needed).map((part) => part.reproducer),
    };
    return { proof, leftMs: sum('leftMs') };
  });
  return proofs.sort((a, b) => a.leftMs - b.leftMs).map(({ proof }) => proof);
}

/** So many runs of a reproducer must pass. */
interface Demand {
  readonly reproducer: Reproducer;
  readonly needed: number;
}

function measurePart(evidence: BugEvidence, { reproducer, needed }: Demand) {
  const before = count(evidence, reproducer, evidence.badVersions);
  const { runs, passed, costMs } = count(evidence, reproducer, evidence.laterVersions);
  const runMs = (before.costMs + costMs + 1) / (before.runs + runs);
  const leftMs = (Math.max(0, needed - passed) * runMs * (runs + 1)) / (passed + 1);
  return { reproducer, needed, passed: Math.min(passed, needed), unclear: runs - passed, leftMs };
}

/**
 * A scenario has fixed times, so another timeout can spoil it while the bug stays. Therefore, the
 * usual runs that showed the bug most often must pass too.
 */
function findAgreement(evidence: BugEvidence, scenario: Reproducer): readonly Demand[] {
  if (scenario.source === 'claim') return [];
  const hasDrawnFaults = ({ source, cluster, conditions }: Reproducer) =>
    source === 'claim' && cluster === scenario.cluster && !('scenario' in JSON.parse(conditions));
  const demands = evidence.reproducers.filter(hasDrawnFaults).flatMap((reproducer) => {
    const rate = count(evidence, reproducer, evidence.badVersions);
    const needed = Math.min(getEffort(reproducer).usual, countRunsToRuleOut(rate, AGREEMENT));
    return rate.failed === 0 ? [] : { reproducer, needed };
  });
  return demands.sort((a, b) => a.needed - b.needed).slice(0, 1);
}

/**
 * A cautious estimate. It is at most half of the rate on the first and on the latest version: a
 * second bug that looks alike may have raised the rate in between.
 */
function estimateRate(evidence: BugEvidence, reproducer: Reproducer): number {
  const { badVersions } = evidence;
  const countOn = (version: string) => count(evidence, reproducer, [version]);
  const hasFailed = (version: string) => countOn(version).failed > 0;
  const ends = [badVersions.find(hasFailed), badVersions.findLast(hasFailed)];
  const halves = ends
    .flatMap((one) => (one === undefined ? [] : countOn(one)))
    .map((one) => one.failed / one.runs / 2);
  const lowest = findLowestRate(count(evidence, reproducer, badVersions));
  return Math.min(getEffort(reproducer).maxRate, lowest, ...halves);
}

/** Prefers what fails most often for its cost, and gives the others the benefit of the doubt. */
function chooseToMeasure(evidence: BugEvidence, usable: readonly Reproducer[]): Reproducer | null {
  const { version, badVersions } = evidence;
  const arms = usable.map((one) => ({
    one,
    effort: getEffort(one),
    now: count(evidence, one, [version]),
    ever: count(evidence, one, badVersions),
  }));
  const untried = arms.find(
    ({ one, now, effort }) => one.source !== 'claim' && now.runs < effort.tries,
  );
  if (untried !== undefined) return untried.one;
  if (arms.some(({ now, ever, effort }) => now.failed > 0 && ever.failed >= effort.failures)) {
    return null;
  }
  const hope = ({ failed, costMs }: Sample) => (failed + Math.sqrt(failed) + 1) / (costMs + 1);
  const open = arms.filter(({ now, effort }) => now.failed > 0 || now.runs < effort.patience);
  return open.sort((a, b) => hope(b.now) - hope(a.now))[0]?.one ?? null;
}

function isUseless(evidence: BugEvidence, reproducer: Reproducer): boolean {
  const { runs, passed, failed } = count(evidence, reproducer, [evidence.version]);
  return runs >= MAX_UNCLEAR && passed + failed === 0;
}

/** The sum of a reproducer's runs on these versions. */
export function count(
  { samples, version }: BugEvidence,
  { id }: Reproducer,
  versions: readonly string[],
): Sample {
  const sum = { reproducer: id, version, runs: 0, passed: 0, failed: 0, costMs: 0 };
  const wanted = new Set(versions);
  for (const sample of samples) {
    if (sample.reproducer !== id || !wanted.has(sample.version)) continue;
    for (const field of ['runs', 'passed', 'failed', 'costMs'] as const)
      sum[field] += sample[field];
  }
  return sum;
}

function getEffort(reproducer: Reproducer): (typeof EFFORT)[keyof typeof EFFORT] {
  return EFFORT[getTraits(reproducer).hasVirtualTime ? 'simulated' : 'real'];
}
