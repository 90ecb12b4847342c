/**
 * Decides from counted runs whether a bug is fixed, and which run is missing. Nights and `repeat`
 * share these rules.
 */
import { getTraits } from '../../contract/runtime.ts';
import type { Bug, FailedRun, Reproducer } from '../records.ts';
import {
  type BugEvidence,
  count,
  countExposure,
  findUncounted,
  type Uncounted,
} from './evidence.ts';
import { explains } from './failed-runs.ts';
import { countRunsToDiffer, countRunsToRuleOut, type FailureRate } from './rate.ts';
import { isScenario } from './reproducers.ts';

/** A fix is verified when the old bug would have shown with this probability. */
const CERTAINTY = 0.99;
/**
 * The confidence with which random runs must confirm a scenario's result, and with which passing
 * runs show that a scenario is outdated.
 */
const LIKELY = 0.95;
const MIN_RANDOM_RUNS = 2;
/** A reproducer is useless on a version after this many runs, if none passed or showed the bug. */
const MAX_UNCLEAR = 10;

/** Runs in the simulator are cheap, so more of them are required. */
const LIMITS = {
  simulated: { minPasses: 44, maxPasses: 1000, maxRandomRuns: 200, failures: 10, patience: 500 },
  real: { minPasses: 5, maxPasses: 20, maxRandomRuns: 10, failures: 5, patience: 10 },
};

/** `not reproduced`: the store has changed, but too few runs have passed since. */
export type BugState = 'open' | 'not reproduced' | 'fixed';

/**
 * How many runs of a reproducer must pass after the store has changed, and how many have passed.
 */
interface Part {
  readonly reproducer: Reproducer;
  /** On the versions that have the bug. */
  readonly rate: FailureRate;
  readonly needed: number;
  readonly passed: number;
}

/**
 * The runs that verify a fix. `needed` and `passed` are sums over all parts, and `reproducer` is
 * that of the first part.
 */
export interface FixProof extends Part, Uncounted {
  /** The scenarios, newest first, and then the random runs. */
  readonly parts: readonly Part[];
  /** About how long the missing runs take. Missing in the simulator, where they take seconds. */
  readonly leftMs?: number | undefined;
}

/** The state of a bug, and its proof. The proof is null if no further passes can verify a fix. */
export function judgeBug(evidence: BugEvidence): {
  readonly state: BugState;
  readonly proof: FixProof | null;
} {
  const { badVersions, laterVersions, version, fixedOn = [], isAtBadCommit } = evidence;
  const { unexplained = [] } = evidence;
  const isSettled = laterVersions.some((later) => fixedOn.includes(later));
  const parts = listParts(evidence).map((part) =>
    isSettled ? { ...part, needed: part.passed } : part,
  );
  const proof = sumParts(evidence, parts);
  if (badVersions.includes(version)) return { state: 'open', proof };
  const hasPassed = isSettled || (proof !== null && proof.passed >= proof.needed);
  // A failure without a scenario waits for quiet nights, unless random runs can verify its fix.
  const mustWait = proof && !isThorough(evidence, proof.reproducer) && unexplained.length > 0;
  if (hasPassed && !isSettled && mustWait) return { state: 'not reproduced', proof: null };
  return { state: hasPassed && !isAtBadCommit ? 'fixed' : 'not reproduced', proof };
}

/** The failures that none of the scenarios required for the proof can explain. */
export function listUnexplained(
  { failedRuns = [] }: Bug,
  evidence: BugEvidence,
): readonly FailedRun[] {
  const parts = listScenarioParts(evidence).filter(isAffordable);
  if (parts.length === 0) return [];
  return failedRuns.filter((run) => !parts.some(({ reproducer }) => explains(reproducer, run)));
}

/**
 * The next reproducer that a proof needs a passing run of; null if there is none, or if another
 * failure stops all runs of such a reproducer.
 */
export function findMissingRun(evidence: BugEvidence, proof: FixProof): Reproducer | null {
  const missing = proof.parts.filter(({ passed, needed }) => passed < needed);
  const isBlocked = missing.some(({ reproducer }) => isUseless(evidence, reproducer));
  return isBlocked ? null : (missing[0]?.reproducer ?? null);
}

/**
 * The scenarios that can verify a fix and still fail on the versions with the bug, newest first.
 */
