import { getTraits } from '../contract/runtime.ts';
import type { ByKind, FaultKind } from '../nemesis/fault-record.ts';
import { makeClaimReproducer, restoreClaim } from './bugs/reproducers.ts';
import { type BugSituation, nextAwaitedProof, nextBugWork, nextReplay } from './bugs/work.ts';
import type { Claim } from './claims/claim.ts';
import { statusOf, tallyIn } from './claims/status.ts';
import type { StoredNight } from './night-folder.ts';
import { type Job, type Ledger, type NextJob, seedKey, type Tally } from './records.ts';
import { ownsSeed } from './shards/shard.ts';
import { getStrategy } from './strategy.ts';
import { emptyTally, runsIn } from './tally.ts';

/**
 * What a kind of fault that a claim has not had is worth, beside one fault that its evidence lacks.
 */
const UNTRIED_WEIGHT = 0.25;

/** Everything that decides what runs next. */
export interface PlanningState extends BugSituation, Pick<Ledger, 'evidence' | 'errors'> {
  /** Whether most runs of the night take place in this lane's runtime. */
  readonly isMain: boolean;
  /** Whether bugs have had less than their share of the time so far. */
  readonly hasTimeForBugs: boolean;
}

/**
 * Decides which run comes next: first the seeds that have failed, then what is expected to fail.
 * After that, bugs share the time with the claims.
 *
 * @returns null if all claims expect a violation, and each was found
 */
export function nextJob(situation: PlanningState): NextJob | null {
  const { isMain, hasTimeForBugs } = situation;
  return (
    (hasTimeForBugs || getTraits(situation).isRepeatable ? nextReplay(situation) : null) ??
    nextRepetition(situation) ??
    (isMain ? nextExpected(situation) : null) ??
    (hasTimeForBugs ? nextBugWork(situation) : nextAwaitedProof(situation)) ??
    nextNewSeed(situation)
  );
}

/** A run of a claim whose expected violation was not found tonight. */
function nextExpected({ claims, current, cluster }: PlanningState): NextJob | null {
  const isRunning = ({ name }: Claim) => current.night.running.some(({ claim }) => claim === name);
  const missing = claims.find((claim) => isMissing(claim, current, cluster) && !isRunning(claim));
  return missing === undefined ? null : newSeed(missing, cluster, 'expected violation');
}

/** The claims take turns. One that lacks evidence gets twice as many runs. */
function nextNewSeed({
  claims,
  evidence,
  current,
  cluster,
  isMain,
}: PlanningState): NextJob | null {
  const { tallies, running } = current.night;
  const turns = claims
    .filter(({ expect }) => expect === 'linearizable')
    .map((claim) => {
      const tally = tallyIn(tallies, claim) ?? emptyTally(claim);
      const made = getTraits({ cluster }).hasVirtualTime ? runsIn(tally) : tally.containerRuns;
      const begun = running.filter((job) => job.claim === claim.name && job.cluster === cluster);
      const { progress, total } = statusOf(claim, evidence, current);
      const isWeak = isMain && progress < 1;
      return { claim, isWeak, total, turn: (made + begun.length) / (isWeak ? 2 : 1) };
    });
  const [next] = turns.sort((a, b) => a.turn - b.turn || Number(b.isWeak) - Number(a.isWeak));
  if (next === undefined) return null;
  const job = newSeed(next.claim, cluster, next.isWeak ? 'evidence' : 'new seed');
  if (!getStrategy(job).choosesSeeds || !next.isWeak) return job;
  return { ...job, wanted: listLackingFaults(next.claim, next.total, current.night.kinds) };
}

/**
 * What its evidence lacks, and one of each kind that it has not had, so that no kind is crowded
 * out.
 */
function listLackingFaults(
  { evidence }: Claim,
  { faults }: Tally,
  kinds: readonly FaultKind[] = [],
): ByKind<number> {
  const needed = {
    ...Object.fromEntries(kinds.map((kind) => [kind, UNTRIED_WEIGHT])),
    ...evidence.faults,
  };
  const lacking = Object.entries(needed).map(
    ([kind, count]) => [kind, count - (faults[kind] ?? 0)] as const,
  );
  return Object.fromEntries(lacking.filter(([, count]) => count > 0));
}

/** Whether a violation is expected that was not found tonight, and is still looked for. */
function isMissing(claim: Claim, { night }: StoredNight, cluster: Job['cluster']): boolean {
  if (claim.expect !== 'violation') return false;
  const tally = tallyIn(night.tallies, claim);
  if (tally === undefined) return true;
  return tally.foundAfter === null && runsIn(tally) < getStrategy({ cluster }).maxExpectedRuns;
}

function newSeed({ name }: Claim, cluster: Job['cluster'], why: Job['why']): NextJob {
  return { claim: name, cluster, why };
}

/** The next run of a seed that ended with an error; null if all were tried often enough. */
function nextRepetition({ claims, errors, current, cluster }: PlanningState): NextJob | null {
  const running = new Set(current.night.running.map(seedKey));
  // One pass settles an error, and further repetitions would only take the time of the claims.
  for (const line of errors.flatMap(({ status, lines }) => (status === 'flaky' ? [] : lines))) {
    const key = seedKey(line);
    const reproducer = makeClaimReproducer(line);
    const listed = claims.find(({ name }) => name === line.claim);
    const isPossible =
      line.cluster === cluster &&
      listed !== undefined &&
      (listed.hasPlantedBug || restoreClaim([listed], reproducer) === listed) &&
      ownsSeed(current.night.shard, line.seed);
    if (!isPossible || running.has(key)) continue;
    const runs = current.failures.filter(
      (failure) => failure.isRepeated && seedKey(failure) === key,
    ).length;
    if (runs >= getStrategy(line).repetitions) continue;
    const { claim, seed, durationMs, played, speed = 1 } = line;
    const clock = getTraits(line).usesContainers && { speed };
    return { claim, seed, durationMs, played, ...clock, cluster, why: 'failed before' };
  }
  return null;
}
