import type { NodeId } from '../base/network.ts';
import type { TraceSource } from '../contract/trace-check.ts';

export type RaftRole = 'follower' | 'candidate' | 'leader';

/** Who votes. During a joint configuration, `outgoing` has the old voters (§6). */
export interface VoterConfiguration {
  readonly voters: readonly NodeId[];
  readonly outgoing: readonly NodeId[];
  readonly learners: readonly NodeId[];
}

/** The last entry of a log. By Log Matching, it identifies the whole log (§5.3). */
export interface LogEnd {
  readonly term: number;
  readonly index: number;
}

/** Which message it was: its `id` in `messages.jsonl`, and when it left its sender. */
export type Sent = readonly [id: number, time: number];

/** The message that a node was handling during an event, without its entries and data. */
export interface Cause {
  readonly from: NodeId;
  readonly type:
    | `${'append' | 'vote' | 'preVote' | 'snapshot' | 'readIndex'}${'Request' | 'Reply'}`
    | 'timeoutNow';
  readonly term: number;
  /** The entry that the message names, such as the one before its entries. */
  readonly index?: number;
  readonly entryTerm?: number;
  readonly leaderCommit?: number;
  /** The last entry that an observed AppendEntries request covers. */
  readonly lastIndex?: number;
  /** The term in the observed reply, if it is higher than that of the request. */
  readonly replyTerm?: number | undefined;
  readonly sent?: Sent | undefined;
}

/** A reply that had reached a node before an event. It explains the event; no rule reads it. */
export interface HeardReply {
  readonly from: NodeId;
  /** Of the request that it answers. */
  readonly term: number;
  readonly isYes: boolean;
  /** The last term in which the receiver had stood for election or led when the reply arrived. */
  readonly inTerm: number;
  /** The last entry of the AppendEntries request that it answers. */
  readonly lastIndex?: number;
  /** What the reply itself names, if it does. */
  readonly matchIndex?: number | undefined;
  readonly sent?: Sent | undefined;
}

/**
 * A snapshot that had reached a node, with its last entry as far as it names that. No rule reads
 * it.
 */
export interface HeardSnapshot extends MaybeLogEnd {
  readonly from: NodeId;
  readonly sent?: Sent | undefined;
}

/** A message that had reached a leader with a higher term than its own. No rule reads it. */
export interface HeardTerm {
  readonly from: NodeId;
  /** What the program calls the message. */
  readonly title: string;
  readonly term: number;
  readonly sent?: Sent | undefined;
}

export type PromiseName = 'acknowledged entries are on disk' | 'no vote during a lease';

/** Missing if the source of the event does not show the node's log. */
interface MaybeLogEnd {
  readonly lastIndex?: number | undefined;
  readonly lastTerm?: number | undefined;
}

/** A node's state machine after it has applied one entry. */
interface StateAt {
  readonly index: number;
  readonly stateHash: string;
  /** A summary of each part of the state. It only shows where two states differ. */
  readonly stateParts?: Readonly<Record<string, number>>;
}

