/**
 * A way to disturb or control a cluster. A fault is refused if the system lacks an ability that it
 * needs.
 */
export type Ability =
  | 'block'
  | 'slow'
  | 'hold'
  | 'hold-type'
  | 'lossy'
  | 'packet-loss'
  | 'connection-reset'
  | 'crash'
  | 'restart'
  | 'pause'
  | 'power-cut'
  | 'ambush'
  | 'disk'
  | 'crash-points'
  | 'damage'
  | 'skew-wall'
  | 'skew-rate'
  | 'transfer'
  | 'membership'
  | 'replace'
  | 'upgrade'
  | 'own-faults';

/**
 * A kind of information that nodes can report. The verdict requires all evidence that a system
 * declares, and no other.
 */
export type EvidenceKind =
  /** Which node leads: `NodeStatus.role` and `term`. Needed for every fault aimed at the leader. */
  | 'leader'
  /** `Observation.wallOffsetMs` and `NodeStatus.clock` while a fault skews clocks. */
  | 'clocks'
  /** Which nodes vote: `NodeStatus.configuration`. */
  | 'members'
  /**
   * The progress of replication: `lastIndex`, `commitIndex`, `isSendingSnapshot` and
   * `isTransferringLeadership`.
   */
  | 'progress'
  /** Only `isSendingSnapshot`, for a system without `progress`. */
  | 'snapshots'
  /** The applied state: `NodeStatus.appliedIndex` and `stateHash`. */
  | 'state'
  /** Events that the nodes recorded. They are checked after the run. */
  | 'traces'
  /** Events of Raft that were observed from outside. The verdict checks those that there are. */
  | 'raft';
