/** Counts what runs have exposed a store to, and which of them could have shown a bug. */

import { RULE_NAMES } from '../../contract/rule-cases.ts';
import type { FaultKind } from '../../nemesis/fault-record.ts';
import { toKind } from '../../nemesis/faults/list.ts';
import { faultKinds } from '../../nemesis/kinds.ts';
import { getRuleKey } from '../../run/findings/catalogue.ts';
import type { Coverage, Needs } from '../../run/findings/coverage.ts';
import {
  ANY_RULE,
  CLIENT_FUNCTIONS,
  FAST_CLOCK,
  getAmount,
  LARGE_VALUES,
  listLacking,
  needEach,
  UPGRADE_STEPS,
} from '../../run/findings/coverage.ts';
import type { FoundSymptom } from '../../run/findings/symptom.ts';
import type {
  Bug,
  FailureFacts,
  Job,
  Reproducer,
  RunCount,
  RunResult,
  Sample,
} from '../records.ts';
import { findClaimId } from './reproducers.ts';

/** Few bugs need more kinds of fault than this in one run, and few runs have more by chance. */
export const MAX_TOGETHER = 3;
const AND = '+';
const LENGTH_STEP_MS = 10_000;
/** The key of `withFaults` that every pass has. */
const ANY = '';

/** Kinds of fault that must all have an effect in one run. */
export type Need = readonly FaultKind[];

/** What a run must have to show a bug. */
export interface Prerequisites {
  /** The features other than faults, such as watches, or the check of a rule. */
  readonly uses?: Needs | undefined;
  /** The kinds of fault that all failures had. */
  readonly faults?: readonly FaultKind[] | undefined;
}

/**
 * A bug with few kinds of fault needs them all in one run. With many kinds, most are coincidence
 * and hardly any run has them all again, so each kind needs enough passes of its own.
 */
export function listNeeds({ faults = [] }: Prerequisites): readonly Need[] {
  return faults.length <= MAX_TOGETHER ? [faults.toSorted()] : faults.map((kind) => [kind]);
}

/**
 * What a run must have to show a bug: what all its failures had, and the check that finds its
 * symptom.
 */
export function findPrerequisites({
  faults,
  uses,
  group,
  symptoms: [first],
}: Pick<Bug, 'faults' | 'uses' | 'group' | 'symptoms'>): Prerequisites {
  const { kind = '' } = first ?? {};
  const checks =
    group === 'rule' ? [findRuleFeature(kind)] : / (event|watch)$/.test(kind) ? ['watch'] : [];
  return { faults, uses: { ...uses, ...needEach(checks) } };
}

/** @param kind the symptom of a broken rule */
export function findRuleFeature(kind: string): string {
  return RULE_NAMES.some((rule) => getRuleKey(rule) === kind) ? kind : ANY_RULE;
}

/**
 * The features that a failed run had in use, besides its faults. Any of them may be needed to show
 * its bug.
 */
export function listUses(coverage: Coverage): Needs {
  const has = (feature: string) => getAmount(coverage, feature) !== undefined;
  const sized = [LARGE_VALUES, UPGRADE_STEPS]
    .filter(has)
    .map((feature) => [feature, coverage[feature]]);
  return {
    ...needEach([...CLIENT_FUNCTIONS, FAST_CLOCK].filter(has)),
    ...Object.fromEntries(sized),
  };
}

/**
 * Removes the prerequisites that a failure lacked, because the bug evidently does not need them.
 */
export function narrowPrerequisites(
  known: Prerequisites,
  { faults, uses }: Pick<FailureFacts, 'faults' | 'uses'>,
): Pick<Bug, 'faults' | 'uses'> {
  const least = Object.entries(known.uses ?? uses ?? {})
    .map(([feature, amount]) => [feature, Math.min(amount, uses?.[feature] ?? 0)] as const)
    .filter(([, amount]) => amount > 0);
  return {
    faults: (known.faults ?? faults).filter((kind) => faults.includes(kind)),
    ...(uses && { uses: Object.fromEntries(least) }),
  };
}

