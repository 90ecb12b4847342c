import type { NodeId } from '../base/network.ts';
import type { TraceRecord } from '../invariants/events.ts';
import type { Ambush, AmbushMoment } from '../runtimes/simulator/ambush.ts';

/** Tells an ambush what an event of any Raft means for it. */
export function noticeEvent(ambush: Ambush, node: NodeId, record: TraceRecord): void {
  if (record.ev === 'snapshotSent') ambush.noticed(record.to, 'part');
  else if (record.ev !== 'vote') ambush.noticed(node, findMoment(record));
  else if (record.votedFor !== node) ambush.noticedVote(node, record.votedFor);
}

function findMoment(record: TraceRecord): AmbushMoment | null {
  switch (record.ev) {
    case 'role':
      return record.role === 'leader' ? 'election' : null;
    case 'acknowledge':
      return record.isHeartbeat ? null : 'progress';
    case 'commit':
      return 'progress';
    case 'truncate':
      return 'truncation';
    case 'install':
    case 'restore':
      return 'snapshot';
    case 'start':
      return 'start';
    default:
      return null;
  }
}
