import type { CheckResult, Counterexample } from '../../../checker/index.ts';
import {
  ADJECTIVES,
  type Consistency,
  listLevels,
} from '../../../checker/transactions/consistency.ts';
import {
  type Anomaly,
  isOfTransactions,
  SINGLE_OPERATIONS_MODEL,
} from '../../../checker/transactions/result.ts';

/** The counterexample of one key. Indices refer to events in the history. */
export interface CounterexampleSummary {
  readonly key: string | null;
  /**
   * What is wrong, such as `lost element`, if a guarantee was checked. Default: not linearizable
   */
  readonly kind?: string;
  /** Only for transactions. */
  readonly anomaly?: Anomaly;
  /** When the violating operation was answered. */
  readonly atNs: number;
  /** What the violating operation did, and why no linearization includes it. */
  readonly explanation: string;
  /**
   * The longest partial linearization that was found: invoke indices, in the order of
   * linearization.
   */
  readonly partialLinearization: readonly number[];
  /**
   * Invoke index of the violating operation. The history was linearizable until it was answered.
   */
  readonly violatingOperation: number;
  /** Invoke indices of a few operations that contradict each other, even without all others. */
  readonly conflictingOperations?: readonly number[];
  /** Whether the contradiction is known to need each of the `conflictingOperations`. */
  readonly minimal?: boolean;
}

/** The result of a check, as `verdict.json` and the report hold it. */
export interface CheckSummary {
  readonly verdict: 'valid' | 'violation' | 'inconclusive';
  readonly model: string;
  /** What was checked instead of linearizability: `all ids are unique`. */
  readonly guarantee?: string;
  /** What was checked if the operations are transactions. */
  readonly consistency?: Consistency;
  readonly engine: string;
  readonly partitions: number;
  readonly operations: number;
  readonly durationMs: number;
  /** The limit that the check reached; null if none. */
  readonly exhausted: string | null;
  /** One for each key that has a violation, earliest first. */
  readonly counterexamples: readonly CounterexampleSummary[];
}

/** @param answeredAt when an operation was answered, by its id */
export function summaryOf(
  result: CheckResult,
  answeredAt: (operation: number) => number,
): CheckSummary {
  const { verdict, model, engine, partitions, operations, exhausted, durationMs } = result;
  const { consistency, anomaly } = isOfTransactions(result)
    ? result
    : { consistency: undefined, anomaly: null };
  const named = anomaly && { kind: `not ${promiseOf({ consistency, model })}`, anomaly };
  const counterexamples = result.results
    .flatMap(({ counterexample }) => counterexample ?? [])
    .map((one) => ({ ...described(one, answeredAt(one.violatingOperation)), ...named }))
    .sort((a, b) => a.atNs - b.atNs);
  return {
    ...{ verdict, model, engine, partitions, operations },
    ...(consistency && { consistency }),
    durationMs: Math.round(durationMs),
    exhausted,
    counterexamples,
  };
}

/** What the history of a check or a run should be: `linearizable`, `serializable`. */
export function promiseOf(
  check: { readonly consistency?: Consistency | undefined; readonly model?: string } | null,
): string {
  const { consistency, model } = check ?? {};
  return consistency === undefined || isLinearizability(consistency, model)
    ? 'linearizable'
    : ADJECTIVES[consistency];
}

/** For single reads and writes, strict serializability has this better-known name. */
function isLinearizability(consistency: Consistency, model: string | undefined): boolean {
  return consistency === 'strict-serializable' && model === SINGLE_OPERATIONS_MODEL;
}

/** After a check of all consistencies: what holds and what does not. */
export function consistencyFacts(result: CheckResult): (readonly [name: string, value: string])[] {
  if (!isOfTransactions(result) || result.verdicts === undefined) return [];
  const { verdicts, model, strongestValid = [], weakestViolated = [] } = result;
  const list = (levels: readonly Consistency[]) =>
    levels.map((one) => (isLinearizability(one, model) ? 'linearizable' : one)).join(', ') ||
    'none';
  const undecided = listLevels(model === SINGLE_OPERATIONS_MODEL).filter(
    (level) => verdicts[level] === 'inconclusive',
  );
  return [
    [`Strongest that ${strongestValid.length > 1 ? 'hold' : 'holds'}`, list(strongestValid)],
    ...(undecided.length === 0 ? [] : [['Undecided', list(undecided)] as const]),
    [`Weakest that ${weakestViolated.length > 1 ? 'fail' : 'fails'}`, list(weakestViolated)],
  ];
}

function described(
  {
    culprits,
    linearizedPrefix,
    violatingOperation,
    key,
    explanation,
    minimal,
    refutedBy,
  }: Counterexample,
  atNs: number,
): CounterexampleSummary {
  return {
    ...{ key, explanation, minimal, refutedBy, atNs, violatingOperation },
    conflictingOperations: culprits,
    partialLinearization: linearizedPrefix,
  };
}
