import { addPointCounts } from '../contract/crash-points.ts';
import { addCases } from '../contract/rule-cases.ts';
import { getTraits } from '../contract/runtime.ts';
import { joinTried, relinkTried } from '../contract/tried.ts';
import { toKind } from '../nemesis/faults/list.ts';
import type { Coverage } from '../run/findings/coverage.ts';
import { joinCoverage, listLacking, needEach } from '../run/findings/coverage.ts';
import { findRecoveryProblem } from '../run/findings/finding.ts';
import type { Claim } from './claims/claim.ts';
import { encodeConditions } from './claims/claim.ts';
import type { FailureLine, RunGroup, RunResult, Tally } from './records.ts';

/** The number of seeds that are kept for each reason why runs were inconclusive. */
const MAX_SEEDS = 20;

export function emptyTally(claim: Claim): Tally {
  return {
    claim: claim.name,
    conditions: encodeConditions(claim),
    runs: { valid: 0, violation: 0, inconclusive: 0, error: 0 },
    recoveryProblems: {},
    inconclusive: [],
    containerRuns: 0,
    foundAfter: null,
    operations: 0,
    timeMs: 0,
    faults: {},
    withoutServiceMs: 0,
    examples: {},
  };
}

export function runsIn({ runs }: Tally): number {
  return runs.valid + runs.violation + runs.inconclusive + runs.error;
}

/** The operations of all runs, whatever their verdict. */
export function countAnswered({ answered, operations }: Tally): number {
  return answered ?? operations;
}

/**
 * Whether a run shows that the store is not what a claim says. An outage or a failed restart does
 * not.
 */
export function refutesClaim({ verdict, what }: Pick<RunResult, 'verdict' | 'what'>): boolean {
  return verdict === 'violation' && findRecoveryProblem(what) === null;
}

export function countRefutations({ runs, recoveryProblems = {} }: Tally): number {
  return Object.values(recoveryProblems).reduce((rest, count) => rest - count, runs.violation);
}

/** The outage, exit or other such problem of a run, as a count. */
export function recoveryProblemsIn({
  what,
}: Pick<RunResult, 'what'>): NonNullable<Tally['recoveryProblems']> {
  const problem = findRecoveryProblem(what);
  return problem === null ? {} : { [problem]: 1 };
}

/**
 * The functions that earlier runs have tested, and that the client still offers, but that did not
 * work here.
 */
export function listLostFunctions(
  coverage: Coverage | undefined,
  tested: readonly string[],
): readonly string[] {
  return coverage
    ? listLacking(coverage, needEach(tested.filter((feature) => feature in coverage)))
    : [];
}

/**
 * Adds a run. Only a valid run is evidence, but the chains of any run count.
 *
 * @param tested as in the ledger
 */
export function withRun(
  tally: Tally,
  { cluster, seed, command }: Pick<FailureLine, 'cluster' | 'seed' | 'command'>,
  result: RunResult,
  tested: readonly string[] = [],
): Tally {
  const { verdict, run, what, sentence, summary, facts, tried, ...counts } = result;
  const { examples } = tally;
  const isExample = run !== null && (verdict === 'valid' || refutesClaim(result));
  const plain: Tally = {
    ...tally,
    situations: undefined,
    crashPoints: undefined,
    pairs: undefined,
    rules: undefined,
    runs: { valid: 0, violation: 0, inconclusive: 0, error: 0, [verdict]: 1 },
    recoveryProblems: recoveryProblemsIn(result),
    inconclusive:
      verdict === 'inconclusive'
        ? [{ what, sentence, summary, run, command, runs: 1, seeds: [seed] }]
        : [],
    containerRuns: getTraits({ cluster }).hasVirtualTime ? 0 : 1,
    foundAfter: refutesClaim(result) ? 1 : null,
    answered: result.operations,
    drawn: Object.keys(result.faults).map(toKind),
    coverage: result.coverage,
    tried: tried && relinkTried(tried, () => run),
    ...(verdict === 'valid' && listLostFunctions(result.coverage, tested).length === 0
      ? counts
      : { operations: 0, timeMs: 0, faults: {}, withoutServiceMs: 0 }),
    avoided: result.avoided,
    spoiled:
      verdict === 'violation'
        ? {
            operations: result.operations,
            timeMs: result.playedMs ?? result.timeMs,
            faults: result.faults,
          }
        : undefined,
    examples: isExample ? { [verdict]: run } : {},
  };
  return { ...sumOf([tally, plain]), examples: { ...plain.examples, ...examples } };
}

