/** The clock that all services of a cluster share in a run with a speed. @internal */
export interface FastClock {
  /** Whether it has returned to the normal rate. */
  readonly hasEnded: boolean;
  /**
   * Returns it to the normal rate after this time, in all services at once. Only the first call
   * counts.
   */
  endIn(delayMs: number): Promise<void>;
  /** How much time it has gained. */
  readonly leadMs: number;
  /** Whether a node has set a repeating timer of the kernel, which stays fast. */
  hasFastTimers(): Promise<boolean>;
  /** Steps the date of all services, so that it is now this far ahead of the true date. */
  setDate(aheadMs: number): Promise<void>;
}

/** All services must know when a fast clock ends before it does, or their dates would differ. */
export const FAST_CLOCK_NOTICE_MS = 5000;
