import { assert } from './assert.ts';
import type { NodeId } from './messages.ts';
import type { Rules } from './rules.ts';

/** The settings of one Raft server. */
export interface RaftConfig {
  readonly id: NodeId;
  /** The cluster's first voters. The same on every server, including servers that join later. */
  readonly members: readonly NodeId[];
  /** The shortest election timeout; the longest is twice that. */
  readonly electionTimeoutMs: number;
  readonly heartbeatMs: number;
  /** Thesis 9.6: a server starts an election only if a majority would vote for it. */
  readonly preVote: boolean;
  /** Thesis 6.2: a leader steps down if no majority responds within an election timeout. */
  readonly checkQuorum: boolean;
  /** §6, thesis 4.2.3: a server that hears from a leader ignores candidates. */
  readonly leaderStickiness: boolean;
  /**
   * Thesis 6.4.1: the leader serves reads under a lease, without contacting the others. Safe only
   * if no server's clock runs faster or slower than real time by more than `maxClockDriftPpm`
   * (parts per million). Null: no lease.
   */
  readonly lease: { readonly maxClockDriftPpm: number } | null;
  /** How often this server has started on the same disk. Makes ids unique across restarts. */
  readonly incarnation: number;
  /** The most entries in one AppendEntries request. */
  readonly maxEntriesPerAppend: number;
  /** The most characters in the commands of one request. A longer command is sent alone. */
  readonly maxCommandLengthPerAppend: number;
  /** The most unanswered requests with entries to one follower. */
  readonly maxInflightRequests: number;
  /**
   * The most characters in the commands of unanswered requests to one follower. One request may
   * exceed it.
   */
  readonly maxInflightLength: number;
  /**
   * The most characters in uncommitted commands. Beyond that, a leader refuses further commands.
   */
  readonly maxUncommittedLength: number;
  /**
   * The most characters in commands that stay in the log after a snapshot, for followers that
   * respond but do not have them yet.
   */
  readonly maxLaggingLength: number;
  readonly rules: Rules;
  /** Returns a random integer from 0 to `limit - 1`. */
  readonly randomInt: (limit: number) => number;
}

/**
 * Asserts that the settings allow a safe lease.
 *
 * @throws RaftAssertionError if the settings cannot guarantee a lease
 */
export function checkLeaseConfig({ lease, leaderStickiness }: RaftConfig): void {
  if (lease === null) return;
  const { maxClockDriftPpm } = lease;
  assert(leaderStickiness, 'a lease requires leaderStickiness', () => ({}));
  const isInRange = maxClockDriftPpm >= 0 && maxClockDriftPpm < 1e6;
  assert(isInRange, 'maxClockDriftPpm must be from 0 to 999999', () => ({ maxClockDriftPpm }));
}
