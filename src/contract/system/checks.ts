import type { TraceCheck, TraceContext } from '../trace-check.ts';

/** Checks what happened inside the nodes, such as Raft's rules. */
export interface ChecksTraces {
  /** Checks the traces in `nodesFolder`. Required for the evidence `traces`. */
  checkTraces?(nodesFolder: string, context: TraceContext): TraceCheck;
  /** Which of Raft's rules are checked and why, as a phrase for the user. */
  readonly raft?: string;
  /**
   * Whether the terms and indexes in the status of its nodes must obey Raft's rules. Missing if
   * they report none.
   */
  readonly hasRaftStatus?: boolean;
  /** Whether a rule that its messages break is a violation even before the first fault. */
  readonly isRaftStrict?: boolean;
}

/** Lists the errors and the log lines that a correct store never produces. */
export interface ListsViolations {
  /**
   * Errors that a correct store never returns to well-behaved clients, each with the reason. If a
   * client gets one, the run is a violation.
   */
  readonly impossibleErrors?: Readonly<Record<string, string>>;
  /**
   * Regular expressions. A line of a node's saved log that matches one is a violation.
   * @internal
   */
  readonly logFindings?: readonly string[] | undefined;
}
