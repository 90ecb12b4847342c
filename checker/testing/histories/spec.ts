/** An operation that a process invokes. */
export interface Request {
  readonly process: number | string;
  readonly f: string;
  readonly input: unknown;
  /**
   * The recorded answer, set when brute force tries an order. A spec needs it only if the state
   * does not determine the answer.
   */
  readonly output?: unknown;
  readonly outcome?: string;
}

/** The answer of a sequential object, and its next state. */
export interface Answer {
  readonly outcome: 'ok' | 'mismatch' | 'fail';
  /**
   * The value that the `ok` carries, as JSON text; null if the answer says nothing about the state.
   */
  readonly seen: string | null;
  readonly state: string;
  /** An error that a store may return instead of this answer, with the same meaning. */
  readonly error?: string;
}

/**
 * A sequential object for brute force. Its state is JSON text, initially `null`. Shares no code
 * with the models.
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
/** Builds the answer of an operation that cannot succeed in this state. */
export const refuse = (state: string): Answer => ({ outcome: 'fail', seen: null, state });
/** Builds the answer of an operation whose precondition failed, such as a cas. */
export const mismatch = (state: string, error?: string): Answer => ({
  outcome: 'mismatch',
  seen: null,
  state,
  ...(error === undefined ? {} : { error }),
});
