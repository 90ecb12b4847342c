/**
 * Decides from counted runs whether a bug is fixed, and which run tells most next. Nights and
 * `repeat` share these rules.
 */
import { getTraits } from '../../contract/runtime.ts';
import type { ByKind } from '../../nemesis/fault-record.ts';
import type { Reproducer, Sample } from '../records.ts';
import { type Counts, type Demand, getMethod } from './demands.ts';
import { countPassesWith, listNeeds, type Need, type Prerequisites } from './exposure.ts';
import type { Rate } from './rate.ts';
import { countRounds } from './reproducers.ts';

/** A reproducer is useless on a version if so many runs neither passed nor showed the bug. */
const MAX_UNCLEAR = 10;

/** All that was counted for one bug. */
export interface BugEvidence extends Prerequisites {
  /** Usual runs that are shorter could not have shown it. */
  readonly minDurationMs?: number | undefined;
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
  /** The same in tries of its scenario, if several count on one cluster. */
  readonly tries?: { readonly passed: number; readonly needed: number } | undefined;
  /** About how long the missing runs take. Missing in the simulator, where they take seconds. */
  readonly leftMs?: number | undefined;
  /** The runs on later versions that count for nothing, such as those with another violation. */
  readonly unclear: number;
  /** Of those, the valid ones that were too short, or lacked these faults. */
  readonly unexposed: { readonly short: number; readonly runs: number; readonly faults: Need };
  /** The other features that valid runs on this version lacked. */
  readonly lacked: readonly string[];
  /** The reproducers whose runs are still missing. */
  readonly missing: readonly Reproducer[];
  /** The faults that the symptoms with too few passes of their own need, by reproducer. */
  readonly wanted?: Readonly<Record<string, Need>>;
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
  if (state === 'open' || proof === null)
    return chooseToMeasure(evidence, omitLong(evidence, usable));
  const isPossible = ({ missing }: Proof) => missing.every((one) => usable.includes(one));
  return listProofs(evidence).find(isPossible)?.missing[0] ?? null;
}

/** The faults that the next usual run should draw to verify a fix: those that have had fewest passes. */
export function chooseFaults(evidence: BugEvidence, reproducer: Reproducer): ByKind<number> {
  if (reproducer.source !== 'claim' || evidence.badVersions.includes(evidence.version)) return {};
  const { lacking } = countExposure(evidence, reproducer, evidence.laterVersions);
  const wanted = judgeBug(evidence).proof?.wanted?.[reproducer.id] ?? [];
  return Object.fromEntries([...lacking, ...wanted].map((kind) => [kind, 1]));
}

/** In real time, the scenario of a whole run is not worth its minutes once it was shrunk. */
function omitLong(evidence: BugEvidence, all: readonly Reproducer[]): readonly Reproducer[] {
  const isShrunk = all.some((one) => isShortcut(one) && !isUseless(evidence, one));
  return all.filter(({ source }) => !isShrunk || source !== 'original');
}

function isShortcut(reproducer: Reproducer): boolean {
  return ['simplest', 'own'].includes(reproducer.source) && !getTraits(reproducer).hasVirtualTime;
}

/** The proofs that are possible, the one that takes least time first. */
function listProofs(evidence: BugEvidence): readonly Proof[] {
  const { reproducers, badVersions } = evidence;
  const hasFailed = (versions: readonly string[]) => (one: Reproducer) =>
    count(evidence, one, versions).failed > 0;
  // A change of timing can spoil a scenario, so only those count that failed on the latest version.
  const latest = badVersions.findLast((version) => reproducers.some(hasFailed([version])));
  const failing = reproducers.filter(hasFailed(latest === undefined ? [] : [latest]));
  const proofs = omitLong(evidence, failing).map((one) => {
    const demands = [
      findDemand(evidence, one),
      ...findAgreement(evidence, one),
      ...listSymptomDemands(evidence),
    ];
    const all = demands.map((demand) => measurePart(evidence, demand));
    // One run counts for all demands on its reproducer, so the furthest decides.
    const furthest = all.toSorted(
      (a, b) => b.needed - b.passed - (a.needed - a.passed) || b.needed - a.needed,
    );
    const parts = [...new Set(all.map((part) => part.reproducer))].flatMap(
      (own) => furthest.find((part) => part.reproducer === own) ?? [],
    );
    const sum = (
      field: 'needed' | 'passed' | 'unclear' | 'short' | 'unexposed' | 'leftMs' | 'realMs',
    ) => parts.reduce((total, part) => total + part[field], 0);
    const { failed, runs } = count(evidence, one, badVersions);
    const proof: Proof = {
      reproducer: one,
      rate: { failed, runs },
      needed: sum('needed'),
      passed: sum('passed'),
      ...(all[0]?.tries && { tries: all[0].tries }),
      ...(!getTraits(one).hasVirtualTime && { leftMs: sum('realMs') }),
      ...(evidence.symptomFaults && {
        wanted: Object.fromEntries(parts.map((part) => [part.reproducer.id, part.lacking])),
      }),
      unclear: sum('unclear'),
      unexposed: {
        short: sum('short'),
        runs: sum('unexposed'),
        faults: [...new Set(parts.flatMap((part) => (part.unexposed > 0 ? part.lacking : [])))],
      },
      lacked: listLacked(evidence),
      missing: parts.filter(({ passed, needed }) => passed < needed).map((part) => part.reproducer),
    };
    return { proof, leftMs: sum('leftMs') };
  });
  return proofs.sort((a, b) => a.leftMs - b.leftMs).map(({ proof }) => proof);
}

