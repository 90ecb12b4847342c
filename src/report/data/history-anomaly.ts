import assert from 'node:assert/strict';
import type { HistoryEvent } from '../../../checker/core/history/event.ts';
import { READ_NAMES } from '../../../checker/core/models/known-operations.ts';
import type { CheckResult } from '../../../checker/result.ts';
import { recallModel } from '../../../checker/verdict/model-states/checked-model.ts';
import type { EventPair } from '../../../workloads/pair-events.ts';
import type { Advice, CitedEvent } from '../../contract/trace-check.ts';
import { adviseOnAnswer, adviseOnError } from '../../run/findings/answers/advice.ts';
import {
  nameProblems,
  ONLY_ANSWERS,
  UNNAMED,
  VALUE_MODELS,
} from '../../run/findings/answers/anomaly.ts';
import { findKeyProblems } from '../../run/findings/answers/misses.ts';
import type { CounterexampleSummary } from '../../run/findings/check-summary.ts';
import type { Symptom } from '../../run/findings/symptom.ts';
import type { ReportedOperation } from './operations.ts';

/** Each answer is compared with each write, so only so many operations near a violation count. */
const MAX_COMPARED = 2000;
export const MAX_KEYS = 50;

/** A history with a violation. */
interface WrongHistory {
  readonly result: CheckResult;
  readonly counterexamples: readonly CounterexampleSummary[];
  readonly operations: readonly ReportedOperation[];
  /** When the final reads began, if a run has recorded it. */
  readonly finalNs: number;
}

/** What the wrong answers of a history are called, and what may have caused them. */
interface ExaminedHistory {
  readonly anomaly: Symptom;
  advise(momentOf: (ns: number) => string): Advice | undefined;
}

/** Names the wrong answers of a history, and their cause, as a run would. */
export function examineHistory({
  result,
  counterexamples,
  operations,
  finalNs,
}: WrongHistory): ExaminedHistory {
  const [first] = counterexamples;
  if (first === undefined) return { anomaly: UNNAMED, advise: () => undefined };
  const hasValues = VALUE_MODELS.includes(result.model);
  const { initialValue = null, isInitialUnknown = false } = recallModel(result.results) ?? {};
  const keys = counterexamples
    .slice(0, hasValues ? MAX_KEYS : 1)
    .map((counterexample) => pairNear(operations, counterexample));
  const problems = (hasValues ? keys : []).map(({ pairs, isWhole }) => {
    const found = findKeyProblems([...pairs.values()], READ_NAMES);
    if (!isWhole || initialValue !== null || isInitialUnknown)
      return { ...found, unwritten: undefined, hasDuplicateElement: found.duplicates.length > 0 };
    // The steps show the operation that the checker blames, so the name must fit that one.
    const isBlamed = found.unwritten?.call === pairs.get(first.violatingOperation)?.call;
    return isBlamed ? found : { ...found, unwritten: undefined };
  });
  const anomaly = nameProblems(problems, { ...ONLY_ANSWERS, finalNs });
  const findAnswers = (ids: readonly number[] = []) =>
    ids.flatMap((id) => keys[0]?.pairs.get(id)?.answer ?? []);
  const [wrong] = findAnswers([first.violatingOperation]);
  const answers = findAnswers([...(first.conflictingOperations ?? []), first.violatingOperation]);
  // These events are numbered by their times, so each is cited by the id of its operation.
  const toOperation = (event: CitedEvent): CitedEvent[] =>
    [...(keys[0]?.pairs ?? [])]
      .filter(([, pair]) => 'operation' in event && hasIndex(pair, event.operation))
      .map(([operation]) => ({ operation }));
  return {
    anomaly,
    advise: (momentOf) => {
      const advice =
        adviseOnError(findAnswers(first.failedOperations), answers) ??
        (wrong && problems[0] && adviseOnAnswer(wrong, problems[0], anomaly, { momentOf }));
      if (!advice) return undefined;
      const [subject] = advice.subject ? toOperation(advice.subject) : [];
      return {
        ...advice,
        cited: advice.cited?.flatMap(toOperation) ?? [],
        ...(subject && { subject }),
      };
    },
  };
}

function hasIndex({ call, answer }: EventPair, index: number): boolean {
  return call.index === index || answer?.index === index;
}

/** The operations near a violation on its key, as events in the order of time, by their ids. */
export function pairNear(
  operations: readonly ReportedOperation[],
  {
    key,
    violatingOperation,
    conflictingOperations = [],
    failedOperations = [],
  }: CounterexampleSummary,
): { readonly pairs: ReadonlyMap<number, EventPair>; readonly isWhole: boolean } {
  const all = operations.filter((operation) => operation.key === key);
  const centre = all.findIndex(({ index }) => index === violatingOperation);
  const needed = new Set([...conflictingOperations.slice(-MAX_COMPARED), ...failedOperations]);
  const near = all.filter(
    ({ index }, at) => 2 * Math.abs(at - centre) < MAX_COMPARED || needed.has(index),
  );
  // At equal times, a call comes first, so the operations count as concurrent.
  const ranks = new Map(
    [...new Set(near.flatMap(({ startNs, endNs }) => [startNs, endNs ?? startNs]))]
      .sort((a, b) => a - b)
      .map((ns, at) => [ns, 2 * at]),
  );
  const toPair = (operation: ReportedOperation, at: number): EventPair => {
    const { process, f, input = null, output = null, outcome, error, startNs, endNs } = operation;
    const place = (ns: number, late: number) => {
      const rank = ranks.get(ns);
      assert(rank !== undefined, 'every call and answer has a rank');
      return rank + late + at / near.length;
    };
    const call: HistoryEvent = {
      index: place(startNs, 0),
      process,
      type: 'invoke',
      f,
      value: input,
      time: startNs,
    };
    if (endNs === null) return { call, answer: null };
    const value = READ_NAMES.includes(f) ? output : input;
    // The checker blames a failed read only if its error says that the key does not exist.
    const isAbsent =
      READ_NAMES.includes(f) && outcome === 'fail' && operation.index === violatingOperation;
    return {
      call,
      answer: {
        ...call,
        index: place(endNs, 1),
        type: isAbsent ? 'ok' : outcome,
        value: isAbsent ? null : value,
        time: endNs,
        ...(error !== null && { error }),
      },
    };
  };
  return {
    pairs: new Map(near.map((operation, at) => [operation.index, toPair(operation, at)])),
    isWhole: near.length === all.length,
  };
}
