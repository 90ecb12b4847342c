import type { RaftConfig } from '../config.ts';
import { PLAIN_RAFT } from './server.ts';

/** The settings of a simulation, and how often each action happens. */
export interface Profile {
  /** The number of initial voters. */
  readonly servers: number;
  /** The number of servers that are not members at first. Default: 0. */
  readonly spares?: number;
  readonly steps: number;
  readonly maxEntriesPerAppend: number;
  /** Which extensions of the thesis are on. */
  readonly extensions: Pick<RaftConfig, keyof typeof PLAIN_RAFT>;
  /**
   * How fast a server's clock may drift from real time, in parts per million. Null: there is no
   * real time. When a server is woken, its clock jumps to its next deadline.
   */
  readonly driftPpm: number | null;
  readonly weights: Readonly<Record<Action, number>>;
}

export type Action =
  | 'deliver'
  | 'duplicate'
  | 'drop'
  | 'sync'
  | 'heartbeat'
  | 'timeout'
  | 'propose'
  | 'read'
  | 'restart'
  /** One server is cut off from all others. */
  | 'isolate'
  /** The servers are partitioned into two groups. */
  | 'partition'
  | 'heal'
  /** Real time passes, and servers with a deadline wake up. */
  | 'advanceTime'
  /** Pauses or resumes a process. Meanwhile its clock goes on and messages wait. */
  | 'pause'
  /** A leader transfers its leadership. */
  | 'transfer'
  /** A server takes a snapshot and compacts its log. */
  | 'snapshot'
  /** A leader is asked for a membership change. */
  | 'change';

/** Slow links: many messages arrive in a later term than they were sent in. */
export const THREE_SERVERS: Profile = {
  servers: 3,
  steps: 3000,
  maxEntriesPerAppend: 1,
  extensions: PLAIN_RAFT,
  driftPpm: null,
  weights: {
    deliver: 250,
    duplicate: 60,
    drop: 10,
    sync: 200,
    heartbeat: 60,
    timeout: 15,
    propose: 80,
    read: 20,
    restart: 5,
    isolate: 5,
    partition: 0,
    heal: 5,
    advanceTime: 0,
    pause: 0,
    transfer: 0,
    snapshot: 0,
    change: 0,
  },
};

/** Even slower links: acknowledgements arrive after the leader was elected again. */
export const LATE_ACKS: Profile = {
  ...THREE_SERVERS,
  maxEntriesPerAppend: 2,
  weights: { ...THREE_SERVERS.weights, read: 0, timeout: 30, deliver: 150, duplicate: 90 },
};

export const FIVE_SERVERS: Profile = {
  ...THREE_SERVERS,
  servers: 5,
  maxEntriesPerAppend: 2,
  weights: { ...THREE_SERVERS.weights, deliver: 500, drop: 30 },
};

/** All extensions of the thesis are on, and clocks are almost correct. */
export const THREE_SERVERS_EXTENDED: Profile = {
  ...THREE_SERVERS,
  steps: 4000,
  extensions: {
    ...PLAIN_RAFT,
    preVote: true,
    checkQuorum: true,
    leaderStickiness: true,
    maxInflightRequests: 4,
    maxUncommittedLength: 100,
  },
  driftPpm: 10_000,
  weights: {
    ...THREE_SERVERS.weights,
    deliver: 500,
    heartbeat: 0,
    timeout: 0,
    isolate: 5,
    heal: 8,
    advanceTime: 150,
    pause: 4,
    transfer: 5,
  },
};

export const FIVE_SERVERS_EXTENDED: Profile = {
  ...THREE_SERVERS_EXTENDED,
  servers: 5,
  maxEntriesPerAppend: 2,
  weights: { ...THREE_SERVERS_EXTENDED.weights, deliver: 1000, drop: 30 },
};

/** Lease reads, with clocks that drift as much as the lease allows. */
export const LEASES: Profile = {
  ...THREE_SERVERS_EXTENDED,
  extensions: { ...THREE_SERVERS_EXTENDED.extensions, lease: { maxClockDriftPpm: 50_000 } },
  driftPpm: 50_000,
  steps: 6000,
  // Messages are fast and partitions are long, compared with the timeouts. So leases are acquired
  // and expire.
  weights: {
    ...THREE_SERVERS_EXTENDED.weights,
    deliver: 1000,
    duplicate: 30,
    sync: 400,
    read: 120,
    restart: 3,
    isolate: 3,
    heal: 2,
    advanceTime: 40,
    pause: 3,
    transfer: 4,
  },
};

/** Lease reads, with clocks that drift more than the lease allows. Reads may then be stale. */
export const LEASES_EXCESSIVE_DRIFT: Profile = { ...LEASES, driftPpm: 700_000 };

/** Logs are compacted so often that a server that was cut off for a while needs a snapshot. */
export const SNAPSHOTS: Profile = {
  ...THREE_SERVERS_EXTENDED,
  maxEntriesPerAppend: 2,
  weights: { ...THREE_SERVERS_EXTENDED.weights, deliver: 700, isolate: 8, heal: 8, snapshot: 40 },
};

/** Membership changes, up to whole majorities at once. */
export const MEMBERSHIP: Profile = {
  ...THREE_SERVERS_EXTENDED,
  extensions: { ...THREE_SERVERS_EXTENDED.extensions, maxLaggingLength: 20 },
  spares: 3,
  maxEntriesPerAppend: 2,
  steps: 6000,
  weights: {
    ...THREE_SERVERS_EXTENDED.weights,
    deliver: 1200,
    isolate: 2,
    partition: 8,
    heal: 8,
    transfer: 3,
    snapshot: 10,
    change: 60,
  },
};

/**
 * Membership changes without the extensions of the thesis, so removed servers can disrupt the
 * cluster.
 */
export const MEMBERSHIP_PLAIN_RAFT: Profile = {
  ...MEMBERSHIP,
  spares: 2,
  extensions: PLAIN_RAFT,
  driftPpm: null,
  weights: {
    ...MEMBERSHIP.weights,
    deliver: 1000,
    drop: 0,
    heartbeat: 120,
    timeout: 40,
    isolate: 0,
    partition: 12,
    heal: 8,
    advanceTime: 0,
    pause: 0,
    snapshot: 20,
    change: 200,
  },
};

/** Lease reads during membership changes. */
export const LEASES_MEMBERSHIP: Profile = {
  ...LEASES,
  spares: 2,
  maxEntriesPerAppend: 2,
  weights: { ...LEASES.weights, deliver: 1400, sync: 600, partition: 4, heal: 4, change: 60 },
};
