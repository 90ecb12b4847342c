import { addTrials, makeClaimReproducer } from '../bugs/reproducers.ts';
import { type FailureLine, type NightRecord, seedKey, type Trials } from '../records.ts';
import { runsIn } from '../tally.ts';

/**
 * Completes a night of format 2, in memory. Its tallies also count the repetitions of failed seeds,
 * which a rate must leave out.
 */
export function migrateNight(
  night: NightRecord,
  lines: readonly FailureLine[],
): { readonly night: NightRecord; readonly failures: readonly FailureLine[] } {
  const seen = new Set<string>();
  const isOwn = (seed: number) =>
    night.parts !== undefined ||
    (seed >= night.firstSeed - (night.shard?.count ?? 0) &&
      seed < night.firstSeed + night.seeds * (night.shard?.count ?? 1));
  const failures = lines.map((line): FailureLine => {
    const hasFailed = line.verdict === 'violation' || line.verdict === 'error';
    const isFresh = hasFailed && isOwn(line.seed) && !seen.has(seedKey(line));
    seen.add(seedKey(line));
    return isFresh ? line : { ...line, isRepeated: true };
  });
  const runMs =
    night.spentMs /
    Math.max(
      1,
      night.tallies.reduce((sum, one) => sum + runsIn(one), 0),
    );
  const trials = night.tallies.map((tally): Trials => {
    const { claim, conditions, timeMs, containerRuns } = tally;
    const own = failures.filter((line) => line.claim === claim && line.conditions === conditions);
    const repeated = own.filter(({ isRepeated }) => isRepeated);
    const runs = Math.max(0, runsIn(tally) - repeated.length);
    const cluster = containerRuns === runsIn(tally) ? 'docker' : 'sim';
    const usual = { claim, conditions, cluster, durationMs: timeMs / tally.runs.valid } as const;
    return {
      reproducer: makeClaimReproducer(own[0] ?? usual).id,
      runs,
      passed: Math.max(
        0,
        tally.runs.valid - repeated.filter((one) => one.verdict === 'valid').length,
      ),
      costMs: Math.round(runs * runMs),
    };
  });
  return { night: { ...night, trialSeeds: 0, trials: addTrials(trials), studies: [] }, failures };
}
