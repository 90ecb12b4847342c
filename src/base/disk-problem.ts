/** @internal */
export interface DiskProblem {
  /** Each call takes this much longer. */
  readonly latencyMs?: number;
  /** Calls wait until the problem is over. */
  readonly isStalled?: boolean;
  readonly isFull?: boolean;
  /** The next sync fails. Later ones succeed. */
  readonly failsNextSync?: boolean;
}
