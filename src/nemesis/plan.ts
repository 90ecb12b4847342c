import type { Link, NodeId } from '../contract/system.ts';
import type { Snapshot } from './cluster-snapshot.ts';

/** What was observed before, during and after one fault. */
export interface FaultSnapshots {
  /** Just before it was applied. */
  readonly before: Snapshot;
  /**
   * In order, from shortly after the fault was applied, when messages in flight had arrived, until just
   * before it was healed. There is at least one. Several are needed because another fault may make a node
   * unreachable for a while.
   */
  readonly during: readonly Snapshot[];
  /** After healing. Null if the plan has no `hasShown`. */
  readonly after: Snapshot | null;
}

/** Whether a fault had an effect, and the evidence. */
export interface Effect {
  /** Null if it could not be measured. */
  readonly hadEffect: boolean | null;
  readonly evidence: string;
}

/** A fault with its targets resolved, ready to be injected. */
export interface Plan {
  /** What is done, as a phrase: `isolated n3 (leader)`. */
  readonly what: string;
  readonly nodes: readonly NodeId[];
  /** The links that it cuts. */
  readonly links?: readonly Link[];
  /** See `FaultRecord`. */
  readonly withoutMajority?: readonly NodeId[];
  /** Whether the fault stops the current leader from leading, so that another one must be elected. */
  readonly unseatsLeader: boolean;
  /** Who leads because of the fault, once it is applied. */
  readonly elected?: NodeId | undefined;
  apply(): Promise<void>;
  heal(): Promise<void>;
  effect(seen: FaultSnapshots): Effect;
  /**
   * For effects that show only after healing: whether `now` shows the effect. `held` means that it cannot
   * show yet, because another fault is still in force.
   */
  hasShown?(before: Snapshot, now: Snapshot): 'yes' | 'no' | 'held';
}
