import { markMissing } from '../../run/findings/coverage.ts';
import { withSummary } from '../../run/findings/stored-findings.ts';
import { wordVerdict } from '../../run/findings/wording.ts';
import { findRuleFeature } from '../bugs/exposure.ts';
import { addTrials, makeClaimReproducer } from '../bugs/reproducers.ts';
import { nameOnOneLine } from '../claims/claim.ts';
import {
  type FailureLine,
  type NightRecord,
  seedKey,
  type Tally,
  type Trials,
} from '../records.ts';
import { addCounts, recoveryProblemsIn, runsIn } from '../tally.ts';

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
  const tallies = night.tallies.map((tally) => countRecoveryProblems(tally, lines));
  return {
    night: { ...night, tallies, trialSeeds: 0, trials: addTrials(trials), studies: [] },
    failures,
  };
}

/**
 * A reviver for `night.json`. Early versions recorded the names of claims with their line breaks, only rules as what
 * a pass lacked, and no summaries.
 */
export function migrateValue(key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null)
    return key === 'claim' && typeof value === 'string' ? nameOnOneLine(value) : value;
  if ('withoutRule' in value) {
    const { withoutRule, ...trials } = value;
    const counts = Object.entries(Object(withoutRule)).map(([rule, runs]) => [
      findRuleFeature(rule),
      runs,
    ]);
    return { ...trials, without: Object.fromEntries(counts) };
  }
  if ('containerRuns' in value && 'conditions' in value) return explainInconclusive(value as Tally);
  const worded =
    'sentence' in value && 'command' in value ? withSummary(value as { sentence: string }) : value;
  return key === '' && 'leftOut' in value
    ? { coverage: markMissing(Object(value.leftOut), { isOptional: true }), ...worded }
    : worded;
}

/** The same for a line of `failures.jsonl`. */
export function migrateFailureLine(line: FailureLine): FailureLine {
  return { ...withSummary(line), claim: nameOnOneLine(line.claim) };
}

function explainInconclusive(tally: Tally): Tally {
  const runs = tally.runs.inconclusive;
  if (tally.inconclusive !== undefined || runs === 0) return tally;
  const { sentence, summary } = wordVerdict(
    'inconclusive',
    'an older version of splitbrain did not record why',
  );
  return {
    ...tally,
    inconclusive: [{ what: '', sentence, summary, runs, seeds: [], command: null, run: null }],
  };
}

/** Completes a tally of an older version, which counted outages like all other violations. */
function countRecoveryProblems(tally: Tally, lines: readonly FailureLine[]): Tally {
  if (tally.recoveryProblems !== undefined) return tally;
  const own = lines.filter(
    (line) => line.claim === tally.claim && line.conditions === tally.conditions,
  );
  const counts = own.map(recoveryProblemsIn).reduce((sum, one) => addCounts(sum, one), {});
  return { ...tally, recoveryProblems: counts };
}
