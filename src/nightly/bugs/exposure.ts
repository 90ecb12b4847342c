/** Counts what runs have exposed a store to, and which of them could have shown a bug. */
import type { FaultKind } from '../../nemesis/fault-record.ts';
import type { FailureFacts, Reproducer, RunResult, Sample, Trials } from '../records.ts';
import { hasCheckedRule } from '../tally.ts';
import { findClaimId } from './reproducers.ts';

/** Few bugs need more kinds of fault together, and few runs have more by chance. */
const MAX_TOGETHER = 3;
const AND = '+';
/** The key of `withFaults` that every pass has. */
const ANY = '';

/** Kinds of fault that must all have an effect in one run. */
export type Need = readonly FaultKind[];

/** What a run must have to show a bug. */
export interface Prerequisites {
  /** The rule of Raft that it must check. */
  readonly rule?: string | undefined;
  /** The kinds of fault that all failures had. */
  readonly faults?: readonly FaultKind[] | undefined;
}

/**
 * A few kinds count only together. Of many, most were there by chance, and hardly any run has them
 * all again. Then each kind needs enough passes of its own.
 */
export function listNeeds({ faults = [] }: Prerequisites): readonly Need[] {
  return faults.length <= MAX_TOGETHER ? [faults.toSorted()] : faults.map((kind) => [kind]);
}

/** The kinds of fault that a bug needs and a machine cannot inject, each with the reason. */
export function findObstacles(
  { faults = [] }: Prerequisites,
  obstacles: Readonly<Record<string, string>> = {},
): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(obstacles).filter(([kind]) => faults.includes(kind)));
}

/** Turns a run with a fresh seed into counts, for nights and `repeat` alike. */
export function countRun(
  reproducer: Reproducer,
  result: RunResult,
  costMs: number,
  bugs: readonly Prerequisites[],
): Trials {
  const { verdict, timeMs, faults } = result;
  const counts = {
    reproducer: reproducer.id,
    ...(reproducer.source === 'claim' && { claimId: findClaimId(reproducer) }),
    ...(timeMs > 0 && { durationMs: timeMs }),
    runs: 1,
    passed: Number(verdict === 'valid'),
    costMs: Math.round(costMs),
  };
  if (verdict !== 'valid') return counts;
  const kinds = result.kinds ?? Object.keys(faults).filter((kind) => faults[kind] !== 0);
  const met = bugs.flatMap(listNeeds).filter((need) => need.every((one) => kinds.includes(one)));
  const unchecked = bugs.flatMap(({ rule }) => (rule && !hasCheckedRule(result, rule) ? rule : []));
  const countOnce = (keys: readonly string[]) => Object.fromEntries(keys.map((key) => [key, 1]));
  return {
    ...counts,
    withFaults: countOnce([ANY, ...kinds, ...met.map((need) => need.join(AND))]),
    ...(unchecked.length > 0 && { withoutRule: countOnce(unchecked) }),
  };
}

/** What a run that has shown a bug adds to its sample. */
export function countFailure(facts: FailureFacts | undefined): Pick<Sample, 'failed' | 'unusedMs'> {
  const { time } = facts ?? {};
  return { failed: 1, ...(time && { unusedMs: time.ofMs - time.atMs }) };
}

/** Trials as one bug sees them, without its failures. */
export function toSample(trials: Trials, version: string, { rule = '' }: Prerequisites): Sample {
  const { withoutRule, ...counts } = trials;
  return { ...counts, version, failed: 0, passed: counts.passed - (withoutRule?.[rule] ?? 0) };
}

/** The passes that had these faults. Those of older versions, which did not record any, all count. */
export function countPassesWith({ passed, withFaults = {} }: Sample, need: Need): number {
  const counts = Object.entries(withFaults).flatMap(([key, runs]) =>
    need.every((kind) => key.split(AND).includes(kind)) ? runs : [],
  );
  return Math.max(0, passed - (withFaults[ANY] ?? 0) + Math.max(0, ...counts));
}
