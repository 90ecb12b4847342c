import type { Json } from './event.ts';

/**
 * How an operation ended:
 *
 * - `ok`: it happened between its call and its return.
 * - `mismatch`: it was a cas that found a different value, and changed nothing.
 * - `info`: the outcome is unknown. It may have happened at any time after its call, or never.
 * - `fail`: it did not happen.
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
 * is impossible, because a had returned before c was called. The same rule holds within one
 * process, and for operations that take no time.
 *
 * A coarse clock can give a return and a later call the same time:
 *
 * - If one program recorded both events, their order is known. The call gets a slightly larger
 *   `callAt`.
 * - If several programs recorded the history (`HistoryEvent.recorder`), the two operations count as
 *   concurrent. That can hide a violation, but never adds one.
 */
export interface Operation {
  /**
   * The index of the `invoke` event. If the checker splits an operation into sub-operations (see
   * `partOf`), those may have negative ids. No two operations on the same object share an id.
   */
  readonly id: number;
  /**
   * Set if the checker split a recorded operation into sub-operations, such as a queue's drain into
   * several dequeues. `id` is the id of the drain, and `index` numbers the dequeues from 0.
   */
  readonly partOf?: { readonly id: number; readonly index: number };
  readonly process: number | string;
  readonly f: string;
  /** The key of the object that the operation acts on; null if the history has no keys. */
  readonly key: string | null;
  /** The operation's argument: the `value` of its `invoke` event. */
  readonly input: Json | undefined;
  /** The operation's answer: the `value` of its `ok` event. Undefined for any other outcome. */
  readonly output: Json | undefined;
  readonly outcome: Outcome;
  /**
   * When the operation was called, in nanoseconds. In a history without times, it is the index of
   * the `invoke` event.
   */
  readonly callAt: number;
  /**
   * When the operation returned, in the unit of `callAt`. It is Infinity if the outcome is `info`,
   * or if the history ended before the operation did.
   */
  readonly returnAt: number;
  /**
   * Why the operation failed. Some errors reveal the object's state: `empty` means that the queue
   * had no elements. See `Model.interpret`.
   */
  readonly error?: string | undefined;
  /**
   * The operation's position in the replicated log, as reported by the node that answered. For a
   * read that bypasses the log, this is the last entry that the node had to apply before answering.
   * The checker uses these positions only as a hint for which order to try.
   */
  readonly logIndex?: number | undefined;
  /** The term of the log entry at `logIndex`. For a read, the term of the leader that answered. */
  readonly term?: number | undefined;
}

/**
 * The fields of an operation that a model may rewrite before the check. For example, a model can
 * turn a failed cas into a read.
 */
export type Meaning = Pick<Operation, 'outcome' | 'output'> &
  Partial<Pick<Operation, 'f' | 'input'>>;

/** What `callAt` and `returnAt` hold: times in nanoseconds, or the indices of events. */
export type ClockKind = 'time' | 'index';

/** A history as operations, in the order of their calls. */
export interface OperationList {
  readonly operations: readonly Operation[];
  /** The line of each operation's `invoke`, for error messages. */
  readonly lines: readonly number[];
  readonly clock: ClockKind;
}
