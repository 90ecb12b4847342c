/** Decides which runs the bugs of a store need tonight. */
import { basename } from 'node:path';
import { getTraits } from '../../contract/runtime.ts';
import type { Claim } from '../claims/claim.ts';
import type { StoredNight } from '../night-folder.ts';
import type { Ledger } from '../records.ts';
import { type Bug, type Job, type NextJob, type Reproducer, seedKey } from '../records.ts';
import { ownsSeed } from '../shards/shard.ts';
import { isWorthTrying } from './demands.ts';
import { selectDoubts } from './doubts.ts';
import { findObstacles } from './exposure.ts';
import { type BugEvidence, chooseFaults, chooseTrial, count } from './measure.ts';
import { findReproducerId, restoreClaim } from './reproducers.ts';
import { findAffectedClaims, type Standing } from './standing.ts';

/** So many seeds of a bug are repeated, until one fails. */
const MAX_REPLAYS = 3;

/** The bugs of a store while a night goes on, and the lane that asks for a run. */
export interface BugSituation extends Pick<Ledger, 'doubts'> {
  /** Whether a run of this length fits into the rest of the night. Default: it does */
  readonly hasTimeFor?: (durationMs: number) => boolean;
  readonly claims: readonly Claim[];
  /** With what tonight has found so far. */
  readonly bugs: readonly Standing[];
  readonly current: StoredNight;
  /** Where the run takes place. */
  readonly cluster: Job['cluster'];
}

/** The run from which the scenario of a reproducer was taken. */
export function replayScenario(reproducer: Reproducer): Job {
  const { claim, cluster, durationMs, file } = reproducer;
  const { seed } = (file as { readonly run: { readonly seed: number } }).run;
  return { claim, cluster, durationMs, seed, reproducer, why: 'failed before' };
}

/** The runs that repeat the latest seeds of a bug. That of the simplest run is the quickest. */
export function listReplays(bug: Bug): readonly Job[] {
  const simplest = bug.reproducers
    .filter(({ source }) => source === 'simplest')
    .map(replayScenario);
  // Where no seed repeats a run, the longer ones add nothing to it.
  if (simplest.some((job) => !getTraits(job).isRepeatable)) return simplest;
  const latest = bug.examples.flatMap((example) => repeatExample(bug, example, 'failed before'));
  const unique = new Map(
    [...latest.slice(0, 1), ...simplest, ...latest].map((job) => [seedKey(job), job]),
  );
  return [...unique.values()].slice(0, MAX_REPLAYS);
}

/** Where no seed repeats a run, a replay is only a first look at a new version. */
export function isWorthReplaying(
  job: Job,
  { samples, version, badVersions }: BugEvidence,
): boolean {
  const isTested = samples.some((one) => one.version === version && one.runs > 0);
  return getTraits(job).isRepeatable || badVersions.includes(version) || !isTested;
}

/** A seed of a bug that has no report tonight. It often shows at once that the bug is still there. */
export function nextReplay(situation: BugSituation): NextJob | null {
  const { current } = situation;
  const repeated = new Set(current.failures.filter((line) => line.isRepeated).map(seedKey));
  const elsewhere = getTraits(situation).isRepeatable ? listElsewhere(situation) : [];
  const jobs = [...listOpen(situation), ...elsewhere]
    .filter(({ bug }) => !listTonight(bug, current).some(({ run }) => run !== null))
    .flatMap(({ bug, evidence }) =>
      listReplays(bug).filter((job) => isWorthReplaying(job, evidence)),
    );
  return jobs.find((job) => canRun(job, situation) && !repeated.has(seedKey(job))) ?? null;
}

/** A study of a bug that has none for this version, or else a trial: of a doubt, a bug, or a bug of another branch. */
export function nextBugWork(situation: BugSituation): NextJob | null {
  return (
    nextStudy(situation) ??
    nextDoubtTrial(situation) ??
    nextTrial(listOpen(situation), situation) ??
    nextTrial(listElsewhere(situation), situation)
  );
}

function nextDoubtTrial({ doubts, claims, cluster, hasTimeFor }: BugSituation): NextJob | null {
  const reproducer = selectDoubts(doubts, claims)
    .filter(isWorthTrying)
    .sort((a, b) => a.tries - b.tries)
    .map((doubt) => doubt.reproducer)
    .find((one) => one.cluster === cluster && hasTimeFor?.(one.durationMs) !== false);
  if (reproducer === undefined) return null;
  return {
    claim: reproducer.claim,
    cluster,
    durationMs: reproducer.durationMs,
    reproducer,
    why: 'trial',
  };
}

