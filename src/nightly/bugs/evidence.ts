/** Adds up the runs that are evidence about one bug. */
import type { FaultKind } from '../../nemesis/fault-record.ts';
import type { Bug, FailedRun, Ledger, Reproducer, Sample } from '../records.ts';
import {
  countPassesWith,
  findPrerequisites,
  listNeeds,
  MAX_TOGETHER,
  type Need,
  type Prerequisites,
  toSample,
} from './exposure.ts';
import type { FailureRate } from './rate.ts';
import { addSamples, findClaimId, isScenario, makeClaimReproducer } from './reproducers.ts';

/** The runs that were counted for one bug, on any version. */
export interface BugRuns extends Prerequisites, Pick<Bug, 'minDurationMs' | 'strayFaults'> {
  readonly reproducers: readonly Reproducer[];
  readonly samples: readonly Sample[];
}

/** The runs of a bug, with the versions that are relevant to the version under test. */
export interface BugEvidence extends BugRuns, Pick<Bug, 'fixedOn'> {
  /** The versions of the store that have the bug, oldest first. */
  readonly badVersions: readonly string[];
  /** The versions whose passed runs count towards a fix. */
  readonly laterVersions: readonly string[];
  /** The version under test. */
  readonly version: string;
  /** Whether the version under test is only another build of a commit that has the bug. */
  readonly isAtBadCommit?: boolean;
  /**
   * Whether the bug may really be two bugs, because one of its symptoms has not occurred in any
   * scenario, or no scenario explains one of its failures.
   */
  readonly isMixed?: boolean;
  /** The failures that no scenario in the bug's proof can explain. Default: none */
  readonly unexplained?: readonly FailedRun[];
  /** Whether the result is for `git bisect`, which never tests a good commit again. */
  readonly isBisecting?: boolean;
}

/**
 * The runs of a bug, with one reproducer for each of its claims.
 *
 * @param minMs the minimum length of further random runs
 */
export function gatherRuns(
  bug: Bug,
  counts: Ledger['counts'],
  minMs: number = bug.minDurationMs ?? 0,
): BugRuns {
  const reproducers = joinLengths(bug, minMs);
  const prerequisites = findPrerequisites(bug);
  const stored = new Map(bug.reproducers.map((reproducer) => [reproducer.id, reproducer]));
  const ids = new Map(reproducers.map((reproducer) => [findSharedId(reproducer), reproducer.id]));
  const needed = listNeededKinds(bug);
  const ofNights = Object.entries(counts).flatMap(([version, all]) =>
    all
      .filter(({ reproducer, claimId = '' }) => stored.has(reproducer) || ids.has(claimId))
      .filter(({ avoided = [] }) => !avoided.some((kind) => needed.includes(kind)))
      .map((count) => toSample(count, version, prerequisites)),
  );
  const samples = addSamples([...bug.samples, ...ofNights]).map((sample) => {
    const own = stored.get(sample.reproducer);
    const sharedId = own ? findSharedId(own) : sample.claimId;
    return {
      ...(own && { durationMs: own.durationMs }),
      ...sample,
      reproducer: (sharedId && ids.get(sharedId)) || sample.reproducer,
      // A night may have been killed between the record of a failure and its count.
      runs: Math.max(sample.runs, sample.passed + sample.failed),
    };
  });
  return {
    ...prerequisites,
    minDurationMs: bug.minDurationMs,
    strayFaults: bug.strayFaults,
    reproducers,
    samples,
  };
}

/** The kinds of fault that a run must not leave out in order to count for a bug. */
export function listNeededKinds({ faults = [], reproducers }: Bug): readonly FaultKind[] {
  return [...faults, ...reproducers.flatMap(({ trigger = [] }) => trigger)];
}

/**
 * Merges the reproducers of a claim, whose random runs differ in length. Further runs have the
 * claim's usual length, but at least `minMs`.
 */
function joinLengths({ reproducers }: Bug, minMs: number): readonly Reproducer[] {
  const joined = new Map<string, Reproducer>();
  for (const reproducer of reproducers) {
    const key = findSharedId(reproducer);
    const usualMs = Math.min(
      reproducer.usualMs ?? reproducer.durationMs,
      joined.get(key)?.durationMs ?? Infinity,
    );
    const durationMs = Math.max(minMs, usualMs);
    joined.set(
      key,
      isScenario(reproducer) ? reproducer : makeClaimReproducer({ ...reproducer, durationMs }),
    );
  }
  return [...joined.values()];
}

