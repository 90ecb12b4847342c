/**
 * Shared phrases for the explainers, which are in each model's `explain.ts`. An explainer returns a
 * `Phrase` without the final period, so that `counterexample/explain.ts` can extend it.
 */

import type { Json } from '../history/event.ts';
import { isList, jsonKey } from '../history/json.ts';
import type { ClockKind, Operation } from '../history/operation.ts';
import { callText, keyText, momentText, type Tie, tiesText, valueText } from '../history/text.ts';
import { KNOWN_OPERATIONS } from './known-operations.ts';
import type { Violation } from './model.ts';
import { isChanged } from './operation-table.ts';
import { aside, mention, type Phrase, phrase } from './phrase.ts';

/** A sentence that mentions more operations only counts them, and prints few of their times. */
const MAX_COMPARED_OPERATIONS = 16;

/** The object that an explanation is about. */
export interface ObjectHistory {
  readonly key: string | null;
  readonly clock: ClockKind;
  /** Every operation on the object, including failed ones, in the order of their calls. */
  readonly operations: readonly Operation[];
}

/** Helpers for writing one sentence of an explanation. They name the object and format times. */
export interface Wording {
  /** The object's key, or a noun such as `the queue` if the history has no keys. */
  readonly where: string;
  /** Formats a time: `1.204 s`, or `event 12` if the history has no times. */
  at(moment: number): string;
  /**
   * Formats an interval: `(called at 1.201 s, answered at 1.204 s)`.
   *
   * @param answer text to insert after the word `answered`
   */
  when(operation: Operation, answer?: string): Phrase;
}

/**
 * Creates the `Wording` for one sentence.
 *
 * @param noun the object's name if it has no key, such as `the queue`
 * @param about the operations and times in the sentence. Times are printed with enough digits to
 *   distinguish them
 */
export function createWording(
  { key, clock }: Pick<ObjectHistory, 'key' | 'clock'>,
  noun: string,
  about: readonly (Operation | number)[],
): Wording {
  const moments = about.flatMap((mention) =>
    typeof mention === 'number' ? mention : [mention.callAt, mention.returnAt],
  );
  const at = momentText(clock, moments.filter(Number.isFinite));
  const when = ({ callAt, returnAt }: Operation, answer?: string) => {
    const answered = answer === undefined ? 'answered' : `answered ${answer}`;
    const end = Number.isFinite(returnAt) ? `${answered} at ${at(returnAt)}` : 'not answered';
    return aside(`(called at ${at(callAt)}, ${end})`);
  };
  return { where: keyText(key, noun), at, when };
}

/**
 * Returns the helpers that name the object and format times in a sentence about a violation.
 *
 * @param others the operations and times that the sentence mentions besides the violating operation
 */
export function wordViolation(
  { clock, violatingOperation }: Violation,
  noun: string,
  ...others: readonly (Operation | number)[]
): Wording {
  return createWording({ key: violatingOperation.key, clock }, noun, [
    violatingOperation,
    ...others,
  ]);
}

/**
 * Says which of the operations in a sentence precede others, although their times look equal. Null
 * if none does. Operations that the checker treats as concurrent are never mentioned.
 */
export function describeTies(clock: ClockKind, named: readonly Operation[]): string | null {
  const operations = [...new Set(named)]
    .slice(0, MAX_COMPARED_OPERATIONS)
    .sort((a, b) => a.callAt - b.callAt);
  const precedes = (a: Operation, b: Operation) => a.returnAt < b.callAt;
  const isTie = (a: Operation, b: Operation) => {
    if (
      !precedes(a, b) ||
      operations.some((operation) => precedes(a, operation) && precedes(operation, b))
    )
      return false;
    const at = momentText(clock, [a.returnAt, b.callAt]);
    return at(a.returnAt) === at(b.callAt);
  };
  const ties = operations.flatMap((a) =>
    operations.filter((b) => isTie(a, b)).map((b): Tie => [a.process, b.process]),
  );
  return ties.length === 0 ? null : tiesText(ties);
}

/** Whether an explanation may name this operation as its proof. */
export function canProve({ culprits }: Violation, { id }: Operation): boolean {
  return culprits?.has(id) ?? true;
}

/** Names an operation by its caller: `process 2`. */
export function nameProcess(operation: Operation): Phrase {
  return mention(`process ${operation.process}`, [operation]);
}

/** Describes a call, for example `write(9) by process 2`. */
export function describeCall(operation: Operation): Phrase {
  return phrase`${callText(operation)} by ${nameProcess(operation)}`;
}

/**
 * Summarizes a long list by its length, and says which of the `relevant` values it contains:
 * `600 values with 5 and without 7`.
 */
export function summarizeList(list: readonly Json[], relevant: readonly Json[]): string {
  const known = new Set(list.map(jsonKey));
  const parts = relevant.map(
    (value) => `${known.has(jsonKey(value)) ? 'with' : 'without'} ${valueText(value)}`,
  );
  return `${list.length} values ${parts.join(' and ')}`.trimEnd();
}

/**
 * Returns a phrase such as `7 was never written`. If the value was written with another type ("7"
 * instead of 7), the phrase says so, because database drivers often return numbers as strings.
 *
 * @param operations all operations on the object
 */
export function describeUnwritten(
  value: Json,
  verb: 'written' | 'added' | 'appended' | 'enqueued',
  operations: readonly Operation[],
): string {
  const never = `${valueText(value)} was never ${verb}`;
  const written = operations.flatMap(({ input }) => (input === undefined ? [] : toElements(input)));
  const known = new Set(written.map(jsonKey));
  const byText = new Map(written.map((value) => [String(value), value]));
  for (const element of toElements(value)) {
    const twin = byText.get(String(element));
    if (twin === undefined || known.has(jsonKey(element)) || typeof element === 'object') continue;
    const other = typeof twin === 'number' ? `the number ${twin}` : `the text ${valueText(twin)}`;
    return `${never}, only ${other}. Record values in one type`;
  }
  return never;
}

function toElements(value: Json): readonly Json[] {
  return isList(value) ? value : [value];
}

/** Formats an operation's answer: its value, or `changed` if it only says that. */
export function answerText({ f, output }: Pick<Operation, 'f' | 'output'>): string {
  const isYes = KNOWN_OPERATIONS.get(f)?.answer === 'changed' && isChanged(output);
  return isYes ? 'changed' : valueText(output);
}
