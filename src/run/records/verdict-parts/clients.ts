/** How much the clients got done. */
export interface OperationsPart {
  /** The number of operations, by outcome. */
  readonly operations: { readonly ok: number; readonly fail: number; readonly info: number };
  /**
   * A sentence on how far clients fell short of the requested rate, and why. Null if they reached
   * it.
   */
  readonly rateShortfall: string | null;
}

/** How well the store served, and how long the run took. */
export interface PerformancePart {
  /** The figures of the workloads `broadcast` and `g-set`. Missing if the run ended early. */
  readonly propagation?: Propagation;
  /** How long no client got an answer. Missing in runs of older versions. */
  readonly withoutServiceMs?: number;
  /** The real time that the run took, without the check. Null if the run was killed. */
  readonly wallDurationMs: number | null;
}

/** What it cost to spread elements to all nodes, as Maelstrom reports it. */
export interface Propagation {
  /** How many messages the nodes sent each other, including those that were lost. */
  readonly messages: number;
  /** `messages` divided by the number of operations: Maelstrom's `msgs-per-op` of `servers`. */
  readonly messagesPerOperation: number;
  /**
   * The time from the acknowledgement of an element until the last read that missed it: Maelstrom's
   * `stable-latencies`. Null if no element reached all nodes.
   */
  readonly stableLatenciesMs: Readonly<
    Record<'min' | 'median' | 'p95' | 'p99' | 'max', number>
  > | null;
}
