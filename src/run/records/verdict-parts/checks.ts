import type { WatchResult } from '../../../../checker/other-criteria/watches/check-watches.ts';
import type { Situations } from '../../../contract/situations.ts';
import type { TraceCheck, TraceFinding } from '../../../contract/trace-check.ts';
import type { CheckSummary } from '../../findings/check-summary.ts';
import type { Coverage } from '../../findings/coverage.ts';

/** The results of checking the traces, the nodes' states and the history. */
export interface ChecksPart {
  /** The check of the nodes' traces; null if there are none. */
  readonly invariants: InvariantsRecord | null;
  /** Whether all nodes reached the same state. Null if the run ended before that was checked. */
  readonly convergence: { readonly reached: boolean | null; readonly detail: string };
  /** The result of checking the history. Null if it is empty or the checker refused it. */
  readonly check: CheckSummary | null;
}

/** The result of checking the watches. */
export interface WatchesPart {
  /**
   * What watches have delivered. Missing without any, or if the history is not linearizable.
   * @internal
   */
  readonly watches?: WatchResult;
}

/** The result of checking the history while it grew. */
export interface StreamPart {
  /**
   * The result of the check during the run. Only with `--stop-on-violation`, and in nights outside
   * the simulator.
   */
  readonly stream?: StreamRecord;
}

/** The rare situations that a run has reached. */
export interface SituationsPart {
  /** Which situations the run reached, and which it did not. Missing in runs of older versions. */
  readonly situations?: Situations;
}

/** What a passing run counts as evidence for. */
export interface CoveragePart {
  /** What the run tested, and what it could not. Missing in runs of older versions. @internal */
  readonly coverage?: Coverage;
}

/** What the nodes' traces showed. @internal */
export interface InvariantsRecord
  extends Omit<TraceCheck, 'story' | 'clues' | 'advice' | 'situations' | 'stall'> {
  readonly findings: readonly (TraceFinding & {
    /** When the invariant was broken. Null if the nodes' clocks cannot tell. */
    readonly atNs: number | null;
  })[];
}

/**
 * The result of the check during the run, which stops the run at the first violation. The run's
 * verdict comes from the check of the whole history; the two must agree.
 * @internal
 */
export interface StreamRecord {
  /** `inconclusive` if it found no violation but gave up on some keys. */
  readonly verdict: 'valid' | 'violation' | 'inconclusive';
  /** How many keys there were. */
  readonly keys: number;
  readonly violation: {
    /** On the run's clock. */
    readonly foundNs: number;
    readonly key: string | null;
    /** As in `CounterexampleSummary`. */
    readonly violatingOperation: number;
  } | null;
  /** How many keys were too expensive to check during the run, and when it gave up on the first. */
  readonly givenUp: { readonly keys: number; readonly sinceNs: number } | null;
  /** The error with which the check failed; null if none. */
  readonly failure: string | null;
  /** The result in a phrase. */
  readonly detail: string;
}