function nextStudy(situation: BugSituation): NextJob | null {
  const { current, cluster } = situation;
  if (!getTraits({ cluster }).isRepeatable) return nextSearch(situation);
  const { running, studies, version } = current.night;
  const busy = new Set(running.filter(({ why }) => why === 'study').map(seedKey));
  const studied = new Set(studies.map(seedKey));
  const jobs = listOpen(situation).flatMap(({ bug }) => {
    const examples = listTonight(bug, current);
    if (bug.studiedOn === version || examples.some((one) => busy.has(seedKey(one)))) return [];
    const example = examples.find((one) => !studied.has(seedKey(one)));
    return example === undefined ? [] : repeatExample(bug, example, 'study');
  });
  return jobs.find((job) => canRun(job, situation)) ?? null;
}

/** Outside the simulator, a bug gets one search in each night that shows it, until it has a short scenario. */
function nextSearch(situation: BugSituation): NextJob | null {
  const { current } = situation;
  const searched = new Set(
    [...current.night.running, ...current.night.studies].map(({ bug }) => bug),
  );
  const jobs = listOpen(situation)
    .filter(({ bug }) => bug.simplest === undefined && !searched.has(bug.name))
    .flatMap(({ bug }) => {
      // A folder has room for one simplest run.
      const isFree = (one: Bug['examples'][number]) =>
        one.run !== null &&
        !current.night.studies.some((study) => study.simplest && seedKey(study) === seedKey(one));
      const examples = listTonight(bug, current).filter(isFree);
      return examples
        .flatMap((one) => repeatExample(bug, one, 'study'))
        .map((job) => ({ ...job, bug: bug.name }));
    });
  return jobs.find((job) => canRun(job, situation)) ?? null;
}

/** A trial of the bug that has had least time with this version. */
function nextTrial(bugs: readonly Standing[], situation: BugSituation): NextJob | null {
  const { claims, cluster } = situation;
  const choices = bugs.flatMap(({ bug, evidence }) => {
    // Its short scenario will measure it sooner.
    if (situation.current.night.running.some((job) => job.bug === bug.name)) return [];
    const reproducers = evidence.reproducers.filter(
      (one) => one.cluster === cluster && restoreClaim(claims, one) !== undefined,
    );
    const reproducer = chooseTrial({ ...evidence, reproducers });
    const isHopeless =
      Object.keys(findObstacles(evidence, situation.current.night.coverage)).length > 0;
    return reproducer === null || isHopeless
      ? []
      : { evidence, reproducer, spent: count(evidence, reproducer, [evidence.version]) };
  });
  const [least] = choices.sort((a, b) => a.spent.costMs - b.spent.costMs);
  if (least === undefined) return null;
  const { claim, durationMs } = least.reproducer;
  const wanted = chooseFaults(least.evidence, least.reproducer);
  return { claim, cluster, durationMs, wanted, reproducer: least.reproducer, why: 'trial' };
}

/** An allowed exit that has shown on this version is worth no further run. */
function listOpen({ bugs, claims }: BugSituation): readonly Standing[] {
  return bugs.filter(
    ({ bug, state }) =>
      ((state === 'open' && !bug.isAllowed) || state === 'not reproduced') &&
      findAffectedClaims(bug, claims).length > 0,
  );
}

/** A bug of another branch may be older than that branch, or have come here in a squash. Only runs can tell. */
function listElsewhere({ bugs, claims }: BugSituation): readonly Standing[] {
  return bugs.filter(
    ({ bug, state }) => state === 'other branch' && findAffectedClaims(bug, claims).length > 0,
  );
}

function listTonight({ examples }: Bug, { folder }: StoredNight): Bug['examples'] {
  return examples.filter(({ night }) => night === basename(folder));
}

function repeatExample(
  bug: Bug,
  example: Bug['examples'][number],
  why: Job['why'],
): readonly Job[] {
  const reproducer = bug.reproducers.find(({ id }) => id === findReproducerId(example));
  const { claim, cluster, seed, durationMs, played } = example;
  return reproducer === undefined
    ? []
    : [{ claim, cluster, seed, durationMs, played, reproducer, why }];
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
