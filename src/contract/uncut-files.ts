import type { NodeId } from '../base/network.ts';

/**
 * The files that a node has changed where its power cuts discard nothing. They may hold its data.
 */
export interface UncutFiles {
  readonly node: NodeId;
  /** The largest first. Null if the node could not be searched. */
  readonly paths: readonly string[] | null;
  /** Whether it had synced anything on the disks that lost power. */
  readonly hasSynced: boolean;
}
