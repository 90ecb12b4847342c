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
 * `time` is in nanoseconds, and must never decrease within one process. If events have a
 * `recorder`, or if times decrease, the checker assumes that several programs recorded them: see
 * `Operation`. After an `info`, a process must not be used again. docs/reference/history-format.md
 * says how to record values and errors.
 */
export interface HistoryEvent extends RecordedEvent {
  /** The event's position in the history, from 0. */
  readonly index: number;
}

/** An event as a test records it. The `index` defaults to the event's position in the history. */
export interface RecordedEvent {
  readonly index?: number;
  readonly time?: number;
  /**
   * The client, as a number or a name. The process `nemesis` is not a client: its events record
   * faults, and mark the phases of a test run.
   */
  readonly process: number | string;
  readonly type: EventType;
  /**
   * The operation's name, such as `read` or `cas`. A nemesis event has the name of a fault here, or
   * the word `phase` if it marks a phase of the test.
   */
  readonly f: string;
  /** The object that the operation acts on. All events without a key act on the same object. */
  readonly key?: string;
  readonly value?: Json;
  readonly error?: string;
  /**
   * Identifies the program that recorded the event. If a history was merged from several programs,
   * set it on every event. Otherwise leave it out.
   */
  readonly recorder?: number | string;
  /** The node that answered. */
  readonly node?: number;
  /** The operation's position in the replicated log, as reported by the node. */
  readonly logIndex?: number;
  /** The term of the log entry at `logIndex`. For a read, the term of the leader that answered. */
  readonly term?: number;
}
