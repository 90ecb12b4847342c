import type { Json } from '../history/event.ts';
import { isMap, sameJson } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';

/**
 * What an operation answers if it completes:
 *
 * - `none`: only that it worked
 * - `value`: a value that it read or took, as `get` and `dequeue` do
 * - `present`: whether its argument is in the object, as `contains` does
 * - `changed`: optionally, whether it changed anything, as `delete` does
 * - `swapped`: whether its comparison held, as `cas` does
 * - `granted`: whether the store allowed it, as the operations of locks do
 * - `before`, `after`: the object's value before or after the change
 */
export type AnswerKind =
  | 'none'
  | 'value'
  | 'present'
  | 'changed'
  | 'swapped'
  | 'granted'
  | 'before'
  | 'after';

/** What a built-in model declares about one of its operations. */
export interface OperationSpec {
  /** How many values follow the key. Two are recorded as a list, such as `[from, to]`. */
  readonly arguments: 0 | 1 | 2;
  readonly isReadOnly: boolean;
  readonly answer: AnswerKind;
  /** The operation that does the same without this answer: `put` for `get-and-put`. */
  readonly formOf?: string;
  /** Whether the new value is computed from the old one, as a sum is, and is not the argument. */
  readonly accumulates?: boolean;
  /** For an operation that only tries: the error that the store's no stands for. */
  readonly refusal?: 'exists' | 'locked';
  /** The operation that this is another name for: `acquire` for `lock`. */
  readonly aliasOf?: string;
  /** Whether the model may check it as other operations, as a `drain` becomes dequeues. */
  readonly isTranslated?: boolean;
}

/** The operations of a model, by name. */
export type DeclaredOperations = ReadonlyMap<string, OperationSpec>;

/** The answer "it changed something", in a form that is no count, echo or acknowledgement. */
export const CHANGED: Json = Object.freeze({ changed: true });

/** Whether the answer is `CHANGED`, or a copy of it from a file or another thread. */
export function isChanged(answer: Json | undefined): boolean {
  return isMap(answer) && sameJson(answer, CHANGED);
}

/**
 * Whether an operation with the answer `changed` says that it did. Checks pass `CHANGED`. A program
 * that calls a model's `step` itself may pass the count that was recorded.
 */
export function reportsChange(operation: Operation): boolean {
  const { output } = operation;
  return isChanged(output) || (output === 1 && operation.input !== 1);
}

/** An operation that returns the object's value, such as `get`. */
export const READ: OperationSpec = { arguments: 0, isReadOnly: true, answer: 'value' };

/** An operation that stores its argument and only acknowledges it, such as `put`. */
export const WRITE: OperationSpec = { arguments: 1, isReadOnly: false, answer: 'none' };

/** Builds a model's table. Messages list the operations in this order. */
export function declareOperations(
  specs: Readonly<Record<string, OperationSpec>>,
): DeclaredOperations {
  return new Map(Object.entries(specs));
}