export function listReliableScenarios(evidence: BugEvidence): readonly Reproducer[] {
  return listScenarioParts(evidence)
    .filter((part) => isAffordable(part) && !isOutdated(evidence, part))
    .map(({ reproducer }) => reproducer);
}

/** The scenarios, newest first, and then the claims. */
export function orderToMeasure(evidence: BugEvidence): readonly Reproducer[] {
  return [...selectReproducers(evidence).filter(isScenario).reverse(), ...listClaims(evidence)];
}

/**
 * The first of these reproducers that has had too few runs to estimate a rate. Null if a reliable
 * scenario comes before it.
 *
 * @param enoughPasses a scenario that needs no more passes than this has had enough runs
 */
export function findUnmeasured(
  evidence: BugEvidence,
  reproducers: readonly Reproducer[],
  enoughPasses = 0,
): Reproducer | null {
  const reliable = listReliableScenarios(evidence);
  for (const reproducer of reproducers) {
    const { failures, patience } = getLimits(reproducer);
    const { failed, runs } = count(evidence, reproducer, evidence.badVersions);
    const isQuick = isScenario(reproducer) && countPasses(evidence, reproducer) <= enoughPasses;
    if (failed < failures && runs < patience && !isQuick) return reproducer;
    if (reliable.includes(reproducer)) break;
  }
  return null;
}

export function isUseless(evidence: BugEvidence, reproducer: Reproducer): boolean {
  const { runs, passed, failed } = count(evidence, reproducer, [evidence.version]);
  return runs >= MAX_UNCLEAR && passed + failed === 0;
}

/**
 * A bug of the bundled store can have reproducers in both runtimes. In that case, only the
 * simulator's reproducers count.
 */
function selectReproducers({ reproducers }: BugEvidence): readonly Reproducer[] {
  const simulated = reproducers.filter((reproducer) => getTraits(reproducer).isRepeatable);
  return simulated.length > 0 ? simulated : reproducers;
}

/**
 * Each scenario must pass, and so must some random runs. Where runs are cheap (the simulator) or a
 * wrong verdict is costly (a bisection), any reproducer with a failure rate can serve instead.
 */
function listParts(evidence: BugEvidence): readonly Part[] {
  const scenarios = listScenarioParts(evidence);
  const affordable = scenarios.filter(isAffordable);
  const isCurrent = (part: Part) => !isOutdated(evidence, part);
  if (affordable.some(isCurrent)) return [...affordable, ...listRandomParts(evidence)];
  const alone = listClaims(evidence).map((claim) => makePart(evidence, claim));
  const [cheapest] = [...scenarios.filter(isCurrent), ...alone]
    .filter(({ reproducer, rate }) => rate.failed > 0 && isThorough(evidence, reproducer))
    .sort((a, b) => a.needed * a.reproducer.durationMs - b.needed * b.reproducer.durationMs);
  if (cheapest === undefined) return [];
  const others = listRandomParts(evidence).filter(
    (part) => part.reproducer !== cheapest.reproducer,
  );
  return [cheapest, ...(isScenario(cheapest.reproducer) || evidence.isMixed ? others : [])];
}

function listScenarioParts(evidence: BugEvidence): readonly Part[] {
  return selectReproducers(evidence)
    .filter(isScenario)
    .map((scenario) => makePart(evidence, scenario))
    .filter(({ rate }) => rate.failed > 0)
    .reverse();
}

/**
 * A change of timing can make a scenario pass while the bug remains, so random runs must pass too.
 * They come from the claim that has shown the bug most often, or from every claim if the bug may
 * really be two bugs.
 */
function listRandomParts(evidence: BugEvidence): readonly Part[] {
  const parts = listClaims(evidence).map((claim) => {
    const { failed, runs } = count(evidence, claim, evidence.badVersions);
    const likely = evidence.isMixed ? Infinity : countRunsToRuleOut({ failed, runs }, LIKELY);
    const thorough = Math.min(getLimits(claim).maxRandomRuns, scale(evidence, claim, likely));
    const needed = Math.max(MIN_RANDOM_RUNS, isThorough(evidence, claim) ? thorough : 0);
    return makePart(evidence, claim, needed);
  });
  parts.sort((a, b) => b.rate.failed - a.rate.failed);
  return evidence.isMixed ? parts : parts.slice(0, 1);
}

