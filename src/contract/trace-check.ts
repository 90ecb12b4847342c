import type { NodeId, NodeNames } from '../base/network.ts';
import type { CasesByRule } from './rule-cases.ts';
import type { Situations } from './situations.ts';

/** What a check of traces needs to know about the run. @internal */
export interface TraceContext {
  readonly nodes: readonly NodeId[];
  readonly nodeNames?: NodeNames;
  /** Whether timestamps of different nodes can be compared, as in the simulator. */
  readonly hasTrueTime: boolean;
  /**
   * Whether every trace reaches the end of the run. After a kill, traces end at different moments.
   */
  readonly isComplete: boolean;
  /** When clients saw the first violation, on the clock of the traces. Missing if they saw none. */
  readonly violatedNs?: number;
  /** When the first fault began, or Infinity. Missing if that is unknown. */
  readonly calmUntilNs?: number;
  /** A node whose files were damaged, from some time on. It is not to blame for what it lost. */
  readonly damage?:
    | { readonly node: NodeId; readonly atNs: number; readonly isDataLost: boolean }
    | undefined;
  /** Missing unless that violation is a read that missed a write. */
  readonly wrongRead?: TracedWrongRead;
  /** A time in which no write succeeded, on the clock of the traces. */
  readonly stall?: { readonly fromNs: number; readonly toNs: number };
}

/** What a Raft did while no write succeeded. @internal */
export interface StallActivity {
  readonly campaigns: number;
  readonly elections: number;
  /** How many snapshots, or parts of them, were sent. */
  readonly snapshots: number;
  /** How many nodes acknowledged a request of a leader. */
  readonly followers: number;
  /** How many of these got new entries. */
  readonly growingLogs: number;
}

/** The rule that identifies the bug of a run, and the case of it that the events show. @internal */
export interface RuleBreak {
  readonly rule: string;
  readonly way?:
    | 'restart'
    | 'no campaign'
    | 'repeated vote'
    | 'old votes'
    | 'own vote'
    | 'older term'
    | 'shorter log'
    | 'old acknowledgements'
    | 'excess acknowledgement'
    | 'follower'
    | 'named term';
}

/** A read that missed a write. Its times are on the clock of the traces. */
export interface TracedWrongRead {
  /** The node that answered. */
  readonly node: NodeId;
  readonly calledNs: number;
  readonly answeredNs: number;
  /** The log entry at which it was served, if the answer says so. */
  readonly index?: number;
}

/** One of the few events that decide a violation. */
export interface Clue extends Pick<StoryEvent, 'node' | 'time' | 'text' | 'isWrong' | 'to'> {
  /** What a cause cites it by. */
  readonly id?: number;
  /** The messages or values that led to it, each in a line. */
  readonly messages?: readonly string[];
  /** If the event is that the node sends a message: its `id` in `messages.jsonl`. */
  readonly messageId?: number;
}

/** One event on a node that helps to explain a violation. */
export interface StoryEvent {
  readonly node: NodeId;
  /** In nanoseconds, on the clock of the traces. */
  readonly time: number;
  /** The rest of a sentence that begins with the name of the node. */
  readonly text: string;
  /** The receiver, if the event sends a message. */
  readonly to?: NodeId;
  /** The sender, if a message caused the event. */
  readonly from?: NodeId;
  /** The content of the message that caused the event. */
  readonly message?: string;
  /** What each node had in memory and on disk at this moment, in a few short lines. */
  readonly states?: Readonly<Record<NodeId, readonly string[]>>;
  /** Whether the node leads from then on. Missing if that does not change. */
  readonly leads?: boolean;
  /** Whether this is the wrong event: one that the earlier events forbid. */
  readonly isWrong?: boolean;
  /** Whether this is an earlier event that the wrong event contradicts. */
  readonly isPremise?: boolean;
}

/**
 * Where the events of a Raft come from if it writes no traces: from the messages between its nodes,
 * from lines in which they print their state, or from their ordinary logs.
 */
export type TraceSource = 'messages' | 'state lines' | 'logs';

