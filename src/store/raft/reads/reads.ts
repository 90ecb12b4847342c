import type { NodeId, ReadIndexRequest } from '../messages.ts';
import { sendHeartbeat } from '../replication/replication.ts';
import type { QueuedRead, RaftState } from '../state.ts';
import { forwardReads, ownIds } from './forwarded-reads.ts';
import { holdsLease, startRound } from './lease.ts';

/** Serves the queued reads: under the lease, by a round of heartbeats, or by asking the leader. */
export function serveQueuedReads(state: RaftState): void {
  if (state.queuedReads.length === 0) return;
  if (state.role !== 'leader') return forwardReads(state);
  if (!state.rules.mayStartRead(state.log.termAt(state.commitIndex), state.term)) return;
  if (holdsLease(state)) {
    state.trace({ ev: 'lease', index: state.commitIndex });
    confirmReads(state, state.queuedReads, state.commitIndex);
    state.queuedReads = [];
  } else if (state.readBatch === null) {
    startReadRound(state);
  }
}

/**
 * §8, ReadIndex: a leader confirms a read once a majority has answered a heartbeat that was sent
 * after the read arrived. Reads that arrive during a round wait for the next one.
 */
function startReadRound(state: RaftState): void {
  startRound(state);
  const { readRound, commitIndex, queuedReads } = state;
  state.readBatch = { round: readRound, index: commitIndex, reads: queuedReads };
  state.queuedReads = [];
  for (const [to, progress] of state.progress) sendHeartbeat(state, to, progress);
}

/** Confirms the reads of the current round once a majority, including the leader, answered it. */
export function finishReadRound(state: RaftState): void {
  if (state.readBatch === null) return;
  const { round, reads, index } = state.readBatch;
  const { rules, progress, quorum } = state;
  const confirms = (id: NodeId) => rules.confirmsRead(progress.get(id)?.ackedRound ?? 0, round);
  if (!quorum.isReached(confirms)) return;
  state.readBatch = null;
  const readIndex = rules.readIndex(index, state.commitIndex);
  const answers = Array.from(progress, ([id, { ackedRound }]) => [id, ackedRound] as const);
  state.trace({ ev: 'read', index: readIndex, round, answers });
  confirmReads(state, reads, readIndex);
}

/** Thesis 6.4: a follower asks for a read index. The leader queues that like a read of its own. */
export function onReadIndexRequest(
  state: RaftState,
  from: NodeId,
  { term, id }: ReadIndexRequest,
): void {
  const isLeader = state.role === 'leader' && !state.rules.rejectsStaleTerm(term, state.term);
  if (isLeader) state.queuedReads.push({ from, id });
  else state.sendWhenDurable(from, { type: 'readIndexReply', term: state.term, id, index: null });
}

function confirmReads(state: RaftState, reads: readonly QueuedRead[], index: number): void {
  const { term } = state;
  const ids = ownIds(state, reads);
  if (ids.length > 0) state.effects.push({ type: 'readReady', ids, index, term });
  for (const { from, id } of reads) {
    if (from !== state.config.id) state.send(from, { type: 'readIndexReply', term, id, index });
  }
}
