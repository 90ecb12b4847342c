/**
 * Phrases for the explainers. Each model has one, in its `explain.ts`. An explainer returns a
 * sentence without its period, so that `counterexample/explain.ts` can continue it.
 */
import type { Json } from '../history/event.ts';
import { isList, jsonKey } from '../history/json.ts';
import type { ClockKind, Operation } from '../history/operation.ts';
import { callText, keyText, momentText, valueText } from '../history/text.ts';
import type { Violation } from './model.ts';

/** The object that an explanation is about. */
export interface ObjectHistory {
  readonly key: string | null;
  readonly clock: ClockKind;
  /** Every operation on the object, including failed ones, in the order of their calls. */
  readonly operations: readonly Operation[];
}

/** Phrases for one sentence about one object. */
export interface Wording {
  /** The object's key; `the queue` or the like if the history has no keys. */
  readonly where: string;
  /** `1.204 s`, or `event 12`. */
  at(moment: number): string;
  /** `(called at 1.201 s, answered at 1.204 s)`. @param answer is shown after `answered` */
  when(operation: Operation, answer?: string): string;
}

/**
 * @param noun names the object if it has no key: `the queue`
 * @param about the operations and moments in the sentence. Times get enough digits to differ.
 */
export function createWording(
  { key, clock }: Pick<ObjectHistory, 'key' | 'clock'>,
  noun: string,
  about: readonly (Operation | number)[],
): Wording {
  const moments = about.flatMap((one) =>
    typeof one === 'number' ? one : [one.callAt, one.returnAt],
  );
  const at = momentText(clock, moments.filter(Number.isFinite));
  const when = ({ callAt, returnAt }: Operation, answer?: string) => {
    const answered = answer === undefined ? 'answered' : `answered ${answer}`;
    const end = Number.isFinite(returnAt) ? `${answered} at ${at(returnAt)}` : 'not answered';
    return `(called at ${at(callAt)}, ${end})`;
  };
  return { where: keyText(key, noun), at, when };
}

/** Like `createWording`, for a sentence about the violating operation and `others`. */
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

/** `write(9) by process 2`. */
export function describeCall(operation: Operation): string {
  return `${callText(operation)} by process ${operation.process}`;
}

/** `600 values with 5 and without 7`, for a list that is too long to show. */
export function summarizeList(list: readonly Json[], relevant: readonly Json[]): string {
  const known = new Set(list.map(jsonKey));
  const parts = relevant.map(
    (one) => `${known.has(jsonKey(one)) ? 'with' : 'without'} ${valueText(one)}`,
  );
  return `${list.length} values ${parts.join(' and ')}`.trimEnd();
}

/**
 * `7 was never written`. Adds advice if the value was written with another type, because database
 * drivers often return text for numbers.
 *
 * @param operations all on the object
 */
export function describeUnwritten(
  value: Json,
  verb: 'written' | 'added' | 'appended' | 'enqueued',
  operations: readonly Operation[],
): string {
  const never = `${valueText(value)} was never ${verb}`;
  const written = operations.flatMap(({ input }) => (input === undefined ? [] : toElements(input)));
  const known = new Set(written.map(jsonKey));
  const byText = new Map(written.map((one) => [String(one), one]));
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
