import { maskOwnText } from '../../base/secrets/known-secrets.ts';
import type { ListedBug } from '../../contract/night-terms.ts';
import { markMissing } from '../../run/findings/coverage.ts';
import { wordVerdict } from '../../run/findings/wording.ts';
import { withSummary } from '../../run/migration/migrate-verdict.ts';
import { findRuleFeature } from '../bugs/exposure.ts';
import { addRunCounts, makeClaimReproducer } from '../bugs/reproducers.ts';
import { nameOnOneLine } from '../claims/claim.ts';
import {
  type Bug,
  type FailureLine,
  NIGHT_FORMAT,
  type NightRecord,
  type RunCount,
  type StoredNight,
  seedKey,
  type Tally,
} from '../records.ts';
import { addCounts, recoveryProblemsIn, runsIn } from '../tally.ts';
import type { OlderNight, OlderSimplest } from './older-records.ts';

/**
 * Adds the current fields to a night of an older format, in memory. Null if the format is unknown.
 */
export function migrateNight(stored: StoredNight): StoredNight | null {
  const { folder, repeats } = stored;
  const night: OlderNight | null = stored.night;
  if (night?.format === 2) return { folder, ...completeNight(night, stored.failures), repeats };
  if (night?.format !== 3 && night?.format !== 4) return null;
  return {
    folder,
    night: { ...night, counts: night.trials ?? [], bugSeeds: night.trialSeeds ?? 0 },
    repeats,
    get failures() {
      return stored.failures;
    },
  };
}

/**
 * Converts a night of any format to the current one, so that the current rules file its failures.
 */
export function upgradeNight(stored: StoredNight): StoredNight {
  if (stored.night.format === NIGHT_FORMAT) return stored;
  const older: OlderNight = stored.night;
  const { trials: _, trialSeeds: _seeds, ledger: _ledger, ...night } = older;
  const studies = night.studies.map(moveTrigger);
  return { ...stored, night: { ...night, format: NIGHT_FORMAT, studies } };
}

/**
 * Older formats stored a trigger with the minimal run of a bug or a study. It now belongs to the
 * scenario.
 */
export function moveTrigger<T extends Pick<Bug, 'simplest' | 'reproducers'>>(owner: T): T {
  if (owner.simplest === undefined) return owner;
  const { trigger, ...simplest }: OlderSimplest = owner.simplest;
  const reproducers = owner.reproducers.map((reproducer) =>
    reproducer.source === 'simplest' && trigger ? { ...reproducer, trigger } : reproducer,
  );
  return { ...owner, simplest, reproducers };
}

/**
 * Completes a night of format 2. Its tallies also count the repetitions of failed seeds, which a
 * rate must leave out.
 */
function completeNight(
  night: NightRecord,
  lines: readonly FailureLine[],
): Pick<StoredNight, 'night' | 'failures'> {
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
  const counts = night.tallies.map((tally): RunCount => {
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
        tally.runs.valid - repeated.filter((line) => line.verdict === 'valid').length,
      ),
    };
  });
  const tallies = night.tallies.map((tally) => countRecoveryProblems(tally, lines));
  return {
    night: { ...night, tallies, bugSeeds: 0, counts: addRunCounts(counts), studies: [] },
    failures,
  };
}

/**
 * The prefix of every version of the bundled store. Early nights recorded nothing else that
 * distinguishes it from other stores.
 */
const BUNDLED_VERSION = 'splitbrain-node:';

const QUOTING = ['sentence', 'summary', 'command'];

/**
 * A reviver for `night.json`. Early versions kept line breaks in the names of claims, recorded only
 * rules as the features that a pass lacked, and had no summaries.
 */
export function migrateValue(key: string, value: unknown): unknown {
  // Older versions did not mask the output of programs, and each night passes its examples on.
  if (typeof value === 'string' && QUOTING.includes(key)) return maskOwnText(value);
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
  if (key !== '') return worded;
  const isBundled = 'version' in value && `${value.version}`.startsWith(BUNDLED_VERSION);
  return {
    ...('leftOut' in value && {
      coverage: markMissing(Object(value.leftOut), { isOptional: true }),
    }),
    ...(isBundled && { definition: null }),
    ...worded,
  };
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
  const counts = own.map(recoveryProblemsIn).reduce((sum, counts) => addCounts(sum, counts), {});
  return { ...tally, recoveryProblems: counts };
}

/** Older versions have stored no titles. */
export function listOlderBugs({ bugs = {} }: NightRecord): readonly ListedBug[] {
  return Object.entries(bugs).map(([name, status]) => ({ name, title: '', status }));
}
