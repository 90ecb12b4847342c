import type { Json } from '../history/event.ts';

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
}

/** The operations of a model, by name. */
export type OperationTable = ReadonlyMap<string, OperationSpec>;

/** The answer "it changed something", in a form that is no count, echo or acknowledgement. */
export const CHANGED: Json = Object.freeze({ changed: true });
