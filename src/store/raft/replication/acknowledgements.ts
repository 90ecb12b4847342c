import { sendTimeoutNow } from '../elections/transfer.ts';
import { commitUpTo } from '../log/log-changes.ts';
import { continueChange } from '../membership/reconfiguration.ts';
import type { AppendReply, NodeId, SnapshotReply } from '../messages.ts';
import { recordRoundReply } from '../reads/lease.ts';
import { continueSnapshot, repeatLostPart } from '../snapshots/snapshot-sending.ts';
import type { RaftState } from '../state.ts';
import type { Progress } from './progress.ts';
import { sendHeartbeat } from './replication.ts';

/**
 * §5.3: after a success, records how far the follower's log matches. After a rejection, steps back.
 */
export function onAppendReply(state: RaftState, from: NodeId, reply: AppendReply): void {
  const progress = state.progress.get(from);
  if (state.role !== 'leader' || progress === undefined) return;
  if (!state.rules.countsAppendReply(reply, state.term)) return;
  progress.recordReply(state.nowMs);
  recordRoundReply(state, progress, reply);
  if (reply.success) {
    recordMatch(state, progress, reply.matchIndex);
  } else if (progress.mode === 'snapshot') {
    repeatLostPart(state, from, progress);
  } else if (reply.conflictIndex > 0 && isForLatestProbe(progress, reply)) {
    progress.probeFrom(nextIndexAfterRejection(state, reply));
    sendHeartbeat(state, from, progress);
  }
}

/** The follower's log matches up to `matchIndex`, and that is on its disk. */
function recordMatch(state: RaftState, progress: Progress, matchIndex: number): void {
  const { log, rules, nowMs } = state;
  progress.recordMatch(rules.matchIndex(progress.matchIndex, matchIndex), log.firstIndex);
  progress.catchUp.recordReply(progress.matchIndex, log.lastIndex, nowMs);
  advanceCommit(state);
  sendTimeoutNow(state);
}

/**
 * Whether to act on a rejection. If one request is lost, the follower rejects all later ones too;
 * only the first rejection counts. A follower that rejects what it has acknowledged has lost its
 * disk. The leader has nothing else to offer, and must not repeat itself without a pause.
 */
function isForLatestProbe({ mode, nextIndex, matchIndex }: Progress, reply: AppendReply): boolean {
  if (reply.rejectedIndex <= matchIndex) return false;
  return mode === 'replicate' || reply.rejectedIndex === nextIndex - 1;
}

/**
 * §5.3, fast backup: the next index to try. If the leader has entries of the conflicting term, the
 * logs may match up to the last of them. Otherwise the leader skips all the follower's entries of
 * that term.
 */
function nextIndexAfterRejection(state: RaftState, reply: AppendReply): number {
  const lastOfTerm = reply.conflictTerm === 0 ? 0 : state.log.lastIndexOfTerm(reply.conflictTerm);
  const isBefore = lastOfTerm > 0 && lastOfTerm < reply.rejectedIndex;
  const hint = isBefore ? lastOfTerm + 1 : reply.conflictIndex;
  return Math.min(hint, reply.rejectedIndex);
}

/** §7: the follower has received a part of a snapshot, or has installed all of it. */
export function onSnapshotReply(state: RaftState, from: NodeId, reply: SnapshotReply): void {
  const progress = state.progress.get(from);
  if (state.role !== 'leader' || progress === undefined) return;
  if (!state.rules.countsAppendReply(reply, state.term)) return;
  progress.recordReply(state.nowMs);
  recordRoundReply(state, progress, reply);
  if (reply.isInstalled) {
    recordMatch(state, progress, reply.index);
  } else if (progress.mode === 'snapshot') {
    continueSnapshot(state, from, progress, reply);
  }
}

/**
 * §5.3, §5.4.2: commits what is on the disks of a majority, if its last entry is of the current
 * term.
 */
export function advanceCommit(state: RaftState): void {
  const { rules, progress } = state;
  const own = rules.ownMatchIndex(state.durableIndex, state.log);
  const index = state.quorum.highestReached(own, (id) => progress.get(id)?.matchIndex ?? 0);
  if (index > state.commitIndex && rules.mayCommit(state.log.termAt(index), state.term)) {
    commitUpTo(state, index);
    continueChange(state);
  }
}