/** Events about terms, votes and commits. Every source has some of them. */
type CommonEvent =
  /** The node started, with this vote and log from its disk. */
  | ({
      readonly ev: 'start';
      /** Null if it has no vote. Missing if the source does not show that. */
      readonly votedFor?: NodeId | null;
      readonly configuration?: VoterConfiguration;
      /** Bytes of a torn tail that were dropped. */
      readonly repairedBytes?: number;
      /** Whether its machine lost power since the last start. Missing if that is unknown. */
      readonly hasLostPower?: boolean;
    } & MaybeLogEnd)
  /** The node shows that it is in this term, and must never be in a lower one again. */
  | { readonly ev: 'term' }
  /** The node sent its vote in `voteTerm`. By then it may know a later term. */
  | {
      readonly ev: 'vote';
      readonly voteTerm: number;
      readonly votedFor: NodeId;
      /** Whether it may be the vote of an earlier term, which the node has not cleared. */
      readonly isCarried?: true;
    }
  | ({
      readonly ev: 'role';
      readonly role: RaftRole;
      readonly configuration?: VoterConfiguration;
      /** For a leader, the last replies to its requests for votes, of any term. */
      readonly heard?: readonly HeardReply[];
      /** For a leader whose process has led before, the first higher term that reached it then. */
      readonly deposedBy?: HeardTerm;
      /**
       * For a node that asks for votes, the last snapshot since it sent or acknowledged new
       * entries.
       */
      readonly snapshot?: HeardSnapshot;
      /** For a candidate, the last entry that it names, if it cannot have that entry. */
      readonly lacks?: LogEnd;
      /** The unclear message that lets it name any such entry. */
      readonly excuse?: string;
    } & MaybeLogEnd)
  | {
      readonly ev: 'commit';
      readonly index: number;
      /** The term of the entry in the node's own log, if the source shows it. */
      readonly entryTerm?: number;
      /** The last acknowledgement and the last refusal of each follower, of any term. */
      readonly heard?: readonly HeardReply[];
    }
  /** `firstApplications` has index, session and sequence number of each new command. */
  | ({
      readonly ev: 'apply';
      readonly firstApplications?: readonly (readonly [number, number, number])[];
    } & StateAt);

/** Events of sources that show only where logs end. */
type LogEndEvent =
  /** The log on the node's disk ends here. */
  | { readonly ev: 'log'; readonly lastIndex: number; readonly lastTerm: number }
  /** The node told the leader of this term that it has the leader's log up to `index`. */
  | {
      readonly ev: 'acknowledge';
      readonly index: number;
      /** Some Rafts accept a request without entries unchecked, so it promises nothing. */
      readonly isHeartbeat?: true;
      /** The entry before those of the request, if the node cannot have it. */
      readonly lacks?: LogEnd;
      /** The unclear message that lets it accept entries after any such entry. */
      readonly excuse?: string;
      /** If it lacks that entry by its own word, the term in which it stood with another log. */
      readonly campaignTerm?: number | undefined;
    }
  /** The leader sent a snapshot, or a part of one. `index` is its last entry, if it names that. */
  | {
      readonly ev: 'snapshotSent';
      readonly to: NodeId;
      readonly index?: number;
      readonly sent?: Sent | undefined;
    }
  /** The leader named an entry with `namedTerm`, but the elections show that it has `entryTerm`. */
  | {
      readonly ev: 'wrongTerm';
      readonly to: NodeId;
      readonly field: 'prevLogTerm' | 'lastIncludedTerm';
      readonly index: number;
      readonly namedTerm: number;
      readonly entryTerm: number;
    }
  | UnclearEvent;

/** What an unclear message may be. `election` is the first AppendEntries of a leader. */
export type HiddenRole = 'campaign' | 'vote' | 'election' | 'append' | 'acknowledgement';

/** The node sent a message that was not understood. `about` describes it. */
type UnclearEvent = {
  readonly about?: string;
} /** It may have voted in this term, and acknowledged entries up to `index`. */ & (
  | {
      readonly ev: 'unclear';
      readonly index: number;
      /** Set if it hides no promise to keep these entries, such as the reply to a heartbeat. */
      readonly bindsNothing?: true;
    }
  /** The message may be one of these, so a mistake in it would not be seen. */
  | { readonly ev: 'unread'; readonly mayBe: readonly HiddenRole[] }
  /** A leader of this term may have acted before its first event, or have none. */
  | { readonly ev: 'gap' }
  /** From now on, any event may be missing. Without `about`, the voters may have changed. */
  | { readonly ev: 'lostTrack' }
);

