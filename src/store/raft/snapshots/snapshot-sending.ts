import { assert } from '../assert.ts';
import type { NodeId, SnapshotReply } from '../messages.ts';
import { startRound } from '../reads/lease.ts';
import { OutgoingSnapshot, type Progress } from '../replication/progress.ts';
import type { RaftState } from '../state.ts';

/** §7: sends the next part of the snapshot that the follower is receiving, or starts the newest. */
export function sendSnapshotPart(state: RaftState, to: NodeId, progress: Progress): void {
  const outgoing = progress.outgoingSnapshot ?? newestSnapshotFor(state, to, progress);
  progress.startSnapshot(outgoing);
  outgoing.sentRound = state.readRound;
  const { snapshot, part, offset } = outgoing;
  const { parts } = snapshot;
  state.send(to, {
    type: 'snapshotRequest',
    term: state.term,
    index: snapshot.index,
    lastTerm: snapshot.term,
    configuration: snapshot.configuration,
    part,
    parts: parts.length,
    offset,
    data: parts[part] ?? '',
    readRound: state.readRound,
  });
  // Replies to later requests can now be recognized. They show whether this part was lost.
  startRound(state);
}

function newestSnapshotFor(
  { snapshot }: RaftState,
  to: NodeId,
  { nextIndex }: Progress,
): OutgoingSnapshot {
  assert(snapshot !== null, 'entries were compacted without a snapshot', () => ({ to, nextIndex }));
  return new OutgoingSnapshot(snapshot);
}

/** §7: sends the part that the follower asked for. If it has none, it gets the newest snapshot. */
export function continueSnapshot(
  state: RaftState,
  to: NodeId,
  progress: Progress,
  { index, part, readRound }: SnapshotReply,
): void {
  const { outgoingSnapshot: outgoing } = progress;
  // If the follower did not take the current part, the next heartbeat repeats it.
  if (outgoing?.snapshot.index !== index || part === outgoing.part) return;
  // It has lost parts only if it says so in its reply to the current one. Other such replies are
  // old.
  if (part < outgoing.part && readRound < outgoing.sentRound) return;
  sendPart(state, to, progress, part);
}

/**
 * Repeats the current part if it was lost: the follower has replied to a later request, but not to
 * this part. A follower that is down, or on a slow link, is sent nothing twice.
 */
export function repeatLostPart(state: RaftState, to: NodeId, progress: Progress): void {
  const { outgoingSnapshot: outgoing, ackedRound } = progress;
  if (outgoing === null || ackedRound <= outgoing.sentRound) return;
  sendPart(state, to, progress, outgoing.part);
}

/** A follower that needs the first part may as well receive the newest snapshot. */
function sendPart(state: RaftState, to: NodeId, progress: Progress, part: number): void {
  if (part === 0) progress.outgoingSnapshot = null;
  else if (progress.outgoingSnapshot !== null) progress.outgoingSnapshot.part = part;
  sendSnapshotPart(state, to, progress);
}
