/** What the simulator and a thread tell each other in a replay that looks for a line of source. */

/** A position in the bundled program. Both numbers count from 0. */
export interface BundlePosition {
  readonly line: number;
  readonly column: number;
}

/** A call in progress. */
export interface BundleFrame extends BundlePosition {
  readonly name: string | null;
  /** Whether different kinds of message were sent through this call. */
  readonly isShared?: boolean;
}

/** Tells the thread of a node what to report. */
export interface Tracing {
  /** The name of the `BroadcastChannel` that gets each `OutputOrigin`. */
  readonly channel: string;
  readonly node: number;
  /** Lines that are printed in this time are reported. Exceptions always are. */
  readonly fromNs: number;
  readonly toNs: number;
  readonly breakpoint?: BreakpointOrder | undefined;
}

/** Counts how often one start of a program reaches a statement. */
export interface BreakpointOrder {
  /** Of that start. */
  readonly seed: number;
  /** A call in the statement. */
  readonly position: BundlePosition;
  /** From this time on, it also notes at which hit the statement throws. That is slow. */
  readonly throwsAfterNs?: number | undefined;
  /** Waits for a debugger on this port of the loopback interface, and stops at this hit. */
  readonly pause?: { readonly port: number; readonly hits: number };
}

/** Where a program made a line of its output, or the exception that ended it. */
export interface OutputOrigin {
  readonly node: number;
  /** Identifies the start of the program. */
  readonly seed: number;
  /** The true time at which it printed the line or ended. */
  readonly atNs: number;
  /** Null for an exception. */
  readonly line: string | null;
  /** Innermost first. */
  readonly frames: readonly BundleFrame[];
  /** How often the program had reached the breakpoint by then. */
  readonly hits: number;
}