/** Events of a store that traces every change of its log. */
type EntryEvent =
  | {
      readonly ev: 'append';
      readonly entries: readonly (readonly [
        index: number,
        term: number,
        hash: string,
        configuration?: VoterConfiguration,
      ])[];
    }
  /** The entry at `from` and all after it were removed. */
  | { readonly ev: 'truncate'; readonly from: number }
  /** The log up to `index` and the term `durableTerm` are on the node's disk. */
  | { readonly ev: 'durable'; readonly index: number; readonly durableTerm: number }
  /** A snapshot of the state after `index` was begun, or the state was replaced by one. */
  | ({ readonly ev: 'capture' } & StateAt)
  | ({ readonly ev: 'restore' } & StateAt)
  /** The node's own snapshot is on its disk. */
  | { readonly ev: 'snapshot'; readonly index: number; readonly lastTerm: number }
  /** A snapshot from the leader arrived. */
  | {
      readonly ev: 'install';
      readonly index: number;
      readonly lastTerm: number;
      readonly keepsSuffix: boolean;
      readonly configuration: VoterConfiguration;
    }
  | { readonly ev: 'transfer'; readonly to: NodeId }
  /** The leader confirmed reads by a round of heartbeats. Each follower had answered some round. */
  | {
      readonly ev: 'read';
      readonly index: number;
      readonly round: number;
      readonly answers: readonly (readonly [follower: NodeId, round: number])[];
    }
  /** The leader served reads at `index` under its lease. */
  | { readonly ev: 'lease'; readonly index: number }
  /** The simulator saw a message that broke a promise to other nodes. */
  | { readonly ev: 'brokenPromise'; readonly promise: PromiseName; readonly message: string }
  /** The node stopped, or did not start. */
  | {
      readonly ev: 'diskFailed' | 'corrupted' | 'assertion' | 'fatal';
      readonly message: string;
    };

export type RaftEvent = CommonEvent | LogEndEvent | EntryEvent;

/** An event with the state of its node. */
export type TraceRecord = RaftEvent & {
  /** Counts the node's starts. It is 0 if the node did not start. */
  readonly incarnation: number;
  readonly term: number;
  readonly cause?: Cause;
  /** The entry after which the log begins. Only in the events that can change it. */
  readonly logBase?: readonly [index: number, term: number];
  /** Missing if the node wrote the event itself. */
  readonly source?: TraceSource;
  /** Only if a program has several Raft groups. */
  readonly group?: string;
};

/** One line of a trace. */
export type TraceLine = TraceRecord & {
  /** In nanoseconds. */
  readonly time: number;
  readonly node: NodeId;
  /**
   * The uptime of the machine's kernel, rounded down to 10 ms. Nodes read it just before they use a
   * lease and just after their role changes, but only in containers and only with lease reads.
   */
  readonly uptimeMs?: number;
  /** Identifies the boot of that kernel. Only in `start` events, in the same runs as `uptimeMs`. */
  readonly bootId?: string;
};

/** The lines of one kind. */
export type LineOfKind<E extends RaftEvent['ev']> = TraceLine & { readonly ev: E };

/** Whether an event only says that others may be missing. */
export function isUnclear(record: TraceRecord): record is TraceRecord & UnclearEvent {
  const { ev } = record;
  return ev === 'unclear' || ev === 'unread' || ev === 'gap' || ev === 'lostTrack';
}

/** Describes the message behind such an event. Not every event names one. */
export function nameUnclear(record: TraceRecord | undefined): string {
  return (record && isUnclear(record) && record.about) || 'an unclear message';
}

/** The end of the log that an event shows; null if it shows none. */
export function findLogEnd({ lastIndex, lastTerm }: MaybeLogEnd): LogEnd | null {
  return lastIndex === undefined || lastTerm === undefined
    ? null
    : { index: lastIndex, term: lastTerm };
}

/** Identifies an event, also after its trace was read again. */
export function keyOf(line: TraceLine): string {
  return `${line.node} ${line.time} ${line.ev} ${'index' in line ? line.index : ''}`;
}
