import { getTraits } from '../contract/runtime.ts';
import { type Claim, conditionsOf } from './claims/claim.ts';
import { statusOf, tallyIn } from './claims/status.ts';
import { type Failure, failuresAfter, seedKey } from './failures.ts';
import type { StoredNight } from './night-folder.ts';
import type { Job } from './records.ts';
import { ownsSeed } from './shards/shard.ts';
import { runsIn } from './tally.ts';

/** Of failures that look alike, so many seeds are run again. */
const SEEDS_PER_FAILURE = 5;
/** How often each of them is run again, unless its seed repeats a run exactly. */
const REPETITIONS = 3;
/** After so many runs without the expected violation, the night is an error. */
const MAX_EXPECTED_RUNS = { virtualTime: 30, realTime: 10 } as const;

/** Everything that decides what runs next. */
export interface Situation {
  readonly claims: readonly Claim[];
  /** The failures after the night before. */
  readonly known: readonly Failure[];
  readonly earlier: readonly StoredNight[];
  readonly current: StoredNight;
  /** Where the run takes place. */
  readonly cluster: Job['cluster'];
  /** Whether most runs of the night take place there. */
  readonly isMain: boolean;
}

/** A run; without seed and length if it is a new one. */
export type NextJob = Pick<Job, 'claim' | 'cluster' | 'why'> & Partial<Job>;

/**
 * Decides which run comes next: first the seeds that have failed, then what is expected to fail,
 * then claims that lack evidence, then new seeds.
 *
 * @returns null if all claims expect a violation, and each was found
 */
export function nextJob(situation: Situation): NextJob | null {
  const failed = nextRepetition(situation);
  if (failed !== null) return failed;
  return (situation.isMain ? nextEvidence(situation) : null) ?? nextNewSeed(situation);
}

/** What claims still need tonight: an expected violation, or evidence; null if nothing. */
function nextEvidence({ claims, earlier, current, cluster }: Situation): NextJob | null {
  const isRunning = ({ name }: Claim) => current.night.running.some(({ claim }) => claim === name);
  const missing = claims.find((claim) => isMissing(claim, current, cluster) && !isRunning(claim));
  if (missing !== undefined) return newSeed(missing, cluster, 'expected violation');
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

/** The next run of a seed that failed, tonight or before; null if all were tried often enough. */
function nextRepetition({ claims, known, current, cluster }: Situation): NextJob | null {
  const knownKeys = new Set(known.flatMap(({ seeds }) => seeds.map(({ line }) => seedKey(line))));
  const running = new Set(current.night.running.map(seedKey));
  // Stored nights may lack the hash of a scenario. Their failures must still be repeated.
  const listConditions = (claim: Claim) =>
    [claim, { ...claim, scenarioHash: undefined }].map(conditionsOf);
  const conditions = new Map(claims.map((claim) => [claim.name, listConditions(claim)]));
  for (const { seeds } of failuresAfter(known, current)) {
    for (const { line } of seeds.slice(0, SEEDS_PER_FAILURE)) {
      const key = seedKey(line);
      const isPossible =
        line.cluster === cluster &&
        conditions.get(line.claim)?.includes(line.conditions) &&
        ownsSeed(current.night.shard, line.seed);
      if (!isPossible || running.has(key)) continue;
      const runs = current.failures.filter((one) => seedKey(one) === key).length;
      const first = knownKeys.has(key) ? 0 : 1;
      if (runs >= first + (getTraits(line).isRepeatable ? 1 : REPETITIONS)) continue;
      const { claim, seed, durationMs } = line;
      return { claim, seed, durationMs, cluster, why: 'failed before' };
    }
  }
  return null;
}

function leastBy<T>(values: readonly T[], measure: (value: T) => number): T | null {
  return values.reduce<T | null>(
    (least, value) => (least === null || measure(value) < measure(least) ? value : least),
    null,
  );
}