function findSharedId(reproducer: Reproducer): string {
  return isScenario(reproducer) ? reproducer.id : findClaimId(reproducer);
}

/** A sum of samples. */
export interface SampleCounts extends FailureRate {
  readonly passed: number;
  /** The planned length of all runs. */
  readonly timeMs: number;
}

/** The sum of a reproducer's runs on these versions. */
export function count(
  runs: BugRuns,
  reproducer: Reproducer,
  versions: readonly string[],
): SampleCounts {
  const sum = { runs: 0, passed: 0, failed: 0, timeMs: 0 };
  for (const sample of selectSamples(runs, reproducer, versions)) {
    for (const field of ['runs', 'passed', 'failed'] as const) sum[field] += sample[field];
    sum.timeMs += sample.runs * sample.durationMs;
  }
  return sum;
}

/** The passes that could have shown a bug. */
interface Exposure extends Pick<SampleCounts, 'runs' | 'timeMs'> {
  /** The kinds of fault that had the fewest passes, and so limit the count. */
  readonly lacking: Need;
  /** How many other passes were too short. */
  readonly short: number;
}

/** Counts a reproducer's passes on these versions, for the need with the fewest passes. */
export function countExposure(
  bug: BugRuns,
  reproducer: Reproducer,
  versions: readonly string[],
  needs: readonly Need[] = listNeedsOf(reproducer, bug),
): Exposure {
  const minMs = isScenario(reproducer) ? 0 : (bug.minDurationMs ?? 0);
  const sums = needs.map((need) => ({ need, runs: 0, timeMs: 0 }));
  let short = 0;
  for (const sample of selectSamples(bug, reproducer, versions)) {
    if (sample.durationMs < minMs) {
      short += sample.passed;
      continue;
    }
    for (const sum of sums) {
      const passes = countPassesWith(sample, sum.need);
      sum.runs += passes;
      sum.timeMs += passes * sample.durationMs;
    }
  }
  const runs = Math.min(...sums.map((sum) => sum.runs));
  const timeMs = Math.min(...sums.map((sum) => sum.timeMs));
  const lacking = sums.filter((sum) => sum.runs === runs).flatMap(({ need }) => need);
  return { runs, timeMs, short, lacking };
}

/**
 * Random runs must also have the faults that preceded the bug when its scenarios' faults were
 * absent. This applies only to a few such faults, because most of a long list are coincidence.
 */
function listNeedsOf(reproducer: Reproducer, bug: BugRuns): readonly Need[] {
  const { strayFaults = [] } = bug;
  const isTelling = !isScenario(reproducer) && strayFaults.length <= MAX_TOGETHER;
  return [...listNeeds(bug), ...(isTelling ? strayFaults.map((kind) => [kind]) : [])];
}

/** The runs on later versions that do not count towards a fix. */
export interface Uncounted {
  /** The number of all such runs, including those with another violation. */
  readonly unclear: number;
  /** The valid runs among them that were too short, or lacked these faults. */
  readonly unexposed: { readonly short: number; readonly runs: number; readonly faults: Need };
  /** The other features that valid runs on this version lacked. */
  readonly lacked: readonly string[];
}

export function findUncounted(
  evidence: BugEvidence,
  reproducers: readonly Reproducer[],
): Uncounted {
  const { laterVersions, samples, version } = evidence;
  const unexposed = { short: 0, runs: 0, faults: [] as Need };
  let unclear = 0;
  for (const reproducer of reproducers) {
    const { runs, passed } = count(evidence, reproducer, laterVersions);
    const exposed = countExposure(evidence, reproducer, laterVersions);
    const without = passed - exposed.short - exposed.runs;
    unclear += runs - exposed.runs;
    unexposed.short += exposed.short;
    unexposed.runs += without;
    if (without > 0) unexposed.faults = [...new Set([...unexposed.faults, ...exposed.lacking])];
  }
  const lacked = samples.flatMap((sample) => (sample.version === version && sample.lacked) || []);
  return { unclear, unexposed, lacked: [...new Set(lacked)] };
}

function selectSamples({ samples }: BugRuns, reproducer: Reproducer, versions: readonly string[]) {
  const wanted = new Set(versions);
  return samples
    .filter((sample) => sample.reproducer === reproducer.id && wanted.has(sample.version))
    .map((sample) => ({ durationMs: reproducer.durationMs, ...sample }));
}
