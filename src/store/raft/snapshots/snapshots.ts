import { assert } from '../assert.ts';
import { installSnapshot } from '../log/log-changes.ts';
import { isSameConfiguration } from '../membership/configuration.ts';
import type { NodeId, Snapshot, SnapshotReply, SnapshotRequest } from '../messages.ts';
import { retryForwardedReads } from '../reads/forwarded-reads.ts';
import { follow } from '../roles.ts';
import type { RaftState } from '../state.ts';

/** §7: compacts the log up to `upTo`, now that this server's own snapshot is on disk. */
export function compact(state: RaftState, snapshot: Snapshot, upTo: number): void {
  const { log, commitIndex } = state;
  assert(snapshot.index <= commitIndex, 'a snapshot contains uncommitted entries', () => ({
    index: snapshot.index,
    commitIndex,
  }));
  assert(upTo <= snapshot.index, 'compaction would remove entries after the snapshot', () => ({
    upTo,
    index: snapshot.index,
  }));
  assert(
    snapshot.index < log.base.index ||
      isSameConfiguration(snapshot.configuration, state.configurations.at(snapshot.index)),
    'a snapshot has another configuration than the log',
    () => ({ index: snapshot.index, configuration: snapshot.configuration }),
  );
  if (state.snapshot !== null && snapshot.index <= state.snapshot.index) return;
  state.snapshot = snapshot;
  state.trace({ ev: 'snapshot', index: snapshot.index, lastTerm: snapshot.term });
  const end = lastIndexToCompact(state, upTo);
  if (end <= log.base.index) return;
  log.compactTo(end);
  state.configurations.compactTo(end);
}

/**
 * The last entry to remove. Entries that a responding follower still needs stay in the log, up to
 * `maxLaggingLength`. Otherwise a follower that has just received a snapshot would need the next
 * one at once.
 */
function lastIndexToCompact({ progress, log, nowMs, config }: RaftState, upTo: number): number {
  const reached = [...progress.values()]
    .filter((each) => each.hasRepliedWithin(config.electionTimeoutMs, nowMs))
    .map(({ reachedIndex }) => Math.max(reachedIndex, log.base.index));
  const least = Math.min(upTo, ...reached);
  const entries = log.slice(least + 1, upTo);
  let length = 0;
  const tooMany = entries.findLastIndex(({ command }) => {
    length += command.length;
    return length > config.maxLaggingLength;
  });
  // Followers further behind than this need a snapshot anyway, so nothing is kept for them.
  const oldest = least + tooMany + 1;
  return Math.min(upTo, ...reached.filter((index) => index >= oldest));
}

/** §7, Figure 13: collects the parts of a snapshot in order and installs it after the last one. */
export function onSnapshotRequest(state: RaftState, from: NodeId, request: SnapshotRequest): void {
  const { rules } = state;
  if (rules.rejectsStaleTerm(request.term, state.term)) {
    reply(state, from, { index: request.index, isInstalled: false, part: 0, readRound: 0 });
    return;
  }
  follow(state, from);
  retryForwardedReads(state);

  const { index, readRound } = request;
  if (rules.installsSnapshot(index, state.commitIndex)) {
    const part = addPart(state, request);
    if (part < request.parts) {
      reply(state, from, { index, isInstalled: false, part, readRound });
      return;
    }
    install(state, request);
  }
  reply(state, from, { index, isInstalled: true, part: request.parts, readRound });
}

/** Returns how many consecutive parts of this snapshot have arrived, and so the next one needed. */
function addPart(state: RaftState, request: SnapshotRequest): number {
  const { rules } = state;
  const { term, index, lastTerm, configuration, data } = request;
  const before = state.incomingSnapshot;
  if (before !== null && !rules.replacesIncoming(before, request)) return 0;
  const isContinued = before !== null && rules.continuesSnapshot(before, request);
  const incoming = isContinued
    ? before
    : { term, index, lastTerm, configuration, parts: [], length: 0 };
  state.incomingSnapshot = incoming;
  if (rules.isNextPart(incoming, request)) {
    incoming.parts.push(data);
    incoming.length += data.length;
  }
  return incoming.parts.length;
}

function install(state: RaftState, request: SnapshotRequest): void {
  const { index, lastTerm, configuration } = request;
  const parts = state.incomingSnapshot?.parts ?? [];
  const snapshot = { index, term: lastTerm, configuration, parts };
  state.incomingSnapshot = null;
  state.snapshot = snapshot;
  const keepsSuffix = state.rules.keepsSuffix(state.log.termAt(index), lastTerm);
  installSnapshot(state, snapshot, keepsSuffix);
}

function reply(
  state: RaftState,
  to: NodeId,
  detail: Pick<SnapshotReply, 'index' | 'isInstalled' | 'part' | 'readRound'>,
): void {
  state.sendWhenDurable(to, { type: 'snapshotReply', term: state.term, ...detail });
}
