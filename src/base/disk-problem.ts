/** What is wrong with a node's disk. @internal */
export interface DiskProblem {
  /** Each call takes this much longer. */
  readonly latencyMs?: number;
  /** Calls wait until the problem is over. */
  readonly isStalled?: boolean;
  /** Writes fail because there is no space. */
  readonly isFull?: boolean;
  /** The next sync fails. Later ones succeed. */
  readonly failsNextSync?: boolean;
}
