import type { DrawContext } from '../faults/fault-type.ts';
import type { FaultKind } from '../faults/list.ts';
import type { ClientsAction } from '../scenario/scenario.ts';
import type { Pace } from './timing.ts';

/** What a scenario is drawn for. */
export interface DrawOptions extends DrawContext {
  /** The kinds of fault to draw. If there are none, the scenario has no steps. */
  readonly kinds: readonly FaultKind[];
  /** Whether the seed has chosen them. A run may then pass although it had no time for one. */
  readonly areKindsDrawn?: boolean;
  readonly faultPhaseMs: number;
  /** Default: calm. */
  readonly pace?: Pace;
  /** What clients do between sequences, and what a sequence may change. Default: nothing. */
  readonly clients?: {
    readonly usual: Omit<ClientsAction, 'type'>;
    readonly mayChangeRate: boolean;
    /** Whether the workload goes on if its clients only read, or only write. */
    readonly mayChangeMix: boolean;
  };
  /** Whether most outages are acts, which decide who hears whom in each term. See `drawActs`. */
  readonly isDirected?: boolean;
}
