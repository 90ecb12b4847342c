import type { Skew } from '../../base/clock.ts';
import type { NodeId } from '../../base/network.ts';
import type { FastClock } from '../fast-clock.ts';

/** Makes the nodes' clocks disagree: the abilities `skew-wall` and `skew-rate`. */
export interface CanSkewClocks {
  /** Changes the offset or the rate of a node's clocks. */
  skew?(node: NodeId, skew: Skew): Promise<void>;
}

/** Runs all clocks fast, so that a run spends less time waiting for timeouts. */
export interface CanSpeedUpClocks {
  /** How many times as fast as `clock` those of its nodes run. Default: 1 @internal */
  readonly speed?: number;
  /** Only with a speed, once it has started. @internal */
  readonly fastClock?: FastClock | undefined;
  /**
   * Starts a node whose failure has ended the run, and says whether it stays up. Required with
   * `fastClock`.
   * @internal
   */
  retryStart?(node: NodeId, stop: { readonly stopped: boolean }): Promise<boolean>;
}
