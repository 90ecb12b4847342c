/**
 * A cluster's clock: virtual in the simulator, real elsewhere. Everything that waits must use it.
 */
export interface Clock {
  /** Nanoseconds since the start of the cluster, as an integer that never decreases. */
  nowNs(): number;
  /** Resolves after `durationMs` on this clock. */
  sleep(durationMs: number): Promise<void>;
}

/** Which clocks of a node can be skewed. This is fixed when the node starts. @internal */
export type ClockProfile = 'none' | 'wall' | 'rate';

/** How far a node's clocks are off. */
export interface Skew {
  /** Offset of the wall clock from real time. Needs profile `wall`. 0 ends the skew. */
  readonly offsetMs?: number;
  /** Speed of both clocks relative to real time. Needs profile `rate`. 1 ends the skew. */
  readonly rate?: number;
}

/** An event on a clock that has not happened yet. */
export interface Timer {
  cancel(): void;
}

/** A clock that can also start events. */
export interface Scheduler extends Clock {
  after(delayNs: number, action: () => void): Timer;
  /**
   * Resolves when `done` is called for the first time.
   *
   * @param begin schedules the events that lead to that call
   */
  wait<T>(begin: (done: (value: T) => void) => void): Promise<T>;
}
