import { assert } from '../assert.ts';
import { membersOf } from '../membership/configuration.ts';
import type { Entry, NodeId } from '../messages.ts';
import { startRound } from '../reads/lease.ts';
import { sendSnapshotPart } from '../snapshots/snapshot-sending.ts';
import type { RaftState } from '../state.ts';
import { Progress } from './progress.ts';

/**
 * Starts tracking the progress of every server that a leader replicates to: the latest members, and
 * those of the last committed configuration. New ones are sent the log from `nextIndex` on.
 */
export function trackFollowers(state: RaftState, nextIndex: number): void {
  const { configurations, commitIndex, progress, nowMs, config } = state;
  const now = membersOf(configurations.latest.configuration);
  const before = membersOf(configurations.at(commitIndex));
  for (const id of [...now, ...before]) {
    if (id === config.id || progress.has(id)) continue;
    progress.set(id, new Progress(nextIndex, nowMs));
  }
}

/** §5.3: sends each follower the entries that it lacks, as far as its window allows. */
export function replicate(state: RaftState): void {
  for (const [to, progress] of state.progress) {
    if (progress.mode !== 'snapshot' && needsSnapshot(state, progress)) {
      sendSnapshotPart(state, to, progress);
    }
    while (progress.nextIndex <= state.log.lastIndex && progress.canSend(state.config)) {
      sendEntries(state, to, progress);
      // In probe mode, wait for the reply before sending more.
      if (progress.mode === 'probe') break;
    }
  }
}

/** §5.2: sends a heartbeat to every follower, and repeats requests that were not answered. */
export function sendHeartbeats(state: RaftState): void {
  const { nowMs, config } = state;
  state.heartbeatDeadlineMs = nowMs + config.heartbeatMs;
  if (config.lease !== null) startRound(state);
  for (const [to, progress] of state.progress) {
    const isLost = progress.mode === 'probe' || progress.hasTimedOut(nowMs, config.heartbeatMs);
    if (isLost) progress.probeFrom(progress.mode === 'probe' ? progress.nextIndex : 0);
    sendHeartbeat(state, to, progress);
  }
}

/** Sends one request in any case. It carries entries unless others are still unanswered. */
export function sendHeartbeat(state: RaftState, to: NodeId, progress: Progress): void {
  const { mode, matchIndex, nextIndex } = progress;
  const { base } = state.log;
  if (mode === 'snapshot') return sendAppendRequest(state, to, base.index, []);
  if (needsSnapshot(state, progress)) return sendSnapshotPart(state, to, progress);
  if (progress.isIdle) return sendEntries(state, to, progress);
  // An empty request must pass the consistency check even if it overtakes earlier requests. So it
  // refers to the last entry known to match, or, if that is compacted, to the last entry sent.
  const isKnown = mode === 'replicate' && matchIndex >= base.index;
  sendAppendRequest(state, to, isKnown ? matchIndex : nextIndex - 1, []);
}

/** §7: whether the next entry to send was compacted, so that the follower needs a snapshot. */
function needsSnapshot({ log }: RaftState, { nextIndex }: Progress): boolean {
  return nextIndex < log.firstIndex;
}

/** Sends the entries from `nextIndex` on, or an empty request if there are none. */
function sendEntries(state: RaftState, to: NodeId, progress: Progress): void {
  const entries = entriesFrom(state, progress.nextIndex);
  const prevLogIndex = progress.nextIndex - 1;
  progress.recordRequest(entries, state.nowMs);
  sendAppendRequest(state, to, prevLogIndex, entries);
}

function sendAppendRequest(
  state: RaftState,
  to: NodeId,
  prevLogIndex: number,
  entries: Entry[],
): void {
  const prevLogTerm = state.log.termAt(prevLogIndex);
  assert(prevLogTerm !== undefined, 'nextIndex is beyond the end of the log', () => ({
    to,
    prevLogIndex,
    lastIndex: state.log.lastIndex,
  }));
  state.send(to, {
    type: 'appendRequest',
    term: state.term,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit: state.commitIndex,
    readRound: state.readRound,
  });
}

/** As many entries as fit into one request. A message that is too long would never arrive. */
function entriesFrom({ log, config }: RaftState, from: number): Entry[] {
  const entries = log.slice(from, from + config.maxEntriesPerAppend - 1);
  let length = 0;
  const tooMany = entries.findIndex(({ command }, i) => {
    length += command.length;
    return i > 0 && length > config.maxCommandLengthPerAppend;
  });
  return tooMany < 0 ? entries : entries.slice(0, tooMany);
}
