import type { Possibilities } from '../../../checker/states.ts';
import type { KindTraits } from '../../run/findings/kind-traits.ts';
import type { WritePause } from '../../run/findings/write-pauses.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import type { NodeRecords } from '../records/node-records.ts';
import type { Buckets } from './buckets.ts';
import type { ClockSeries } from './clocks.ts';

/** How an operation ended. */
export const OUTCOMES = ['ok', 'fail', 'info'] as const;

/**
 * All operations in the order of their calls, one array per attribute. As JSON this takes a third
 * of the size of objects. The rest of the data names an operation by its position in these arrays.
 */
export interface OperationColumns {
  readonly index: readonly number[];
  readonly process: readonly (number | string)[];
  readonly lane: readonly number[];
  /** `f`, `key` and `error` are indices into `functions`, `keys` and `errors`; -1 for no error. */
  readonly f: readonly number[];
  readonly key: readonly number[];
  readonly error: readonly number[];
  readonly startNs: readonly number[];
  /** Null if the history ends before the answer. */
  readonly lengthNs: readonly (number | null)[];
  /** Indices into `OUTCOMES`. */
  readonly outcome: readonly number[];
  readonly text: readonly string[];
  /** This and the next two are empty if nothing is known. */
  readonly node: readonly (number | null)[];
  readonly logIndex: readonly (number | null)[];
  readonly term: readonly (number | null)[];
}

/** A fault, or something else that is drawn like one. */
export interface Band extends KindTraits {
  readonly id: string;
  readonly kind: string;
  readonly what: string;
  /** The crash point at which its first node was killed. */
  readonly point?: string;
  /** Set if that node had made the call: for how long it went on. */
  readonly afterMs?: number;
  /** The nodes that it hit, and those that it cut off from a majority. */
  readonly nodes: readonly number[];
  readonly withoutMajority: readonly number[];
  /** Null if it was not measured. */
  readonly hadEffect: boolean | null;
  /** From its request until it was healed. */
  readonly startNs: number;
  readonly endNs: number;
  /** The part of that time in which it was certainly in force; null if there is none. */
  readonly inForceNs: readonly [from: number, to: number] | null;
}

/** Something that a node did, as the verdict tells it. */
export interface NodeNote {
  readonly atNs: number;
  readonly node: number;
  /** The rest of a sentence that begins with the name of the node. */
  readonly text: string;
  /** If it is that the node sends a message: the position of that message, and when it arrived. */
  readonly message?: number;
  readonly arrivedNs?: number;
  /** Its `id` among the clues of the verdict. */
  readonly clue?: number;
  /** Whether the node's process ends with it. */
  readonly isEnd?: boolean;
  /** What the diagnosis adds to it, such as how often it has happened again. */
  readonly remark?: string;
  /** The messages behind it, and what the nodes had by then. */
  readonly details: readonly string[];
}

/** One numbered row of the picture: an operation, or an index into `notes`. */
export type NumberedRow = ({ readonly operation: number } | { readonly note: number }) & {
  readonly isWrong?: boolean;
  /** An operation as the diagnosis words it. */
  readonly label?: string;
};

/** What the picture opens on. */
export interface Focus {
  /** The name of this view, such as `The contradiction`. */
  readonly title: string;
  /** In the order of time, except that the wrong one is the last. */
  readonly steps: readonly NumberedRow[];
  /** How many culprits have no step. */
  readonly hiddenCulprits?: number;
  readonly isCycle?: boolean;
  /** What the picture calls its wrong step, such as `impossible`. */
  readonly verdict: string;
  /** Moments besides those of the steps that the picture must show. */
  readonly momentsNs: readonly number[];
  /** Whether the wrong steps are messages that repeat. */
  readonly hasLoop?: boolean;
  /** Whether the log entries of the steps contradict each other. Their values may be right. */
  readonly isAboutLog?: boolean;
  /** A time in which no write succeeded. */
  readonly outageNs?: readonly [from: number, to: number];
  /** Here too, operations are positions in the columns. */
  readonly possibilities?: Possibilities;
  /** The nodes that could not start again. */
  readonly failedNodes?: readonly number[];
  /** The kinds of fault that shrinking has kept. Missing if the run was not shrunk. */
  readonly keptKinds?: readonly string[];
  /** The ids of the faults that the probable cause cites. */
  readonly citedFaults?: readonly string[] | undefined;
}

/** A failure as the picture draws it. */
export interface DrawnFinding extends Pick<PageData, 'focus' | 'notes'> {
  /** What the picture says above it. */
  readonly caption: string;
}

/** An order of the operations on one object, and its states before and after each of them. */
export interface ShownOrder {
  readonly operations: readonly number[];
  /** Empty if they are unknown. */
  readonly states: readonly string[];
}

/** Everything that a page shows of one run or history. */
export interface PageData {
  /** Whether times are positions of events, `EVENT_NS` apart, because the history has no times. */
  readonly areEvents?: boolean;
  readonly startNs: number;
  readonly endNs: number;
  /** Whether operations have no key: they are transactions, or all on one object. */
  readonly isKeyless?: boolean;
  readonly keys: readonly string[];
  readonly functions: readonly string[];
  readonly errors: readonly string[];
  readonly laneCount: number;
  readonly operations: OperationColumns;
  /** The operations with a wrong answer, on any key. Those that the check blames come first. */
  readonly wrong: readonly number[];
  /** What those are called: `not linearizable`, or `wrong answer` if something else was checked. */
  readonly violationName: string;
  readonly orders: readonly ShownOrder[];
  /** In the order of their starts. */
  readonly bands: readonly Band[];
  /**
   * Only with an upgrade: from when on a node has a release; rising. Its longest label comes first.
   */
  readonly releases?: readonly {
    readonly node: number;
    readonly atNs: number;
    readonly texts: readonly string[];
    readonly isFirst: boolean;
  }[];
  /** The starts of the phases of a run, or the events of a history's nemesis; rising. */
  readonly moments: readonly { readonly name: string; readonly atNs: number }[];
  readonly leaders: VerdictFile['leaders'];
  readonly leadership?: VerdictFile['leadership'];
  readonly nodes: readonly number[];
  /** What users call nodes 1, 2, and so on. Default: n1, n2, … */
  readonly nodeNames?: readonly string[] | undefined;
  readonly records: NodeRecords;
  /** In the order of time. */
  readonly notes: readonly NodeNote[];
  /** Only for a valid run: the longest time in which clients tried in vain to write. */
  readonly longestPauseNs?: WritePause | undefined;
  readonly buckets: Buckets;
  readonly clocks: ClockSeries | null;
  /** Null if the picture opens on the whole run. */
  readonly focus: Focus | null;
  /** The findings besides that of `focus`. Addresses number them from 1. */
  readonly others: readonly DrawnFinding[];
}