/** What the nodes' traces showed. @internal */
export interface TraceCheck {
  /** The number of checked events. If it is 0, the check proves nothing. */
  readonly events: number;
  /** Traces that are missing or were not read to the end, each described in a phrase. */
  readonly unread: readonly string[];
  /** Nodes that stopped because their disk was full or failed. */
  readonly diskFailures: readonly DiskStop[];
  /** How often each node started, by node number. */
  readonly starts: Readonly<Record<NodeId, number>>;
  /** How often each rule could have failed, for each source. Missing in runs of older versions. */
  readonly cases?: Readonly<Partial<Record<TraceSource | 'traces' | 'status', CasesByRule>>>;
  /** The rules that each source decided in at least one case. Missing for a store's own traces. */
  readonly rules?: Readonly<Partial<Record<TraceSource | 'status', readonly string[]>>>;
  /** Why the rules were blind from some moment on, in a sentence. */
  readonly limits?: readonly string[];
  /** Set if a rule seemed broken, but the messages may have been misread. */
  readonly doubt?: RuleDoubt;
  /** Set if the events suggest that not every majority of the nodes is a quorum. */
  readonly hasUnknownVoters?: true;
  /** The situations that the traces can show, and whether they do. */
  readonly situations?: Situations;
  /** Broken invariants, earliest first. */
  readonly findings: readonly TraceFinding[];
  /** Missing if no rule was broken, and in runs of older versions. */
  readonly ruleBreak?: RuleBreak;
  /** Only if the context names a stall, and the events show terms and logs. */
  readonly stall?: StallActivity;
  /**
   * The events on the nodes that led to the first violation, in chronological order. Missing if
   * there is no violation, or if no traces explain it.
   */
  readonly story?: readonly StoryEvent[];
  /** The few events that decide that violation, in chronological order. */
  readonly clues?: readonly Clue[];
  /** The likely cause of that violation. Missing if the traces do not point at one. */
  readonly advice?: Advice;
}

/** A rule that is broken if the messages of a program mean what they seem to mean. */
export interface RuleDoubt extends Pick<TraceFinding, 'invariant' | 'message'> {
  /**
   * It broke before any fault and no client noticed it, after an entry that may change the voters,
   * or after a message that may hold anything.
   */
  readonly because: 'no fault' | 'voters' | 'opaque message';
  /** Of that message, if it has one. */
  readonly type?: string;
}

/** A node that stopped because its disk was full or failed. */
export interface DiskStop {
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
  /** The same in two parts, if it is too long for a headline. @internal */
  readonly statement?: { readonly claim: string; readonly proof: string };
  /**
   * The events that contradict each other. `time` is in nanoseconds, on the clock of the traces.
   */
  readonly events: readonly {
    readonly time: number;
    readonly node: NodeId;
    /** Why the node stopped, if it did. */
    readonly message?: string;
  }[];
  /** Whether a node found this when it read its disk, and refused to start. */
  readonly isAtStart?: boolean;
  /** How many later findings of the same kind are not listed. Missing if all are. */
  readonly more?: number;
}

/** An event in the records of a run. @internal */
export type CitedEvent =
  /** The index of its call or its answer in the history. */
  | { readonly operation: number }
  | { readonly fault: string }
  | { readonly clue: number }
  /** A delivery has no id, because one message may arrive many times. */
  | { readonly deliveredNs: number };

/** The rule behind a violation, and its likely cause. @internal */
export interface Advice {
  /** The rule that prevents this violation, as a sentence that names its source. */
  readonly rule: string;
  /** The mistake that the cited events point at. Empty if they point at none. */
  readonly look: string;
  /** The name of that mistake. Missing without one. */
  readonly cause?: string;
  /** The events that the cause rests on. A cause has at least one. */
  readonly cited?: readonly CitedEvent[];
  /** The event that the cause is about. Default: the first one that it cites */
  readonly subject?: CitedEvent;
  /** For an outage: the exchange that two nodes repeat, and how often, as a sentence. */
  readonly loop?: string;
  /** For an outage: who waits for whom, as a sentence. */
  readonly waits?: string;
  /** A further sentence for the details of the page. */
  readonly note?: string;
  /**
   * How often the same kind of event went wrong in this run, and how those cases differed from the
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
