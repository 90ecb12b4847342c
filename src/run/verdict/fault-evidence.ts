import { onlyReads, TXN } from '../../../checker/history/steps.ts';
import type { HistoryEvent } from '../../../checker/index.ts';
import { plural } from '../../../checker/plural.ts';
import { type EventPair, pairEvents } from '../../../workloads/pair-events.ts';
import { findCertainSpan, wasInForce } from '../../base/fault-times.ts';
import { clientHostOf } from '../../base/network.ts';
import { formatSeconds } from '../../base/time.ts';
import type { NodeId } from '../../contract/system.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import type { DisprovedFault } from '../findings/finding.ts';

/** What the clients of a run did, as far as it shows what a fault has done. */
export interface ClientRecords {
  readonly history: readonly HistoryEvent[];
  readonly reads: readonly string[];
  /** Whether only the user knows which operations need the store. */
  readonly hasOwnOperations: boolean;
  readonly concurrency: number;
  readonly nodesWithClients: readonly NodeId[];
}

/** A write, or another operation that may change something. */
type Write = EventPair;

/**
 * Compares what was measured at the nodes with what clients saw. A write that succeeded across a cut
 * disproves the fault. A store that took no write after it had lost its leader stood still.
 */
export function compareWithHistory(
  measured: readonly FaultRecord[],
  clients: ClientRecords,
): { readonly faults: readonly FaultRecord[]; readonly disproved: readonly DisprovedFault[] } {
  const isNeeded = measured.some(({ cutClients, missedTakeover }) => cutClients ?? missedTakeover);
  const writes = isNeeded ? listWrites(clients) : [];
  const disproved: DisprovedFault[] = [];
  const faults = measured.map((fault): FaultRecord => {
    const { id, what } = fault;
    const crossed = writes.filter((write) => hasCrossed(write, fault, clients)).length;
    if (crossed > 0) {
      disproved.push({ kind: 'fault disproved', id, what, writes: crossed });
      const evidence = `${plural(crossed, 'write')} succeeded across the cut`;
      return { ...fault, hadEffect: false, evidence };
    }
    const standstillNs = measureStandstill(fault, measured, writes);
    if (standstillNs === null) return fault;
    const evidence = `${fault.evidence}; the store took no write for ${formatSeconds(standstillNs, 1)}`;
    return { ...fault, hadEffect: true, standstillNs, evidence };
  });
  return { faults, disproved };
}

function listWrites({ history, reads }: ClientRecords): readonly Write[] {
  return pairEvents(history).filter(
    ({ call: { f, value = null } }) => !reads.includes(f) && !(f === TXN && onlyReads(value)),
  );
}

/**
 * Whether a write began and succeeded while its client could not reach its node. A driver names no
 * node, so it must have been cut off from all. Reads prove nothing, because a client may have a cache.
 */
function hasCrossed({ call, answer }: Write, fault: FaultRecord, clients: ClientRecords): boolean {
  if (answer?.type !== 'ok' || clients.hasOwnOperations) return false;
  const cut = fault.cutClients?.[clientHostOf(Number(call.process) % clients.concurrency)];
  if (cut === undefined || !wasInForce(fault, call.time ?? 0, answer.time ?? 0)) return false;
  const used = answer.node === undefined ? clients.nodesWithClients : [answer.node];
  return used.every((node) => cut.includes(node));
}

/** How long a fault was in force if writes waited in vain all that time, and no other fault was why. */
function measureStandstill(
  fault: FaultRecord,
  all: readonly FaultRecord[],
  writes: readonly Write[],
): number | null {
  const span = findCertainSpan(fault);
  if (!fault.missedTakeover || span === null) return null;
  const { fromNs, toNs } = span;
  const overlaps = ({ startNs, endNs }: FaultRecord) =>
    startNs !== null && startNs < toNs && (endNs ?? Infinity) > fromNs;
  if (all.some((other) => other !== fault && other.kind !== 'skew' && overlaps(other))) return null;
  const during = writes.filter(
    ({ call, answer }) => (call.time ?? 0) < toNs && (answer?.time ?? Infinity) > fromNs,
  );
  const isAnswered = ({ answer }: Write) =>
    (answer?.type === 'ok' || answer?.error === 'mismatch') && (answer.time ?? 0) < toNs;
  // The answer to an earlier write may have been on its way.
  const hasServed = during.some((write) => isAnswered(write) && (write.call.time ?? 0) > fromNs);
  if (hasServed || during.every(isAnswered)) return null;
  const lastNs = Math.max(
    fromNs,
    ...during.filter(isAnswered).map(({ answer }) => answer?.time ?? 0),
  );
  return toNs - lastNs;
}