/**
 * Adds a run that replays a failure. The run is not evidence, but its operations were checked and
 * its faults were tried.
 */
export function withReplay(tally: Tally, { operations, faults }: RunResult): Tally {
  const drawn = [...new Set([...(tally.drawn ?? []), ...Object.keys(faults).map(toKind)])];
  return { ...tally, answered: countAnswered(tally) + operations, drawn };
}

/** Adds up what runs have tested. */
export function addTesting(
  a: NonNullable<Tally['spoiled']> = { operations: 0, timeMs: 0, faults: {} },
  b: Tally['spoiled'],
): NonNullable<Tally['spoiled']> {
  return {
    operations: a.operations + (b?.operations ?? 0),
    timeMs: a.timeMs + (b?.timeMs ?? 0),
    faults: addCounts(a.faults, b?.faults ?? {}),
  };
}

/**
 * Adds up tallies of one claim, in the order of their runs. The examples are those of the latest.
 */
export function sumOf(tallies: readonly [Tally, ...Tally[]]): Tally {
  return tallies.reduce((sum, tally) => ({
    claim: sum.claim,
    conditions: sum.conditions,
    runs: addCounts(sum.runs, tally.runs),
    recoveryProblems: addCounts(sum.recoveryProblems ?? {}, tally.recoveryProblems ?? {}),
    inconclusive: joinReasons([...(sum.inconclusive ?? []), ...(tally.inconclusive ?? [])]),
    containerRuns: sum.containerRuns + tally.containerRuns,
    foundAfter:
      sum.foundAfter ?? (tally.foundAfter === null ? null : runsIn(sum) + tally.foundAfter),
    answered: countAnswered(sum) + countAnswered(tally),
    drawn: [...new Set([...(sum.drawn ?? []), ...(tally.drawn ?? [])])],
    ...((sum.coverage ?? tally.coverage) && {
      coverage: joinCoverage(sum.coverage, tally.coverage),
    }),
    ...addTesting(sum, tally),
    ...((sum.spoiled ?? tally.spoiled) && { spoiled: addTesting(sum.spoiled, tally.spoiled) }),
    ...((sum.avoided ?? tally.avoided) && {
      avoided: [...new Set([...(sum.avoided ?? []), ...(tally.avoided ?? [])])],
    }),
    ...((sum.situations ?? tally.situations) && {
      situations: addCounts(sum.situations ?? {}, tally.situations ?? {}),
    }),
    ...((sum.crashPoints ?? tally.crashPoints) && {
      crashPoints: addPointCounts([sum.crashPoints, tally.crashPoints]),
    }),
    ...((sum.tried ?? tally.tried) && { tried: joinTried(sum.tried, tally.tried) }),
    ...((sum.pairs ?? tally.pairs) && { pairs: addCounts(sum.pairs ?? {}, tally.pairs ?? {}) }),
    ...((sum.rules ?? tally.rules) && { rules: addCases([sum.rules, tally.rules]) }),
    withoutServiceMs: sum.withoutServiceMs + tally.withoutServiceMs,
    examples: tally.examples,
  }));
}

/** Adds up the groups with the same reason. */
export function joinReasons(groups: readonly RunGroup[]): readonly RunGroup[] {
  const joined = new Map<string, RunGroup>();
  for (const group of groups) {
    const first = joined.get(group.what) ?? { ...group, runs: 0, seeds: [] };
    const seeds = [...first.seeds, ...group.seeds].slice(0, MAX_SEEDS);
    joined.set(group.what, { ...first, runs: first.runs + group.runs, seeds });
  }
  return [...joined.values()];
}

export function addCounts<K extends string>(
  a: Readonly<Partial<Record<K, number>>>,
  b: Readonly<Partial<Record<K, number>>>,
): Record<K, number> {
  const sum = { ...a } as Record<K, number>;
  for (const [key, value] of Object.entries(b) as [K, number][]) sum[key] = (sum[key] ?? 0) + value;
  return sum;
}