function listLacked({ samples, version }: BugEvidence): readonly string[] {
  return [...new Set(samples.flatMap((one) => (one.version === version && one.lacked) || []))];
}

/** How far a demand is met, in runs of the length that further trials will have. */
function measurePart(evidence: BugEvidence, demand: Demand) {
  const { reproducer } = demand;
  const before = count(evidence, reproducer, evidence.badVersions);
  const after = count(evidence, reproducer, evidence.laterVersions);
  const { lacking, short, ...exposed } = countExposure(
    evidence,
    reproducer,
    evidence.laterVersions,
    demand.needs,
  );
  const lengthMs = findLengthMs(evidence, reproducer);
  const { tries: neededTries = 0 } = demand;
  const triesPerRun = exposed.tries > 0 ? exposed.tries / exposed.runs : countRounds(reproducer);
  const countLeft = ({ runs, timeMs, tries }: typeof exposed) =>
    Math.max(
      0,
      demand.runs - runs,
      Math.ceil((demand.timeMs - timeMs) / lengthMs),
      Math.ceil((neededTries - tries) / triesPerRun),
    );
  const left = countLeft(exposed);
  const passed = Math.min(exposed.runs, countLeft({ runs: 0, timeMs: 0, tries: 0 }));
  const runMs = (before.costMs + after.costMs + 1) / (before.runs + after.runs);
  return {
    reproducer,
    needed: passed + left,
    passed,
    unclear: after.runs - exposed.runs,
    short,
    unexposed: after.passed - short - exposed.runs,
    lacking,
    tries:
      neededTries > 0
        ? { passed: Math.min(exposed.tries, neededTries), needed: neededTries }
        : undefined,
    // The runs so far say little: failures end early, and nights stretch their runs.
    realMs: left * (lengthMs + getTraits(reproducer).overheadMs),
    leftMs: (left * runMs * (after.runs + 1)) / (exposed.runs + 1),
  };
}

/** A scenario has a length of its own, which its runs have recorded. */
function findLengthMs({ samples }: BugEvidence, { id, source, durationMs }: Reproducer): number {
  if (source === 'claim') return durationMs;
  return samples.find((one) => one.reproducer === id && one.durationMs)?.durationMs ?? durationMs;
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
    if (rate.failed === 0) return [];
    return getMethod(reproducer).demandAgreement(reproducer, rate);
  });
  return demands.sort((a, b) => a.timeMs - b.timeMs).slice(0, 1);
}

/** Two mistakes may have joined as one bug. So each symptom with other faults needs passes with those, as many as its own rate asks for. */
function listSymptomDemands(evidence: BugEvidence): readonly Demand[] {
  const { reproducers, badVersions, symptomFaults = {} } = evidence;
  return Object.entries(symptomFaults).flatMap(([kind, faults]) => {
    const demands = reproducers.flatMap((reproducer) => {
      const samples = selectSamples(evidence, reproducer, badVersions);
      const failed = samples.reduce((sum, { symptoms }) => sum + (symptoms?.[kind] ?? 0), 0);
      const rate = { ...count(evidence, reproducer, badVersions), failed };
      return failed === 0 ? [] : getMethod(reproducer).demandAgreement(reproducer, rate);
    });
    const [cheapest] = demands.sort((a, b) => a.timeMs - b.timeMs);
    return cheapest ? { ...cheapest, needs: listNeeds({ faults }) } : [];
  });
}

