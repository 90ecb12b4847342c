import { CHANGED } from '../../core/models/operation-table.ts';

/** An operation that a process invokes. */
export interface Request {
  readonly process: number | string;
  readonly f: string;
  readonly input: unknown;
  /**
   * The result that the history recorded. A `Spec` needs it when several results are correct, as
   * with the fencing token of a lock.
   */
  readonly output?: unknown;
  readonly outcome?: string;
  /** Asks for the number of changes as the answer, when a history is generated. */
  readonly counts?: boolean;
}

/** The answer of a sequential object, and its next state. */
export interface Answer {
  readonly outcome: 'ok' | 'mismatch' | 'fail';
  /** The value that the operation returns, as JSON text. Null if it has no result, like a write. */
  readonly seen: string | null;
  /** Set if `seen` is a stored value. Then `[]` differs from null, unlike the elements of a list. */
  readonly isStored?: true;
  readonly state: string;
  /**
   * An error code that means the same as this answer, such as `not-found`. Random histories
   * sometimes record the operation as failed with this code.
   */
  readonly error?: string;
}

/**
 * A sequential specification of an object, used by brute force. It maps a state and a request to
 * the answer. The state is JSON text, initially `null`. Specs share no code with the models.
 */
export type Spec = (state: string, request: Request) => Answer;

/** Builds the answer of an operation that succeeds and sets the state. */
export const changeTo = (state: unknown): Answer => ({
  outcome: 'ok',
  seen: null,
  state: JSON.stringify(state ?? null),
});
/** Builds the answer of a read-only operation that returns `value`. */
export const answer = (state: string, value: unknown): Answer => ({
  outcome: 'ok',
  seen: JSON.stringify(value ?? null),
  state,
});
/** Builds the answer of an operation that sets the state and returns `value`. */
export const exchange = (state: unknown, value: unknown): Answer => ({
  ...changeTo(state),
  seen: JSON.stringify(value ?? null),
  isStored: true,
});
/** Adds the number of changes, 0 or 1, to an answer if the request wants or has it. */
export function withCount(plain: Answer, isChange: boolean, request: Request): Answer {
  if (request.output === CHANGED) return { ...plain, seen: JSON.stringify(isChange && CHANGED) };
  const hasCount = request.output === 1 && request.input !== 1;
  return request.counts === true || hasCount ? { ...plain, seen: isChange ? '1' : '0' } : plain;
}
/** Builds the answer of an operation that cannot succeed in this state. */
export const refuse = (state: string): Answer => ({ outcome: 'fail', seen: null, state });
/** Builds the answer for a failed precondition, as when a cas finds an unexpected value. */
export const mismatch = (state: string, error?: string): Answer => ({
  outcome: 'mismatch',
  seen: null,
  state,
  ...(error !== undefined && { error }),
});
