import type { Roles } from '../../base/roles.ts';

/** Says how many nodes there are, what they are called, and how they differ. */
export interface DescribesNodes {
  /** How many nodes it has. Missing if a run can choose. */
  readonly nodeCount?: number;
  /** What users call nodes 1, 2, and so on. Default: n1, n2, … */
  readonly nodeNames?: readonly string[];
  /**
   * The names for another number of nodes. With it, a run can choose, and `nodeCount` is only the
   * default of scenarios.
   */
  nameNodes?(count: number): readonly string[];
  /** Groups of nodes, and how they differ. Default: all nodes have clients and a disk. */
  readonly roles?: Roles | undefined;
  /** The files that make its nodes count as durable, if that is a guess. */
  readonly durableFiles?: readonly string[];
}

/** Says how the store copes with a lost node, so that faults can be fitted to it. */
export interface DescribesReplication {
  /**
   * Whether any majority of its nodes must be able to serve without the others. Default: unknown, so
   * that a majority which does not serve raises a doubt
   */
  readonly servesWithMajority?: boolean;
  /** After how many writes a node that is away needs a snapshot, if that is known. */
  readonly snapshotWrites?: number | undefined;
  /**
   * How long a follower was seen to wait for a lost leader. If that is less than
   * `electionTimeoutMs`, random runs have shorter faults, and more of them.
   */
  readonly failoverMs?: number;
}