/** Also looks at the first and the latest version alone: a second bug that looks alike may have raised the rate in between. */
function findDemand(evidence: BugEvidence, reproducer: Reproducer): Demand {
  const { badVersions } = evidence;
  const countOn = (version: string) => count(evidence, reproducer, [version]);
  const hasFailed = (version: string) => countOn(version).failed > 0;
  const ends = [badVersions.find(hasFailed), badVersions.findLast(hasFailed)].flatMap((one) =>
    one === undefined ? [] : countOn(one),
  );
  return getMethod(reproducer).demand(reproducer, count(evidence, reproducer, badVersions), ends);
}

/** Prefers what fails most often for its cost, and gives the others the benefit of the doubt. */
function chooseToMeasure(evidence: BugEvidence, usable: readonly Reproducer[]): Reproducer | null {
  const { version, badVersions } = evidence;
  const arms = usable.map((one) => ({
    one,
    effort: getMethod(one),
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
  const hope = ({ failed, costMs }: Counts) => (failed + Math.sqrt(failed) + 1) / (costMs + 1);
  // After its first failure, a reproducer loses patience only through runs that say nothing, such as those of another bug.
  const countInVain = ({ runs, passed, failed }: Counts) =>
    failed > 0 ? runs - passed - failed : runs;
  const open = arms.filter(({ now, effort }) => countInVain(now) < effort.patience);
  const ranked = open.sort((a, b) => hope(b.now) - hope(a.now)).map(({ one }) => one);
  return ranked.find(isShortcut) ?? ranked[0] ?? null;
}

function isUseless(evidence: BugEvidence, reproducer: Reproducer): boolean {
  const { runs, passed, failed } = count(evidence, reproducer, [evidence.version]);
  return runs >= MAX_UNCLEAR && passed + failed === 0;
}

/** The sum of a reproducer's runs on these versions. */
export function count(
  evidence: BugEvidence,
  reproducer: Reproducer,
  versions: readonly string[],
): Counts {
  const sum = {
    runs: 0,
    passed: 0,
    failed: 0,
    costMs: 0,
    plannedMs: 0,
    testedMs: 0,
    tries: 0,
    usedFailures: 0,
  };
  for (const sample of selectSamples(evidence, reproducer, versions)) {
    for (const field of ['runs', 'passed', 'failed', 'costMs'] as const)
      sum[field] += sample[field];
    sum.tries += (sample.tries ?? 0) + (sample.failedTries ?? 0);
    sum.usedFailures += sample.usedFailures ?? 0;
    sum.plannedMs += sample.runs * sample.durationMs;
    sum.testedMs += sample.runs * sample.durationMs - (sample.unusedMs ?? 0);
  }
  return sum;
}

/** The passes that could have shown a bug. */
interface Exposure extends Pick<Demand, 'runs' | 'timeMs'> {
  readonly tries: number;
  /** The kinds of fault that limit them. */
  readonly lacking: Need;
  /** How many other passes were too short. */
  readonly short: number;
}

/** Counts a reproducer's passes on these versions, for the need that has had least. */
export function countExposure(
  evidence: BugEvidence,
  reproducer: Reproducer,
  versions: readonly string[],
  needs: readonly Need[] = listNeeds(evidence),
): Exposure {
  const minMs = reproducer.source === 'claim' ? (evidence.minDurationMs ?? 0) : 0;
  const sums = needs.map((need) => ({ need, runs: 0, timeMs: 0, tries: 0 }));
  let short = 0;
  for (const sample of selectSamples(evidence, reproducer, versions)) {
    if (sample.durationMs < minMs) {
      short += sample.passed;
      continue;
    }
    for (const sum of sums) {
      const passes = countPassesWith(sample, sum.need);
      sum.runs += passes;
      sum.timeMs += passes * sample.durationMs;
      if (passes > 0) sum.tries += Math.floor(((sample.tries ?? 0) * passes) / sample.passed);
    }
  }
  const runs = Math.min(...sums.map((sum) => sum.runs));
  const timeMs = Math.min(...sums.map((sum) => sum.timeMs));
  const least = sums.filter((sum) => sum.runs === runs || sum.timeMs === timeMs);
  const tries = Math.min(...sums.map((sum) => sum.tries));
  return { runs, timeMs, tries, short, lacking: least.flatMap(({ need }) => need) };
}

function selectSamples(evidence: BugEvidence, reproducer: Reproducer, versions: readonly string[]) {
  const wanted = new Set(versions);
  const durationMs = findLengthMs(evidence, reproducer);
  return evidence.samples
    .filter((one) => one.reproducer === reproducer.id && wanted.has(one.version))
    .map((one) => ({ durationMs, ...one }));
}