function listClaims(evidence: BugEvidence): readonly Reproducer[] {
  return selectReproducers(evidence).filter((reproducer) => !isScenario(reproducer));
}

function makePart(
  evidence: BugEvidence,
  reproducer: Reproducer,
  needed: number = countPasses(evidence, reproducer),
): Part {
  const { failed, runs } = count(evidence, reproducer, listRatedVersions(evidence, reproducer));
  const exposed = countExposure(evidence, reproducer, evidence.laterVersions);
  const isByTime = isThorough(evidence, reproducer) && !isScenario(reproducer);
  const whole = isByTime ? Math.floor(exposed.timeMs / reproducer.durationMs) : Infinity;
  return {
    reproducer,
    rate: { failed, runs },
    needed,
    passed: Math.min(needed, exposed.runs, whole),
  };
}

/** The number of passing runs of a reproducer that verify a fix. */
function countPasses(evidence: BugEvidence, reproducer: Reproducer): number {
  const versions = listRatedVersions(evidence, reproducer);
  const { failed, runs } = count(evidence, reproducer, versions);
  // A change may make a bug rarer, and a second bug that looks alike may have raised its rate for a
  // while.
  const rates = versions
    .map((version) => count(evidence, reproducer, [version]))
    .filter((rate) => rate.failed > 0);
  const ends = [rates[0], rates.at(-1)].map((end) => (end ? (failed * end.runs) / end.failed : 0));
  const cautious = isThorough(evidence, reproducer) ? 2 * Math.max(runs, ...ends) : runs;
  const passes = countRunsToDiffer({ failed, runs: cautious }, CERTAINTY);
  return scale(evidence, reproducer, Math.max(getLimits(reproducer).minPasses, passes));
}

/** Nights stretch their random runs, so it takes more runs of the usual length to match them. */
function scale(evidence: BugEvidence, reproducer: Reproducer, passes: number): number {
  const { runs, timeMs } = count(evidence, reproducer, evidence.badVersions);
  if (isScenario(reproducer) || runs === 0) return passes;
  return Math.ceil(passes * Math.max(1, timeMs / runs / reproducer.durationMs));
}

/** The versions whose runs determine a rate. For a scenario, they end at its last failure. */
function listRatedVersions(evidence: BugEvidence, reproducer: Reproducer): readonly string[] {
  const { badVersions } = evidence;
  if (!isScenario(reproducer)) return badVersions;
  const hasFailed = (version: string) => count(evidence, reproducer, [version]).failed > 0;
  return badVersions.slice(0, badVersions.findLastIndex(hasFailed) + 1);
}

/** Whether a scenario keeps passing on versions that still have the bug. */
function isOutdated(evidence: BugEvidence, { reproducer, rate }: Part): boolean {
  const since = evidence.badVersions.slice(listRatedVersions(evidence, reproducer).length);
  return count(evidence, reproducer, since).passed >= countRunsToRuleOut(rate, LIKELY);
}

function isAffordable({ reproducer, needed }: Part): boolean {
  return needed <= getLimits(reproducer).maxPasses;
}

function isThorough({ isBisecting = false }: BugEvidence, reproducer: Reproducer): boolean {
  return isBisecting || getTraits(reproducer).isRepeatable;
}

function getLimits(reproducer: Reproducer) {
  return getTraits(reproducer).isRepeatable ? LIMITS.simulated : LIMITS.real;
}

function sumParts(evidence: BugEvidence, parts: readonly Part[]): FixProof | null {
  const [first] = parts;
  if (first === undefined) return null;
  const sum = (pick: (part: Part) => number) => parts.reduce((all, part) => all + pick(part), 0);
  const { hasVirtualTime, overheadMs } = getTraits(first.reproducer);
  const leftMs = sum(
    ({ reproducer, needed, passed }) => (needed - passed) * (reproducer.durationMs + overheadMs),
  );
  const reproducers = parts.map(({ reproducer }) => reproducer);
  return {
    ...first,
    ...findUncounted(evidence, reproducers),
    parts,
    needed: sum(({ needed }) => needed),
    passed: sum(({ passed }) => passed),
    ...(!hasVirtualTime && { leftMs }),
  };
}
