import type { NodeId } from '../base/network.ts';

/** What a check of traces needs to know about the run. */
export interface TraceContext {
  readonly nodes: readonly NodeId[];
  /** Whether timestamps of different nodes can be compared, as in the simulator. */
  readonly hasTrueTime: boolean;
  /**
   * Whether every trace reaches the end of the run. After a kill, traces end at different moments.
   */
  readonly isComplete: boolean;
  /** When clients saw the first violation, on the clock of the traces. Missing if they saw none. */
  readonly violatedNs?: number;
}

/** What a node did, for readers who want to know how a violation came about. */
export interface StoryEvent {
  readonly node: NodeId;
  /** In nanoseconds, on the clock of the traces. */
  readonly time: number;
  /** The rest of a sentence that begins with the name of the node. */
  readonly text: string;
  /** The node that it tells or answers, if it is a message. */
  readonly to?: NodeId;
  /** The node that made it do this by a message. */
  readonly from?: NodeId;
  /** What the message said that made it do this. */
  readonly message?: string;
  /** What each node had in memory and on disk at this moment, in a few short lines. */
  readonly states?: Readonly<Record<NodeId, readonly string[]>>;
  /** Whether it leads from then on. Missing if that does not change. */
  readonly leads?: boolean;
  /** Whether it must not happen, after what happened before. */
  readonly isWrong?: boolean;
  /** Whether that is what the wrong event contradicts. */
  readonly isPremise?: boolean;
}

/** What the nodes' traces showed. */
export interface TraceCheck {
  /** The number of events. 0 proves nothing. */
  readonly events: number;
  /** Traces that are missing or were not read to the end, each described in a phrase. */
  readonly unread: readonly string[];
  /** Nodes that stopped because their disk was full or failed. */
  readonly diskFailures: readonly DiskFailure[];
  /** How often each node started, by node number. */
  readonly starts: Readonly<Record<NodeId, number>>;
  /** Broken invariants, earliest first. */
  readonly findings: readonly TraceFinding[];
  /**
   * What led to the first violation, in the order of time. Missing if there is none, or nobody can
   * tell.
   */
  readonly story?: readonly StoryEvent[];
  /** What the first finding points at. Missing if clients saw something wrong before. */
  readonly advice?: Advice;
}

export interface DiskFailure {
  readonly node: NodeId;
  /** The operating system's message. */
  readonly message: string;
}

/** An invariant of the store that was broken. */
export interface TraceFinding {
  /**
   * Its name in the literature. If a node stopped by itself: `failed assertion`, `internal error`
   * or `corrupted log`.
   */
  readonly invariant: string;
  /** What happened, in a sentence. */
  readonly message: string;
  /**
   * The events that contradict each other. `time` is in nanoseconds, on the clock of the traces.
   */
  readonly events: readonly { readonly time: number; readonly node: NodeId }[];
  /** Whether a node found this when it read its disk, and refused to start. */
  readonly isAtStart?: boolean;
  /** How many later findings of the same kind are not listed. Missing if all are. */
  readonly more?: number;
}
/** What a violation points at. */
export interface Advice {
  /** The rule that keeps it from happening, in a sentence, with where it comes from. */
  readonly rule: string;
  /** Questions about the code, or about other evidence. */
  readonly look: string;
  /**
   * How often the same kind of event went wrong in this run, and what set those apart from the
   * others.
   */
  readonly contrast?: string;
}

/**
 * When the invariant was broken, on the clock of the traces: the time of the last event involved.
 */
export function brokenAtNs({ events }: Pick<TraceFinding, 'events'>): number {
  return Math.max(0, ...events.map(({ time }) => time));
}
