/** Decides which runs the bugs of a store need tonight. */
import { getTraits } from '../../contract/runtime.ts';
import type { Claim } from '../claims/claim.ts';
import type { StoredNight } from '../night-folder.ts';
import { type FailureLine, type Job, type NextJob, seedKey } from '../records.ts';
import { ownsSeed } from '../shards/shard.ts';
import { type Bug, findAffectedClaims, gatherEvidence, getLastSighting } from './bug.ts';
import { chooseTrial, count } from './measure.ts';
import { findReproducerId, restoreClaim } from './reproducers.ts';

/** So many seeds of a bug are repeated, until one fails. */
const MAX_REPLAYS = 3;
/** So many failures of a bug are shrunk for each version of the store. */
const MAX_STUDIES = 2;

/** The bugs of a store while a night goes on, and the lane that asks for a run. */
export interface BugSituation {
  readonly claims: readonly Claim[];
  /** With what tonight has found so far. */
  readonly bugs: readonly Bug[];
  readonly earlier: readonly StoredNight[];
  readonly current: StoredNight;
  /** Where the run takes place. */
  readonly cluster: Job['cluster'];
}

/** The runs that repeat the latest seeds of a bug. Those of the simplest runs are the quickest. */
export function listReplays(bug: Bug): readonly Job[] {
  const simplest = bug.sightings.flatMap(({ studies }) =>
    studies.flatMap(({ simplest: run, reproducers }): readonly Job[] => {
      const reproducer = bug.reproducers.find(({ id }) => id === reproducers[1]?.id);
      if (run === undefined || reproducer === undefined) return [];
      const { claim, cluster, durationMs } = reproducer;
      return [{ claim, cluster, durationMs, seed: run.seed, reproducer, why: 'failed before' }];
    }),
  );
  const { lines } = getLastSighting(bug);
  const latest = lines
    .slice(0, 2 * MAX_REPLAYS)
    .flatMap((line) => repeatLine(bug, line, 'failed before'));
  const unique = new Map(
    [...latest.slice(0, 1), ...simplest, ...latest].map((job) => [seedKey(job), job]),
  );
  return [...unique.values()].slice(0, MAX_REPLAYS);
}

/** A seed of a bug that has no report tonight. It often shows at once that the bug is still there. */
export function nextReplay(situation: BugSituation): NextJob | null {
  const { current } = situation;
  const hasReport = (bug: Bug) => {
    const { stored, lines } = getLastSighting(bug);
    return stored.folder === current.folder && lines.some(({ run }) => run !== null);
  };
  const repeated = new Set(current.failures.filter((line) => line.isRepeated).map(seedKey));
  const jobs = listOpen(situation)
    .filter((bug) => !hasReport(bug))
    .flatMap(listReplays);
  return jobs.find((job) => canRun(job, situation) && !repeated.has(seedKey(job))) ?? null;
}

/** A study of a bug that has none for this version, or a trial, or else a further study. */
export function nextBugWork(situation: BugSituation): NextJob | null {
  return nextStudy(situation, 1) ?? nextTrial(situation) ?? nextStudy(situation, MAX_STUDIES);
}

function nextStudy(situation: BugSituation, wanted: number): NextJob | null {
  const { current, cluster } = situation;
  if (!getTraits({ cluster }).isRepeatable) return null;
  const running = new Set(current.night.running.filter(({ why }) => why === 'study').map(seedKey));
  const studied = new Set(current.night.studies.map(seedKey));
  const jobs = listOpen(situation).flatMap((bug) => {
    const { stored, lines } = getLastSighting(bug);
    const here = bug.sightings.filter((one) => one.stored.night.version === current.night.version);
    const isBusy = lines.some((line) => running.has(seedKey(line)));
    if (stored.folder !== current.folder || isBusy) return [];
    if (here.flatMap(({ studies }) => studies).length >= wanted) return [];
    // Once a bug has a scenario, only a fresh run of a claim can be another bug that looks alike.
    const hasScenario = bug.reproducers.some(({ source }) => source === 'original');
    const line = lines.find(
      (one) => !studied.has(seedKey(one)) && !(hasScenario && (one.scenario ?? one.isRepeated)),
    );
    return line === undefined ? [] : repeatLine(bug, line, 'study');
  });
  return jobs.find((job) => canRun(job, situation)) ?? null;
}

/** A trial of the bug that has had least time with this version. */
function nextTrial(situation: BugSituation): NextJob | null {
  const { claims, earlier, current, cluster } = situation;
  const { version } = current.night;
  const choices = listOpen(situation).flatMap((bug) => {
    const all = gatherEvidence(bug, [...earlier, current], version, earlier);
    const reproducers = all.reproducers.filter(
      (one) => one.cluster === cluster && restoreClaim(claims, one) !== undefined,
    );
    const reproducer = chooseTrial({ ...all, reproducers });
    return reproducer === null ? [] : { reproducer, spent: count(all, reproducer, [version]) };
  });
  const [least] = choices.sort((a, b) => a.spent.costMs - b.spent.costMs);
  if (least === undefined) return null;
  const { claim, durationMs } = least.reproducer;
  return { claim, cluster, durationMs, reproducer: least.reproducer, why: 'trial' };
}

function listOpen({ bugs, claims }: BugSituation): readonly Bug[] {
  return bugs.filter((bug) => bug.fixedIn === null && findAffectedClaims(bug, claims).length > 0);
}

function repeatLine(bug: Bug, line: FailureLine, why: Job['why']): readonly Job[] {
  const reproducer = bug.reproducers.find(({ id }) => id === findReproducerId(line));
  const { claim, cluster, seed, durationMs } = line;
  return reproducer === undefined ? [] : [{ claim, cluster, seed, durationMs, reproducer, why }];
}

function canRun(job: Job, { claims, current: { night }, cluster }: BugSituation): boolean {
  return (
    job.cluster === cluster &&
    ownsSeed(night.shard, job.seed) &&
    !night.running.some((one) => seedKey(one) === seedKey(job)) &&
    job.reproducer !== undefined &&
    restoreClaim(claims, job.reproducer) !== undefined
  );
}
