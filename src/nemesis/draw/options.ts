import type { DrawContext } from '../faults/fault-type.ts';
import type { FaultKind } from '../faults/list.ts';
import type { Pace } from './timing.ts';

/** What a scenario is drawn for. */
export interface DrawOptions extends DrawContext {
  /** The kinds of fault to draw. If there are none, the scenario has no steps. */
  readonly kinds: readonly FaultKind[];
  readonly faultPhaseMs: number;
  /** Default: calm. */
  readonly pace?: Pace;
  /**
   * Whether most disruptions are acts, which decide who hears whom in each term. See `drawActs`.
   */
  readonly isDirected?: boolean;
}
