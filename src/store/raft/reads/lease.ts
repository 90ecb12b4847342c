import type { AppendReply, NodeId, SnapshotReply } from '../messages.ts';
import { NEVER_MS, type Progress } from '../replication/progress.ts';
import type { RaftState } from '../state.ts';

/** Starts a round of heartbeats with a new number. With leases it also records the start time. */
export function startRound(state: RaftState): void {
  state.readRound += 1;
  if (state.config.lease === null) return;
  const { roundStarts, nowMs, config } = state;
  roundStarts.set(state.readRound, nowMs);
  for (const [round, startMs] of roundStarts) {
    // Rounds are in order of time. Those older than an election timeout cannot extend a lease.
    if (startMs > nowMs - config.electionTimeoutMs) break;
    roundStarts.delete(round);
  }
}

/**
 * Thesis 6.4.1: a follower that answered a round ignores candidates for an election timeout from
 * the start of that round.
 */
export function recordRoundReply(
  state: RaftState,
  progress: Progress,
  reply: AppendReply | SnapshotReply,
): void {
  progress.ackedRound = Math.max(progress.ackedRound, reply.readRound);
  const sentMs = state.roundStarts.get(reply.readRound);
  if (sentMs === undefined) return;
  const startMs = state.rules.leaseStartMs(sentMs, state.nowMs);
  progress.ackedRoundStartMs = Math.max(progress.ackedRoundStartMs, startMs);
}

/**
 * Thesis 6.4.1: whether the lease is valid: a majority is certain to ignore other candidates now.
 */
export function holdsLease(state: RaftState): boolean {
  const { lease, electionTimeoutMs } = state.config;
  if (lease === null || !state.rules.mayUseLease(state.hasStartedTransfer)) return false;
  const ackedRoundStartMs = (id: NodeId) => state.progress.get(id)?.ackedRoundStartMs ?? NEVER_MS;
  const startMs = state.quorum.highestReached(state.nowMs, ackedRoundStartMs);
  const leaseMs = state.rules.leaseMs(electionTimeoutMs, lease.maxClockDriftPpm);
  return state.nowMs < startMs + leaseMs;
}
