import type { LineParts } from '../../base/logs/lines.ts';
import type { NodeId } from '../../base/network.ts';
import type { ProcessEvent } from '../../contract/node-files.ts';
import type { SourceFrame } from '../../contract/source-line.ts';
import type { StatusRecord } from '../../run/records/records.ts';

/**
 * What the folder of a run shows of its nodes. Each list is in the order of time, on the run's
 * clock, and empty if the system does not record it.
 */
export interface NodeRecords {
  readonly roles: readonly RoleChange[];
  readonly logs: readonly LogChange[];
  /** Missing unless a client's `status` has indexes. */
  readonly statuses?: readonly StatusRecord[];
  readonly messages: readonly NodeMessage[];
  /** The `id` of each message. A page does not keep them. */
  readonly messageIds?: readonly unknown[];
  readonly processes: readonly ProcessChange[];
  readonly answers: readonly SentAnswer[];
  readonly output: readonly OutputLine[];
  readonly sources: readonly SendingLine[];
  /**
   * For each of these lists that was too long, or whose file has lost its beginning: the time that
   * it covers. `output` may have earlier lines of the nodes whose logs are whole, and unusual ones
   * from any time.
   */
  readonly excerpts: Readonly<
    Partial<Record<'logs' | 'messages' | 'output', readonly [fromNs: number, toNs: number]>>
  >;
}

export const NO_RECORDS: NodeRecords = {
  roles: [],
  logs: [],
  messages: [],
  processes: [],
  answers: [],
  output: [],
  sources: [],
  excerpts: {},
};

/** From `atNs` on, a node has this role, as far as its events show. */
export interface RoleChange {
  readonly atNs: number;
  readonly node: NodeId;
  /** Null after a start, an unclear message or the arrival of a higher term, until it shows one. */
  readonly role: 'follower' | 'candidate' | 'leader' | null;
  readonly term: number;
  /** Set if the node has just started again. */
  readonly isRestart?: true;
}

/** From `atNs` on, a node's log of entries is known to reach this far. */
export interface LogChange {
  readonly atNs: number;
  readonly node: NodeId;
  readonly lastIndex: number;
  /** Null if the node has not shown it. */
  readonly commitIndex: number | null;
  /**
   * Where the last few terms of the log begin, rising. The term of an entry before the first of
   * them is unknown. Missing if it is as in the node's previous change.
   */
  readonly terms?: readonly (readonly [firstIndex: number, term: number])[];
}

/** A process has started or ended, or its disk has failed. */
export interface ProcessChange {
  readonly atNs: number;
  readonly node: NodeId;
  readonly event: ProcessEvent;
}

/** A message between two nodes. */
export interface NodeMessage {
  /** When it was sent. */
  readonly atNs: number;
  readonly from: NodeId;
  readonly to: NodeId;
  /** As JSON, with long values shortened. */
  readonly body: string;
  /** Empty if it never arrived, and longer than 1 if it was repeated. Null if that is unknown. */
  readonly arrivalsNs: readonly number[] | null;
  /** An index into `sources`. */
  readonly source?: number;
}

/** When a node sent the answer that its client got at `receivedNs`, the time in the history. */
export interface SentAnswer {
  readonly atNs: number;
  readonly node: NodeId;
  readonly receivedNs: number;
  /** An index into `sources`. */
  readonly source?: number;
}

/** An entry of a node's log. */
export interface OutputLine extends LineParts {
  readonly atNs: number;
  readonly node: NodeId;
  readonly level?: 'error' | 'warning';
  readonly stack?: readonly string[];
  /** How many entries of all logs begin like this one, with itself. */
  readonly alike?: number;
  /** Set if no node had logged an entry of its kind before. */
  readonly isUnusual?: true;
  /** For an unusual one: the other nodes that have logged such entries later. */
  readonly others?: readonly NodeId[];
}

/** A line of the user's source that sends messages. */
export interface SendingLine extends SourceFrame {
  readonly text: string;
}