/** The features that a bug needs and that runs cannot have, each with the reason. */
export function findObstacles(
  { faults = [], uses }: Prerequisites,
  coverage: Coverage = {},
): Readonly<Record<string, string>> {
  const lacking = listLacking(coverage, { ...needEach(faults), ...uses });
  const gaps = lacking.map((feature) => [feature, coverage[feature]] as const);
  return Object.fromEntries(
    gaps.flatMap(([feature, gap]) =>
      typeof gap === 'object' && !gap.isOptional ? [[feature, gap.missing]] : [],
    ),
  );
}

/** Turns a run with a fresh seed into counts, for nights and `repeat` alike. */
export function countRun(
  reproducer: Reproducer,
  result: RunResult,
  bugs: readonly Prerequisites[],
): RunCount {
  const { verdict, timeMs, faults, coverage = faults, tries = Infinity } = result;
  const isPass =
    verdict === 'valid' && !result.hasMissedCells && tries >= (reproducer.minRounds ?? 0);
  const counts = {
    reproducer: reproducer.id,
    ...(reproducer.source === 'claim' && { claimId: findClaimId(reproducer) }),
    ...(timeMs > 0 && { durationMs: timeMs }),
    runs: 1,
    passed: Number(isPass),
  };
  if (!isPass) return counts;
  const kinds = [...faultKinds, ...Object.keys(faults).map(toKind)].map((kind) => [kind]);
  const met = [[], ...kinds, ...bugs.flatMap(listNeeds)].filter(
    (need) => listLacking(coverage, needEach(need)).length === 0,
  );
  const lacking = bugs.flatMap(({ uses = {} }) =>
    listLacking(coverage, uses).map((feature) => nameUse(feature, uses)),
  );
  return {
    ...counts,
    withFaults: needEach(met.map(nameNeed)),
    ...(lacking.length > 0 && { without: needEach(lacking) }),
  };
}

/**
 * A count stores one length for all its runs, but runs of the tour differ in length. So their passes
 * get one count for each ten seconds. A run that has not passed counts with the usual length.
 */
export function separateByLength(count: RunCount, usual: Pick<Job, 'durationMs'>): RunCount {
  if (count.passed === 0) return { ...count, durationMs: usual.durationMs };
  const durationMs = LENGTH_STEP_MS * Math.floor((count.durationMs ?? 0) / LENGTH_STEP_MS);
  return { ...count, reproducer: `${count.reproducer} for ${durationMs}`, durationMs };
}

/** Such as `ambush+power-cut`. */
export function nameNeed(need: Need): string {
  return need.join(AND);
}

/** Two bugs may need different amounts of one feature. */
function nameUse(feature: string, uses: Needs): string {
  return uses[feature] === 1 ? feature : `${feature}: ${uses[feature]}`;
}

/** Converts a count into a sample for one bug, without that bug's failures. */
export function toSample(count: RunCount, version: string, { uses = {} }: Prerequisites): Sample {
  const { without = {}, ...counts } = count;
  const lacked = Object.keys(uses)
    .map((feature) => nameUse(feature, uses))
    .filter((feature) => feature in without);
  // A pass that lacked two features is subtracted twice, which errs towards requiring more passes.
  const passed = lacked.reduce((left, feature) => left - (without[feature] ?? 0), counts.passed);
  return {
    ...counts,
    version,
    failed: 0,
    passed: Math.max(0, passed),
    ...(lacked.length > 0 && { lacked }),
  };
}

/** Counts the passes that had these faults, including all whose faults were not recorded. */
export function countPassesWith({ passed, withFaults = {} }: Sample, need: Need): number {
  const counts = Object.entries(withFaults).flatMap(([key, runs]) =>
    need.every((kind) => key.split(AND).includes(kind)) ? runs : [],
  );
  return Math.max(0, passed - (withFaults[ANY] ?? 0) + Math.max(0, ...counts));
}

/** Adds the check that has found a symptom to what its run has used. */
export function withCheck(facts: FailureFacts, { check }: FoundSymptom): FailureFacts {
  return check === undefined ? facts : { ...facts, uses: { ...facts.uses, [check]: 1 } };
}
