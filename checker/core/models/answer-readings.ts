/** Applies the meanings of `answer-meanings.ts` to operations, for `check` and for streams. */

import type { Json } from '../history/event.ts';
import { sameJson } from '../history/json.ts';
import type { Meaning, Operation } from '../history/operation.ts';
import type { Paired } from '../history/paired.ts';
import { AnswerSummary, canSayNo, FLAG, parseFlag, parseYesNo } from './answer-meanings.ts';
import { isBuiltIn } from './index.ts';
import type { Model } from './model.ts';
import { isConfirmation } from './objections.ts';
import { CHANGED, type DeclaredOperations, isChanged } from './operation-table.ts';

export const ACKNOWLEDGEMENT = 'acknowledgement';
export const YES_OR_NO = 'yes or no';

/** One way to read a history: what the answers of each write mean, by the write's name. */
export type AnswerReading = ReadonlyMap<string, string>;

/**
 * Returns the operations of a built-in model. A custom model gets its answers as they were
 * recorded.
 */
export function getOperations(model: Model): DeclaredOperations {
  return (isBuiltIn(model) ? model.operations : undefined) ?? new Map();
}

/** Lists the writes whose name does not say what their answers mean. */
export function listOpenWrites(operations: DeclaredOperations): string[] {
  return [...operations]
    .filter(([, { answer }]) => answer === 'none' || answer === 'changed' || answer === 'swapped')
    .map(([f]) => f);
}

/** Lists every combination of one meaning for each write. */
export function combineMeanings(
  writes: readonly string[],
  listMeanings: (f: string) => readonly string[],
): AnswerReading[] {
  let readings: AnswerReading[] = [new Map()];
  for (const f of writes) {
    readings = readings.flatMap((reading) =>
      listMeanings(f).map((meaning) => new Map(reading).set(f, meaning)),
    );
  }
  return readings;
}

/** Whether an answer is the argument again, a word like "OK", or nothing. */
export function mayAcknowledge(input: Json | undefined, output: Json | undefined): boolean {
  if (output === undefined || output === null) return true;
  return sameJson(output, input ?? null) || isConfirmation(output);
}

/** Adds an operation's answer to the summary, unless a file reader has settled its meaning. */
export function summarizeAnswer(
  summary: AnswerSummary,
  { f, input, output, outcome }: Operation,
): void {
  if (outcome === 'ok' && !isChanged(output)) summary.addAnswer(f, input, output);
}

/**
 * Rewrites a write so that the model takes its answer in this meaning. May return the write itself.
 */
export function applyMeaning(
  operation: Operation,
  meaning: string,
  operations: DeclaredOperations,
): Meaning {
  const { f, input, output, outcome } = operation;
  if (outcome !== 'ok' || output === undefined || meaning === f) return operation;
  if (meaning === ACKNOWLEDGEMENT) {
    // Go writes 0 where there is no answer.
    return output === 0 && input !== 0 ? { outcome, output: undefined } : operation;
  }
  if (meaning !== YES_OR_NO && meaning !== FLAG) {
    const isMissing = output === null && operations.get(meaning)?.answer === 'after';
    return isMissing ? operation : { f: meaning, outcome, output };
  }
  const isYes = meaning === FLAG ? parseFlag(output) : parseYesNo(output);
  if (isYes === undefined) return operation;
  const { answer, refusal } = operations.get(f) ?? {};
  if (answer === 'swapped') {
    return output === true ? operation : { outcome: isYes ? 'ok' : 'mismatch', output: undefined };
  }
  if (answer === 'before')
    return isYes ? { outcome, output: null } : { outcome: 'mismatch', output: undefined };
  if (answer === 'present' || refusal !== undefined) return { outcome, output: isYes };
  if (answer === 'granted') return { outcome: isYes ? 'ok' : 'fail', output: undefined };
  // The model takes either as a no, unless it repeats the argument.
  const no = input === false ? 0 : false;
  return { outcome, output: isYes ? CHANGED : no };
}

/**
 * Returns the history once for each way to read the answers of its writes. If they fit no meaning,
 * they stay as they are, and the model refuses them.
 */
export function listReadings(history: Paired, model: Model): Paired[] {
  const { table } = history;
  const operations = getOperations(model);
  const writes = listOpenWrites(operations);
  const mayHaveFlags = [...operations].some(
    ([f, spec]) =>
      canSayNo(spec) &&
      table.someAnswer([f], (_, output) => {
        // Most histories have only answers that their model knows, and are spared the summary.
        const isKnown = output === null || (typeof output === 'boolean' && !spec.refusal);
        return !isKnown && parseFlag(output) !== undefined;
      }),
  );
  if (!mayHaveFlags && !table.someAnswer(writes, needsMeaning)) return [history];
  const summary = new AnswerSummary(operations);
  summarizeHistory(summary, history);
  const fitting = [...operations.keys()].filter((f) =>
    writes.includes(f) ? summary.listMeanings(f).length > 0 : summary.isFlag(f),
  );
  return combineMeanings(fitting, (f) => summary.listMeanings(f)).map((reading) => ({
    ...history,
    table: table.interpret((operation) => {
      const meaning = reading.get(operation.f);
      return meaning === undefined ? operation : applyMeaning(operation, meaning, operations);
    }),
  }));
}

function needsMeaning(input: Json | undefined, output: Json): boolean {
  return !mayAcknowledge(input, output) && !isChanged(output);
}

/** Adds calls and answers in the order in which a stream would get them. */
function summarizeHistory(summary: AnswerSummary, { table }: Paired): void {
  const { callsAt, returnsAt, length } = table;
  const byReturn = Array.from({ length }, (_, position) => position)
    .filter((position) => Number.isFinite(returnsAt[position]))
    .sort((a, b) => (returnsAt[a] as number) - (returnsAt[b] as number));
  let called = 0;
  for (const operation of table.inOrder(byReturn)) {
    while (called < length && (callsAt[called] as number) <= operation.returnAt) {
      const { f, input } = table.at(called++);
      summary.addCall(f, input);
    }
    summarizeAnswer(summary, operation);
  }
}
