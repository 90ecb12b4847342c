import type { Json } from './event.ts';

/**
 * `ok`: the operation happened between its call and its return. `mismatch`: a cas happened, but
 * found a different value and changed nothing. `info`: it may have happened, at any time after its
 * call, or never. `fail`: it did not happen.
 */
export type Outcome = 'ok' | 'mismatch' | 'info' | 'fail';

/**
 * An invocation with its completion: the interval `[callAt, returnAt]` on the history's clock.
 *
 * Operation a precedes b if and only if `a.returnAt < b.callAt`. For example:
 *
 *     a: write 1 [10, 20]     b: read [20, 30] saw null     c: read [21, 30] saw null
 *
 * The answer of b is possible: a and b touch at 20, so b may have happened first. The answer of c
 * is not, because a had returned before c was called. The same rule holds within one process, and
 * for operations that take no time.
 *
 * With a single recorder, the clock may be coarse: a call that follows a return with the same time
 * gets a slightly larger `callAt`. With several recorders (`HistoryEvent.recorder`), a coarse clock
 * can hide a violation, but never adds one. If a returned at 1.2 ms and c was called at 1.7 ms,
 * both are at 1 in whole milliseconds, and c's null is valid.
 */
export interface Operation {
  /** The index of the `invoke` event, unless `partOf` is set. Ids are unique within an object. */
  readonly id: number;
  /**
   * Set only during a check, for a sub-operation that a model's `expand` made: the id of the
   * recorded operation, and the position among its sub-operations, from 0.
   */
  readonly partOf?: { readonly id: number; readonly index: number };
  readonly process: number | string;
  readonly f: string;
  /** The object; null if the history's events have no keys. */
  readonly key: string | null;
  /** The value of the `invoke`. */
  readonly input: Json | undefined;
  /** The value of the `ok`; undefined for every other outcome. */
  readonly output: Json | undefined;
  readonly outcome: Outcome;
  /** In nanoseconds, or the event's index if the history has no times. */
  readonly callAt: number;
  /** Like `callAt`; Infinity for `info` and for an operation that was still open at the end. */
  readonly returnAt: number;
  /**
   * The error of a `fail`. It may reveal the object's state, as `empty` does: see
   * `Model.interpret`.
   */
  readonly error?: string | undefined;
  /**
   * The operation's position in the replicated log, as reported by the node that answered. For a
   * read that was not logged: the entry that it waited for. This is only a hint.
   */
  readonly logIndex?: number | undefined;
  /** The term of that entry, or of the leader that answered the read. */
  readonly term?: number | undefined;
}

/**
 * The outcome and output of an operation as a model interprets them. `f` and `input` are set if the
 * model treats it as a different operation, such as a failed cas as a read.
 */
export type Meaning = Pick<Operation, 'outcome' | 'output'> &
  Partial<Pick<Operation, 'f' | 'input'>>;

/** The unit of `callAt` and `returnAt`: nanoseconds (`time`) or events (`index`). */
export type ClockKind = 'time' | 'index';

/** A history as operations, in the order of their calls. */
export interface OperationList {
  readonly operations: readonly Operation[];
  /** The line of each operation's `invoke`, for error messages. */
  readonly lines: readonly number[];
  readonly clock: ClockKind;
}
