/** Plans the next run that one bug needs for each of its goals. */
import { existsSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import { getTraits } from '../../contract/runtime.ts';
import { needEach } from '../../run/findings/coverage.ts';
import { RUN_FILES } from '../../run/records/folder.ts';
import { locate } from '../ledger/past-nights.ts';
import type { StoredNight } from '../night-folder.ts';
import {
  type Bug,
  type Job,
  type NextJob,
  type Reproducer,
  type ShrinkableRun,
  seedKey,
} from '../records.ts';
import { ownsSeed } from '../shards/shard.ts';
import type { NightFacts, Slot } from '../state/night-state.ts';
import type { BugStatus } from './bug-status.ts';
import { type BugEvidence, count, countExposure, gatherRuns, listNeededKinds } from './evidence.ts';
import { findObstacles, findPrerequisites } from './exposure.ts';
import {
  findMissingRun,
  findUnmeasured,
  isUseless,
  listReliableScenarios,
  orderToMeasure,
} from './fix.ts';
import { listTriggers } from './identity.ts';
import { findOriginal, MAX_SCENARIOS } from './learn.ts';
import { isCalled } from './names.ts';
import { measureDoubt, measureWait, owesPass, type QuietWait } from './quiet.ts';
import { findReproducerId, isScenario, restoreClaim } from './reproducers.ts';

/** Up to this many seeds of a bug are replayed, until one fails. */
const MAX_REPLAYS = 3;
/** The maximum number of searches for one bug among the runs of one night. */
const MAX_SEARCHES = 2;
/** With less time left, shrinking a run of an earlier night is postponed to the next night. */
const MIN_SEARCH_MS = 60_000;
/** A night stops measuring a scenario's rate once this many passes would verify a fix. */
const SHORT_PROOF = 10;

/** The night that asks for a run of a bug. */
export interface BugSituation
  extends Pick<Slot, 'cluster' | 'claims' | 'hasTimeFor'>,
    Pick<NightFacts, 'current' | 'ledger'> {
  /** Whether the runs of a reproducer belong to a claim that the night skips. */
  readonly skips: (reproducer: Reproducer) => boolean;
}

/** The run from which the scenario of a reproducer was taken. */
export function replayScenario(reproducer: Reproducer): Job {
  const { claim, cluster, durationMs, file } = reproducer;
  const { seed } = (file as { readonly run: { readonly seed: number } }).run;
  return { claim, cluster, durationMs, seed, reproducer, why: 'failed before' };
}

/** The jobs that replay the latest seeds of a bug. The minimal run is the quickest to replay. */
export function listReplays(bug: Bug): readonly Job[] {
  const simplest = bug.reproducers
    .filter(({ source }) => source === 'simplest')
    .map(replayScenario)
    .reverse();
  // Where a seed does not reproduce a run, the longer runs add nothing to the minimal run.
  if (simplest.some((job) => !getTraits(job).isRepeatable)) return simplest;
  const latest = bug.examples.flatMap((example) => repeatExample(bug, example, 'failed before'));
  const unique = new Map(
    [...latest.slice(0, 1), ...simplest, ...latest].map((job) => [seedKey(job), job]),
  );
  return [...unique.values()].slice(0, MAX_REPLAYS);
}

/** Where a seed does not reproduce a run, a replay is only a first check of a new version. */
export function isWorthReplaying(
  job: Job,
  { samples, version, badVersions }: BugEvidence,
): boolean {
  const isTested = samples.some((sample) => sample.version === version && sample.runs > 0);
  return getTraits(job).isRepeatable || badVersions.includes(version) || !isTested;
}

/**
 * The faults that the next random run should draw to verify a fix: those that have had fewest
 * passes.
 */
export function chooseFaults(
  evidence: BugEvidence,
  reproducer: Reproducer,
): NonNullable<NextJob['wanted']> {
  if (isScenario(reproducer) || evidence.badVersions.includes(evidence.version)) return {};
  return needEach(countExposure(evidence, reproducer, evidence.laterVersions).lacking);
}

/** A first check of a bug that has no report tonight. */
export function nextReplay(bugStatus: BugStatus, situation: BugSituation): NextJob | null {
  const { bug, evidence } = bugStatus;
  const { current } = situation;
  const { isRepeatable } = getTraits(situation);
  if (listTonight(bug.examples, current).some(({ run }) => run !== null)) return null;
  // Where a seed does not reproduce a run, a fresh seed is just as good, and its run counts.
  const shrunk = orderToMeasure(evidence).filter(({ source }) => source === 'simplest');
  const [scenario] = isRepeatable ? [] : [...listReliableScenarios(evidence), ...shrunk];
  if (scenario)
    return countTonight(scenario, situation) > 0 ? null : plan(bugStatus, scenario, situation);
  const repeated = new Set(current.failures.filter((line) => line.isRepeated).map(seedKey));
  const seeds = listReplays(bug).slice(0, isRepeatable ? undefined : 1);
  const isDue = (job: Job) =>
    isWorthReplaying(job, evidence) && canRun(job, situation) && !repeated.has(seedKey(job));
  return seeds.find(isDue) ?? null;
}

/**
 * The rate of a new scenario is measured once. After that, the scenario runs only until it is clear
 * whether it still fails.
 */
export function nextMeasure(bugStatus: BugStatus, situation: BugSituation): NextJob | null {
  const { evidence } = bugStatus;
  const { isRepeatable } = getTraits(situation);
  const reliable = listReliableScenarios(evidence);
  const isCheap = ({ source }: Reproducer) => isRepeatable || source === 'simplest';
  const candidates = orderToMeasure(evidence).filter(isCheap);
  const hasFailed = reliable.some(
    (candidate) => count(evidence, candidate, [evidence.version]).failed > 0,
  );
  const untested = reliable.find((candidate) => !hasFailed && !isUseless(evidence, candidate));
  const reproducer = findUnmeasured(evidence, candidates, SHORT_PROOF) ?? untested;
  // In the simulator, shrinking takes less time than measuring the rate of a rare bug.
  const awaitsStudy = reproducer?.source === 'claim' && bugStatus.bug.studiedOn === undefined;
  return reproducer && !awaitsStudy ? plan(bugStatus, reproducer, situation) : null;
}

/** Shrinks a failed run of tonight: by its seed in the simulator, and by a search elsewhere. */
export function nextStudy(bugStatus: BugStatus, situation: BugSituation): NextJob | null {
  if (!getTraits(situation).isRepeatable) return nextSearch(bugStatus, situation);
  const { bug, evidence } = bugStatus;
  const { running, studies, version } = situation.current.night;
  const isFirst = bug.studiedOn !== version && !hasShrunkScenario(evidence);
  const examples = listTonight(isFirst ? bug.examples : listStrays(bugStatus), situation.current);
  const busy = new Set(running.filter(({ why }) => why === 'study').map(seedKey));
  const studied = new Set(studies.map(seedKey));
  const example = examples.find((candidate) => !studied.has(seedKey(candidate)));
  if (example === undefined || examples.some((candidate) => busy.has(seedKey(candidate))))
    return null;
  return repeatExample(bug, example, 'study').find((job) => canRun(job, situation)) ?? null;
}

/**
 * Outside the simulator, a bug gets one search per night unless it has a scenario that still fails.
 * Each failure that its scenarios cannot explain also gets a search, until one finds nothing.
 */
export function nextSearch(bugStatus: BugStatus, situation: BugSituation): NextJob | null {
  const { bug, evidence } = bugStatus;
  const { current, ledger } = situation;
  const isSettled = hasShrunkScenario(evidence) || (bug.isListed && listTriggers(bug).length > 0);
  const examples = isSettled ? listStrays(bugStatus) : sortByFaults(bug);
  const isSearched = current.night.studies.some(
    (study) => study.bug && isCalled(bug, study.bug) && !(isSettled && study.simplest),
  );
  if (isSearched || !hasSearchLeft(examples)) return null;
  // A run's folder can hold only one minimal run.
  const taken = ledger.bugs.flatMap((other) =>
    other !== bug && other.simplest ? findOriginal(other.simplest) : [],
  );
  const hasTime = situation.hasTimeFor(MIN_SEARCH_MS);
  const isAtHand = ({ night, run }: ShrinkableRun) =>
    run !== null &&
    (hasTime || night === basename(current.folder)) &&
    !taken.includes(posix.join(night, run)) &&
    existsSync(join(locate(current, night), run, RUN_FILES.history));
  const jobs = examples.filter(isAtHand).flatMap((example) => {
    const night = example.night !== basename(current.folder) && { night: example.night };
    return repeatExample(bug, example, 'study').map((job) => ({ ...job, ...night, bug: bug.name }));
  });
  return jobs.find((job) => canRun(job, situation)) ?? null;
}

/** The failures that a bug's scenarios cannot explain, if the bug may get another scenario. */
function listStrays(bugStatus: BugStatus): readonly ShrinkableRun[] {
  const { unexplained = [] } = bugStatus.evidence;
  return wantsStray(bugStatus) ? unexplained.flatMap(({ example }) => example ?? []) : [];
}

/** Whether a failure that lacks the faults of the bug's scenarios would be shrunk. */
export function wantsStray({ bug, evidence: { unexplained = [] } }: BugStatus): boolean {
  const shrunk = bug.reproducers.filter(({ source }) => source === 'simplest');
  const examples = unexplained.flatMap(({ example }) => example ?? []);
  return !bug.isListed && shrunk.length < MAX_SCENARIOS && hasSearchLeft(examples);
}

/**
 * The examples of a bug, those with the fewest kinds of fault first. An unfinished search leaves
 * needless kinds in the trigger, and each of them may make another failure look like a new bug.
 */
function sortByFaults({ examples, failedRuns = [] }: Bug): readonly ShrinkableRun[] {
  const countKinds = (run: ShrinkableRun) =>
    failedRuns.find(({ example }) => example?.night === run.night && example.run === run.run)
      ?.faults.length ?? Number.MAX_SAFE_INTEGER;
  return examples.toSorted((a, b) => countKinds(a) - countKinds(b));
}

function hasSearchLeft(runs: readonly ShrinkableRun[]): boolean {
  return runs.reduce((sum, { searches = 0 }) => sum + searches, 0) < MAX_SEARCHES;
}

export function hasShrunkScenario(evidence: BugEvidence): boolean {
  return listReliableScenarios(evidence).some(
    ({ source, trigger }) => source === 'simplest' || source === 'own' || trigger !== undefined,
  );
}

/** The run that the proof of a fix lacks. */
export function nextProof(bugStatus: BugStatus, situation: BugSituation): NextJob | null {
  const { evidence, proof } = bugStatus;
  const reproducer = proof && findMissingRun(evidence, proof);
  return reproducer && plan(bugStatus, reproducer, situation);
}

/**
 * A bug of another branch gets the runs that would verify a fix or, if it has no scenario, the runs
 * of one quiet night.
 */
export function nextVisit(bugStatus: BugStatus, situation: BugSituation): NextJob | null {
  const { bug, proof } = bugStatus;
  if (proof !== null || getTraits(situation).isRepeatable) return nextProof(bugStatus, situation);
  return nextQuietRun(bug, measureWait(bug, situation.ledger.nights.slice(-1)), situation);
}

/**
 * A doubt's scenario runs first, because it may confirm the doubt. Its tries are limited, so that
 * an inconclusive scenario leaves time for the runs that make the night quiet.
 */
export function nextDoubtRun(doubt: Bug, situation: BugSituation): NextJob | null {
  const { current, ledger } = situation;
  const scenario = doubt.reproducers.find(isScenario);
  const tries = scenario && owesPass(doubt, scenario, current.night.counts) ? MAX_REPLAYS : 1;
  const isDue = scenario && countTonight(scenario, situation) < tries;
  return (
    (isDue ? planRun(doubt, scenario, situation) : null) ??
    nextQuietRun(doubt, measureDoubt(doubt, ledger.nights), situation)
  );
}

/**
 * A random run with the faults that tonight still needs in order to count as quiet. The night
 * chooses the run's length.
 */
export function nextQuietRun(
  bug: Bug,
  wait: QuietWait | null,
  situation: BugSituation,
): NextJob | null {
  const { reproducers } = gatherRuns(bug, {});
  const claim = reproducers.findLast((reproducer) => !isScenario(reproducer));
  const run = wait?.lacking && claim && planRun(bug, claim, situation);
  if (!run) return null;
  const { durationMs: _, ...job } = run;
  return { ...job, wanted: needEach(wait.lacking ?? []) };
}

function plan(
  { bug, evidence }: BugStatus,
  reproducer: Reproducer,
  situation: BugSituation,
): NextJob | null {
  const job = planRun(bug, reproducer, situation);
  return job && { ...job, wanted: chooseFaults(evidence, reproducer) };
}

/**
 * A run with a fresh seed. Null if it cannot take place here and now, or could not show the bug.
 */
function planRun(bug: Bug, reproducer: Reproducer, situation: BugSituation): NextJob | null {
  const { claim, cluster, durationMs } = reproducer;
  const obstacles = findObstacles(findPrerequisites(bug), situation.current.night.coverage);
  const isPossible =
    cluster === situation.cluster &&
    !situation.skips(reproducer) &&
    restoreClaim(situation.claims, reproducer) !== undefined &&
    situation.hasTimeFor(durationMs, !isScenario(reproducer)) &&
    Object.keys(obstacles).length === 0;
  const needed = listNeededKinds(bug);
  return isPossible ? { claim, cluster, durationMs, reproducer, needed, why: 'bug' } : null;
}

/** Counts tonight's runs of a reproducer, including those in progress. */
function countTonight({ id }: Reproducer, { current: { night } }: BugSituation): number {
  const ended = night.counts.find(({ reproducer }) => reproducer === id)?.runs ?? 0;
  return ended + night.running.filter(({ reproducer }) => reproducer?.id === id).length;
}

function listTonight(
  examples: readonly ShrinkableRun[],
  { folder }: StoredNight,
): readonly ShrinkableRun[] {
  return examples.filter(({ night }) => night === basename(folder));
}

function repeatExample(bug: Bug, example: ShrinkableRun, why: Job['why']): readonly Job[] {
  const reproducer = bug.reproducers.find(({ id }) => id === findReproducerId(example));
  const { claim, cluster, seed, durationMs, played } = example;
  return reproducer === undefined
    ? []
    : [{ claim, cluster, seed, durationMs, played, reproducer, why }];
}

function canRun(job: Job, { claims, current: { night }, cluster, skips }: BugSituation): boolean {
  return (
    job.cluster === cluster &&
    ownsSeed(night.shard, job.seed) &&
    !night.running.some((other) => seedKey(other) === seedKey(job)) &&
    job.reproducer !== undefined &&
    !skips(job.reproducer) &&
    restoreClaim(claims, job.reproducer) !== undefined
  );
}
