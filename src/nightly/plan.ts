import { getTraits } from '../contract/runtime.ts';
import { makeClaimReproducer, restoreClaim } from './bugs/reproducers.ts';
import { type BugSituation, nextBugWork, nextReplay } from './bugs/work.ts';
import type { Claim } from './claims/claim.ts';
import { statusOf, tallyIn } from './claims/status.ts';
import type { RunError } from './errors.ts';
import type { StoredNight } from './night-folder.ts';
import { type Job, type NextJob, seedKey } from './records.ts';
import { ownsSeed } from './shards/shard.ts';
import { runsIn } from './tally.ts';

/** Of the seeds that ended with the same error, so many are run again. */
const SEEDS_PER_ERROR = 5;
/** How often each of them is run again, unless its seed repeats a run exactly. */
const REPETITIONS = 3;
/** After so many runs without the expected violation, the night is an error. */
const MAX_EXPECTED_RUNS = { virtualTime: 30, realTime: 10 } as const;

/** Everything that decides what runs next. */
export interface Situation extends BugSituation {
  /** With those of tonight so far. */
  readonly errors: readonly RunError[];
  /** Whether most runs of the night take place in this lane's runtime. */
  readonly isMain: boolean;
  /** Whether bugs have had less than their share of the time so far. */
  readonly hasTimeForBugs: boolean;
}

/**
 * Decides which run comes next: first the seeds that have failed, then what is expected to fail.
 * After that, bugs share the time with claims that lack evidence, or else with new seeds.
 *
 * @returns null if all claims expect a violation, and each was found
 */
export function nextJob(situation: Situation): NextJob | null {
  const { isMain, hasTimeForBugs } = situation;
  return (
    nextReplay(situation) ??
    nextRepetition(situation) ??
    (isMain ? nextExpected(situation) : null) ??
    (hasTimeForBugs ? nextBugWork(situation) : null) ??
    (isMain ? nextEvidence(situation) : null) ??
    nextNewSeed(situation)
  );
}

/** A run of a claim whose expected violation was not found tonight. */
function nextExpected({ claims, current, cluster }: Situation): NextJob | null {
  const isRunning = ({ name }: Claim) => current.night.running.some(({ claim }) => claim === name);
  const missing = claims.find((claim) => isMissing(claim, current, cluster) && !isRunning(claim));
  return missing === undefined ? null : newSeed(missing, cluster, 'expected violation');
}

/** A run of the claim that lacks most evidence; null if none lacks any. */
function nextEvidence({ claims, earlier, current, cluster }: Situation): NextJob | null {
  const promises = claims.filter(({ expect }) => expect === 'linearizable');
  const weak = promises
    .map((claim) => statusOf(claim, [...earlier, current]))
    .filter(({ progress }) => progress < 1);
  // As long as a kind of fault has not happened yet, the number of runs decides.
  const weakest = leastBy(weak, ({ progress, total }) => progress + runsIn(total) / 1e6);
  return weakest === null ? null : newSeed(weakest.claim, cluster, 'evidence');
}

/** A run of the claim that had the fewest runs tonight. */
function nextNewSeed({ claims, current, cluster }: Situation): NextJob | null {
  const promises = claims.filter(({ expect }) => expect === 'linearizable');
  const fewest = leastBy(promises, (claim) => {
    const tally = tallyIn(current.night.tallies, claim);
    if (tally === undefined) return 0;
    return getTraits({ cluster }).hasVirtualTime ? runsIn(tally) : tally.containerRuns;
  });
  return fewest === null ? null : newSeed(fewest, cluster, 'new seed');
}

/** Whether a violation is expected that was not found tonight, and is still looked for. */
function isMissing(claim: Claim, { night }: StoredNight, cluster: Job['cluster']): boolean {
  if (claim.expect !== 'violation') return false;
  const tally = tallyIn(night.tallies, claim);
  if (tally === undefined) return true;
  const time = getTraits({ cluster }).hasVirtualTime ? 'virtualTime' : 'realTime';
  return tally.foundAfter === null && runsIn(tally) < MAX_EXPECTED_RUNS[time];
}

function newSeed({ name }: Claim, cluster: Job['cluster'], why: Job['why']): NextJob {
  return { claim: name, cluster, why };
}

/** The next run of a seed that ended with an error; null if all were tried often enough. */
function nextRepetition({ claims, errors, current, cluster }: Situation): NextJob | null {
  const running = new Set(current.night.running.map(seedKey));
  for (const line of errors.flatMap(({ lines }) => lines.slice(0, SEEDS_PER_ERROR))) {
    const key = seedKey(line);
    const reproducer = makeClaimReproducer(line);
    const listed = claims.find(({ name }) => name === line.claim);
    const isPossible =
      line.cluster === cluster &&
      listed !== undefined &&
      (listed.hasPlantedBug || restoreClaim([listed], reproducer) === listed) &&
      ownsSeed(current.night.shard, line.seed);
    if (!isPossible || running.has(key)) continue;
    const runs = current.failures.filter((one) => one.isRepeated && seedKey(one) === key).length;
    if (runs >= (getTraits(line).isRepeatable ? 1 : REPETITIONS)) continue;
    const { claim, seed, durationMs } = line;
    return { claim, seed, durationMs, cluster, why: 'failed before' };
  }
  return null;
}

function leastBy<T>(values: readonly T[], measure: (value: T) => number): T | null {
  return values.reduce<T | null>(
    (least, value) => (least === null || measure(value) < measure(least) ? value : least),
    null,
  );
}
