import type { Json } from '../../../checker/core/history/event.ts';
import { isList } from '../../../checker/core/history/json.ts';
import { paired } from '../../../checker/core/history/operations.ts';
import { ModelError } from '../../../checker/core/models/custom-model.ts';
import { collectModelWords, type ModelWords } from '../../../checker/core/models/model-words.ts';
import { recallDeadline, rememberDeadline } from '../../../checker/core/search/deadline.ts';
import { chooseCriterion, type Result } from '../../../checker/criteria.ts';
import type { CheckOptions, HistoryEvent } from '../../../checker/index.ts';
import { HistoryError } from '../../../checker/index.ts';
import { recallModel, rememberModel } from '../../../checker/verdict/model-states/checked-model.ts';
import { pairLeniently } from '../../../workloads/guarantee.ts';
import type { WorkloadTraits } from '../../../workloads/own/own.ts';
import type { OwnOperations } from '../../../workloads/own/own-operations.ts';
import { findAnswer, findAnsweringNodes } from '../../../workloads/pair-events.ts';
import { messageOf } from '../../base/errors.ts';
import { nodeName } from '../../base/network.ts';
import {
  type CheckSummary,
  type CounterexampleSummary,
  summarizeCheck,
} from '../findings/check-summary.ts';
import type { RunRecords } from '../records/records.ts';

const MAX_PLAIN_ELEMENTS = 4;

/** How the history of a run is checked. */
export interface HistoryCheckOptions
  extends Pick<CheckOptions, 'timeLimitMs' | 'memoryLimitBytes'> {
  /**
   * The result of a check that the user chose, such as another model. It replaces the run's own.
   */
  readonly checked?: Result;
}

/** The result of checking a run's history. */
interface CheckedRun {
  /** Every violation. Null if the history is empty or was refused. */
  readonly check: CheckSummary | null;
  /** Why the checker refused the history. The harness is at fault, unless `isMistake`. */
  readonly refusal?: string;
  /** Whether the user's own model failed. */
  readonly isMistake?: boolean;
}

/** Checks the history of a run against what its workload promises. */
export function checkHistory(
  { run, history, ownOperations: own }: RunRecords,
  { guarantee }: WorkloadTraits,
  { checked, ...limits }: HistoryCheckOptions,
): CheckedRun {
  if (history.every(({ process }) => process === 'nemesis')) return { check: null };
  const summarize = (result: Result) =>
    summarizeCheck(result, (operation) => answeredAtNs(history, operation), true);
  if (checked !== undefined) {
    const check = summarize(checked);
    rememberModel(check, recallModel(checked.results));
    rememberDeadline(check, recallDeadline(checked.results));
    return { check };
  }
  const { consistency, system } = run.config;
  const request = { model: own?.model ?? run.model, initialValue: guarantee?.initialValue };
  const nodeOf = findAnsweringNodes(history, (node) => nodeName(node, system.nodeNames));
  try {
    const criterion = chooseCriterion(consistency ? { consistency } : request);
    const options = { ...limits, nodeOf, stopAtViolation: false };
    const { result } = criterion.check((guarantee ? pairLeniently : paired)(history), options);
    const summary = summarize(result);
    if (guarantee === undefined) return { check: leadWithPlainValues(summary, history) };
    // A workload describes its guarantee in its own words, and counts only answered operations. The
    // check is a single pass over the history, so its duration is not worth storing.
    const operations = result.results.reduce((sum, { answered }) => sum + answered, 0);
    return { check: { ...summary, guarantee: guarantee.describe, operations, durationMs: 0 } };
  } catch (error) {
    // A HistoryError is the model's objection to an operation. Any other error is a bug of ours.
    const isFromModel = error instanceof ModelError || error instanceof HistoryError;
    if (isFromModel && run.operations?.guarantee !== undefined) {
      const fix =
        'Compare generate and the client with the operations in docs/reference/models.md.';
      return {
        check: null,
        refusal: `your own operations: ${messageOf(error)}. ${fix}`,
        isMistake: true,
      };
    }
    if (own === undefined || !isFromModel) return { check: null, refusal: messageOf(error) };
    const problem = messageOf(error).replace(/\.$/, '');
    const fix = "Fix the model. An operation with the outcome 'info' has no output.";
    return { check: null, refusal: `${own.file}: ${problem}. ${fix}`, isMistake: true };
  }
}

/**
 * Workloads write awkward values on purpose, which obscure a violation that does not depend on
 * them. So this moves the earliest equivalent violation with the fewest odd values to the front,
 * preferring one with the same operations.
 */
function leadWithPlainValues(check: CheckSummary, history: readonly HistoryEvent[]): CheckSummary {
  const { counterexamples } = check;
  const [first] = counterexamples;
  if (first === undefined || first.kind !== undefined) return check;
  const countCulprits = (summary: CounterexampleSummary) =>
    summary.conflictingOperations?.length || Infinity;
  const describeKind = ({ violatingOperation: id, failedOperations }: CounterexampleSummary) =>
    `${history[id]?.f} ${findAnswer(history, id)?.type} ${failedOperations === undefined}`;
  const listNames = ({ conflictingOperations = [] }: CounterexampleSummary) =>
    conflictingOperations.map((id) => history[id]?.f).join();
  const countOddities = (summary: CounterexampleSummary) => {
    const { key, conflictingOperations = [] } = summary;
    const values = conflictingOperations.flatMap((id) => [history[id], findAnswer(history, id)]);
    const odd = [key, ...values.map((event) => event?.value)].filter((value) => !isPlain(value));
    return odd.length + (listNames(summary) === listNames(first) ? 0 : 0.5);
  };
  const [{ counterexample: plain } = { counterexample: first }] = counterexamples
    .filter(
      (counterexample) =>
        counterexample === first ||
        (counterexample.minimal &&
          countCulprits(counterexample) <= countCulprits(first) &&
          describeKind(counterexample) === describeKind(first)),
    )
    .map((counterexample) => ({ counterexample, oddities: countOddities(counterexample) }))
    .sort((a, b) => a.oddities - b.oddities);
  return {
    ...check,
    counterexamples: [
      plain,
      ...counterexamples.filter((counterexample) => counterexample !== plain),
    ],
  };
}

/**
 * A plain value is null, a small non-negative integer, a short word, or a short list of those, such
 * as the two values of a cas.
 */
function isPlain(value: Json | undefined): boolean {
  if (typeof value === 'string') return /^[a-z][\w.-]{0,11}$/i.test(value);
  if (typeof value === 'number') return Number.isInteger(value) && value >= 0 && value < 1e9;
  if (!isList(value)) return (value ?? null) === null;
  return (
    value.length <= MAX_PLAIN_ELEMENTS &&
    value.every((element) => !isList(element) && isPlain(element))
  );
}

/** What the user's own model says about each operation, by its invoke index. */
export function wordOperations(
  events: readonly HistoryEvent[],
  check: CheckSummary | null,
  { model, guarantee }: OwnOperations,
): ReadonlyMap<number, ModelWords> {
  if (check === null || guarantee !== undefined) return new Map();
  const orders = check.counterexamples.map(({ partialLinearization }) => partialLinearization);
  return collectModelWords(paired(events), orders, model);
}

/** When the violating operation was answered: from then on the history was not linearizable. */
function answeredAtNs(events: readonly HistoryEvent[], invokeIndex: number): number {
  return findAnswer(events, invokeIndex)?.time ?? events[invokeIndex]?.time ?? 0;
}
