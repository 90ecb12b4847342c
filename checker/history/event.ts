/** Any JSON value. */
export type Json =
  | null
  | boolean
  | number
  | string
  | readonly Json[]
  | { readonly [k: string]: Json };

/**
 * `invoke`: the operation began. `ok`: it happened. `fail`: it certainly did not happen. `info`: it
 * may have happened, at any time after its call, or never.
 */
export type EventType = 'invoke' | 'ok' | 'fail' | 'info';

/**
 * One line of a history, in Jepsen's vocabulary.
 *
 * Operation a precedes b if a returned before b was invoked. `time` is in nanoseconds. At equal
 * times, or without times, the order of the events decides, because a single recorder wrote them in
 * the order in which they happened. In a history merged from several recorders (see `recorder`), a
 * return and a call with the same time are concurrent. A history whose times decrease also counts
 * as merged; the times of one process must never decrease.
 *
 * A register starts as `null`. The `value` of a `cas` is `[from, to]`; the `ok` of a read has the
 * value that was read. A cas whose comparison failed is `{"type":"fail","error":"mismatch"}`: at
 * some moment between its call and its return, the value was not `from`. Other failures count if
 * their error says something about the object, such as `empty` for a dequeue, and are ignored if
 * not. A read without an answer is `fail`, because it had no effect. A write or cas without an
 * answer is `info`, and its process must not be used again.
 */
export interface HistoryEvent extends RecordedEvent {
  /** The event's position in the history, from 0. */
  readonly index: number;
}

/** An event as a test records it. The `index` defaults to the event's position in the history. */
export interface RecordedEvent {
  readonly index?: number;
  readonly time?: number;
  /** The client's process, as a number or a name; `nemesis` for faults and the phases of a run. */
  readonly process: number | string;
  readonly type: EventType;
  /** The operation: `read`, `write`, `cas` …; for the nemesis the kind of fault, or `phase`. */
  readonly f: string;
  /** The object. All events without a key are about the same object. */
  readonly key?: string;
  readonly value?: Json;
  readonly error?: string;
  /**
   * Who recorded the event. Set it on all events of a history that was merged from several
   * recorders, and leave it out otherwise.
   */
  readonly recorder?: number | string;
  /** The node that answered. */
  readonly node?: number;
  /** The operation's position in the replicated log, as reported by the node. */
  readonly logIndex?: number;
  /** The term of that log entry, or of the leader that answered the read. */
  readonly term?: number;
}

/** Sets `index` to `position` if the event has no index. Non-objects are returned unchanged. */
export function withIndex(event: RecordedEvent, position: number): HistoryEvent {
  const hasIndex = typeof event !== 'object' || event === null || event.index !== undefined;
  return hasIndex ? (event as HistoryEvent) : { ...event, index: position };
}
