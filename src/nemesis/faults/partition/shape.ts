import type { Endpoint, Link, NodeId } from '../../../contract/system.ts';
import type { LinkChoice } from '../links/choice.ts';

/** What is cut: all links of a target, one direction, or what passes between groups. */
export interface PartitionShape extends LinkChoice {
  /** `leader-minority`: the leader and as many others as still make a minority, against the rest. */
  readonly split?: 'halves' | 'leader-minority' | undefined;
  /** The order in which nodes join the first side of a `split`. The seed decides it before the run. */
  readonly order?: readonly NodeId[] | undefined;
  /** Nodes that are in no group can reach all others. */
  readonly groups?: readonly (readonly Endpoint[])[] | undefined;
  readonly links?: readonly Link[] | undefined;
}
