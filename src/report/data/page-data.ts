import type { VerdictFile } from '../../run/records/results.ts';
import type { Buckets } from './buckets.ts';
import type { ClockSeries } from './clocks.ts';

/** How an operation ended. `violation`: its answer is wrong. */
export const OUTCOMES = ['ok', 'fail', 'info', 'violation'] as const;

/** All operations, one array per attribute. As JSON this takes a third of the size of objects. */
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
  /** This and the next four are empty if nothing is known. */
  readonly node: readonly (number | null)[];
  readonly logIndex: readonly (number | null)[];
  readonly term: readonly (number | null)[];
  /**
   * Its place, from 1, in the order that explains most answers on its key. Null if it is not in
   * there.
   */
  readonly place: readonly (number | null)[];
  /** The state after it in that order, in the words of a custom model. */
  readonly state: readonly (string | null)[];
}

/** A fault as a coloured band in the background. */
export interface Band {
  readonly id: string;
  readonly kind: string;
  readonly what: string;
  /** Null if it was not measured. */
  readonly hadEffect: boolean | null;
  /** From its request until it was healed. */
  readonly startNs: number;
  readonly endNs: number;
  /** The part of that time in which it was certainly in force. Default: all of it */
  readonly inForceNs?: readonly [from: number, to: number] | null;
  /** The names of faults that overlap are on different rows. */
  readonly row: number;
}

/** Everything that the page's script draws. Embedded in the page as JSON. */
export interface PageData {
  /** Whether times are positions of events, `EVENT_NS` apart, because the history has no times. */
  readonly areEvents?: boolean;
  readonly endNs: number;
  /** Whether operations have no key: they are transactions, or all on one object. */
  readonly isKeyless?: boolean;
  readonly keys: readonly string[];
  readonly functions: readonly string[];
  readonly errors: readonly string[];
  readonly laneCount: number;
  readonly operations: OperationColumns;
  readonly bands: readonly Band[];
  /** The starts of phases, and the first time that each invariant was broken; rising. */
  readonly moments: readonly { readonly name: string; readonly atNs: number }[];
  readonly leaders: VerdictFile['leaders'];
  readonly nodes: readonly number[];
  /** What users call nodes 1, 2, and so on. Default: n1, n2, … */
  readonly nodeNames?: readonly string[] | undefined;
  readonly buckets: Buckets;
  readonly clocks: ClockSeries | null;
  /** What the timeline shows at first; null for the whole run. */
  readonly window: { readonly fromNs: number; readonly toNs: number } | null;
  /**
   * What violations are called: `not linearizable`, or `wrong answer` if something else was
   * checked.
   */
  readonly violationName: string;
  /** True if `violation` is only the answer at which an inconclusive search was stuck. */
  readonly isUnproven?: boolean;
  /** The violation that the page explains. Operations are given as indices into the columns. */
  readonly violation: {
    readonly operation: number;
    readonly key: number;
    /** What the timeline calls the violation, if no single operation is to blame. */
    readonly label?: string;
    /** The operations that wrote the value which the violating operation read. */
    readonly writers: readonly number[];
    /** The other operations of the contradiction. */
    readonly conflicting: readonly number[];
  } | null;
  /** The violating operations of other keys, as indices into the columns. */
  readonly otherViolations: readonly { readonly key: number; readonly operation: number }[];
}
