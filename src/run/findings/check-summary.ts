import { visible } from '../../../checker/core/history/visible.ts';
import type { Result } from '../../../checker/criteria.ts';
import type { Counterexample } from '../../../checker/index.ts';
import {
  listCulprits,
  type WrongAnswer,
} from '../../../checker/other-criteria/guarantees/guarantee-model.ts';
import type { Consistency } from '../../../checker/other-criteria/transactions/consistency.ts';
import type { Anomaly } from '../../../checker/other-criteria/transactions/result.ts';
import type { WatchResult } from '../../../checker/other-criteria/watches/check-watches.ts';
import { getExplanation } from '../../../checker/verdict/counterexample/counterexample.ts';
import {
  recallStatement,
  type Statement,
} from '../../../checker/verdict/counterexample/statement.ts';
import { describePromise } from './promise.ts';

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
  /** The explanation, split into parts. Missing in runs of older versions. @internal */
  readonly statement?: Statement;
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
  /** What confirmed that the conflicting operations have no valid order, such as `brute force`. */
  readonly refutedBy?: string;
  /** Invoke indices of operations that the explanation names as its proof. */
  readonly namedOperations?: readonly number[];
  /** Invoke indices of failed operations that would explain the answers if they took effect. */
  readonly failedOperations?: readonly number[];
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
  /**
   * One for each key that has a violation, earliest first. But a run moves a later counterexample
   * to the front if it is equally simple and has plainer values.
   */
  readonly counterexamples: readonly CounterexampleSummary[];
}

/**
 * Reduces the checker's result to what a verdict keeps of it.
 *
 * @param answeredAt when an operation was answered, by its id
 * @param isOfRun whether a run recorded the history. If so, hints about recording are left out
 */
export function summarizeCheck(
  result: Result,
  answeredAt: (operation: number) => number,
  isOfRun = false,
): CheckSummary {
  const { verdict, model, engine, partitions, operations, exhausted, durationMs } = result;
  const { consistency, guarantee, anomaly, wrongAnswers, results } = result;
  const named = anomaly && { kind: describePromise(result).violation, anomaly };
  const found =
    wrongAnswers?.map(summarizeWrongAnswer) ??
    results.flatMap(({ counterexample }) =>
      counterexample ? summarizeCounterexample(counterexample, isOfRun) : [],
    );
  return {
    verdict,
    model,
    engine,
    partitions,
    operations,
    ...(consistency && { consistency }),
    ...(guarantee && { guarantee }),
    durationMs: Math.round(durationMs),
    exhausted,
    counterexamples: found
      .map((summary) => ({ ...summary, atNs: answeredAt(summary.violatingOperation), ...named }))
      .sort((a, b) => a.atNs - b.atNs),
  };
}

/**
 * When clients first got a wrong answer or event. That may be earlier than the violation that the
 * run reports first.
 */
export function findFirstViolationNs({
  check,
  watches,
}: {
  readonly check: CheckSummary | null;
  readonly watches?: WatchResult;
}): number | undefined {
  const times = check?.counterexamples.map(({ atNs }) => atNs) ?? [];
  if (watches?.wrong) times.push(watches.wrong.event.time);
  return times.length === 0 ? undefined : times.reduce((a, b) => Math.min(a, b));
}

function summarizeCounterexample(
  counterexample: Counterexample,
  isOfRun: boolean,
): Omit<CounterexampleSummary, 'atNs'> {
  const { key, explanation, minimal, refutedBy, violatingOperation } = counterexample;
  const { statement, textWithoutHint, namedOperations, failedOperations } =
    getExplanation(counterexample);
  return {
    key,
    explanation,
    statement,
    minimal,
    refutedBy,
    violatingOperation,
    ...(isOfRun && textWithoutHint && { explanation: visible(textWithoutHint) }),
    ...(namedOperations && { namedOperations }),
    ...(failedOperations && { failedOperations }),
    conflictingOperations: counterexample.culprits,
    partialLinearization: counterexample.linearizedPrefix,
  };
}

function summarizeWrongAnswer(wrong: WrongAnswer): Omit<CounterexampleSummary, 'atNs'> {
  const { kind, explanation, operation: violatingOperation, contradicts } = wrong;
  return {
    key: null,
    kind,
    explanation,
    statement: recallStatement(wrong) ?? { claim: explanation },
    partialLinearization: [],
    violatingOperation,
    ...(contradicts.length > 0 && { conflictingOperations: listCulprits(wrong) }),
  };
}
