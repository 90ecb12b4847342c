import type { PeerMessage } from '../../../node/peer-messages.ts';
import type { TraceRecord } from '../../../node/trace.ts';

/** How often an ambush hits a node that does this, in percent. 0 if it is nothing rare. */
const PERCENT = { election: 15, truncation: 50, part: 10, snapshot: 80 };

export function rarityOfEvent(record: TraceRecord): number {
  if (record.ev === 'role' && record.role === 'leader') return PERCENT.election;
  if (record.ev === 'truncate') return PERCENT.truncation;
  return record.ev === 'install' || record.ev === 'restore' ? PERCENT.snapshot : 0;
}

export function rarityOfMessage({ type }: PeerMessage): number {
  return type === 'snapshotRequest' ? PERCENT.part : 0;
}
