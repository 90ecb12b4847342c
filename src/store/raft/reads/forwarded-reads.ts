import type { NodeId, ReadIndexReply } from '../messages.ts';
import type { QueuedRead, RaftState } from '../state.ts';

/** Queues a read for the next flush. Returns false if this server knows of no leader. */
export function queueRead(state: RaftState, id: number): boolean {
  if (state.leader === null) return false;
  state.queuedReads.push({ from: state.config.id, id });
  return true;
}

/** Thesis 6.4: the leader's read index. The reads wait until this server has applied it. */
export function onReadIndexReply(state: RaftState, { term, id, index }: ReadIndexReply): void {
  const { forwardedReads, rules } = state;
  if (forwardedReads === null || !rules.matchesReadRequest(id, forwardedReads.requestId)) return;
  state.forwardedReads = null;
  const { ids } = forwardedReads;
  if (index === null) {
    state.effects.push({ type: 'readRefused', ids });
  } else {
    const readIndex = rules.followerReadIndex(index, state.commitIndex);
    state.effects.push({ type: 'readReady', ids, index: readIndex, term });
  }
}

/** Repeats an unanswered request, with the same id, at most once per heartbeat interval. */
export function retryForwardedReads(state: RaftState): void {
  const { forwardedReads, leader, config } = state;
  if (forwardedReads === null || leader === null) return;
  if (state.nowMs < forwardedReads.sentMs + config.heartbeatMs) return;
  forwardedReads.sentMs = state.nowMs;
  requestReadIndex(state, leader, forwardedReads.requestId);
}

/**
 * Refuses all unconfirmed reads of this server, because their leader is gone. A read changes
 * nothing, so the refusal is definite.
 */
export function refuseReads(state: RaftState): void {
  const reads = [...(state.readBatch?.reads ?? []), ...state.queuedReads];
  const ids = [...(state.forwardedReads?.ids ?? []), ...ownIds(state, reads)];
  state.readBatch = null;
  state.queuedReads = [];
  state.forwardedReads = null;
  if (ids.length > 0) state.effects.push({ type: 'readRefused', ids });
}

/**
 * Thesis 6.4: requests one read index for all queued reads. Reads that arrive before the reply wait
 * for the next request.
 */
export function forwardReads(state: RaftState): void {
  const { leader } = state;
  if (state.forwardedReads !== null || leader === null) return;
  state.readRequestId += 1;
  const requestId = state.readRequestId;
  state.forwardedReads = { requestId, ids: ownIds(state, state.queuedReads), sentMs: state.nowMs };
  state.queuedReads = [];
  requestReadIndex(state, leader, requestId);
}

function requestReadIndex(state: RaftState, leader: NodeId, id: number): void {
  state.sendWhenDurable(leader, { type: 'readIndexRequest', term: state.term, id });
}

/** The ids of the reads that this server's own clients asked for. */
export function ownIds(state: RaftState, reads: readonly QueuedRead[]): number[] {
  return reads.flatMap(({ from, id }) => (from === state.config.id ? [id] : []));
}
