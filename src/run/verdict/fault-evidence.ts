import { isDeepStrictEqual } from 'node:util';
import type { HistoryEvent } from '../../../checker/index.ts';
import { plural } from '../../../checker/plural.ts';
import { type EventPair, pairEvents } from '../../../workloads/pair-events.ts';
import { isRead } from '../../../workloads/workload.ts';
import { findCertainSpan, wasInForce } from '../../base/fault-times.ts';
import { clientHostOf } from '../../base/network.ts';
import { formatSeconds } from '../../base/time.ts';
import type { NodeId } from '../../contract/system.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import type { DisprovedFault } from '../findings/finding.ts';

/** The clients' records, which serve as evidence of what a fault has done. */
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

/** Reads that a client may answer from prefetched messages. */
const PREFETCHED = new Set(['dequeue', 'drain', 'poll']);

/**
 * Compares what was measured at the nodes with what clients saw. An operation that succeeded across
 * a cut disproves the fault. If the store accepted no write after losing its leader, the fault
 * caused a standstill.
 */
export function compareWithHistory(
  measured: readonly FaultRecord[],
  clients: ClientRecords,
): { readonly faults: readonly FaultRecord[]; readonly disproved: readonly DisprovedFault[] } {
  const isNeeded = measured.some(({ cutClients, missedTakeover }) => cutClients ?? missedTakeover);
  const operations = isNeeded ? pairEvents(clients.history) : [];
  const writes = operations.filter(({ call }) => !isRead(call, clients.reads));
  const remote = listRemoteOperations(operations, clients);
  const disproved: DisprovedFault[] = [];
  const faults = measured.map((fault): FaultRecord => {
    const { id, what } = fault;
    const crossed = remote.filter((pair) => hasCrossed(pair, fault, clients)).length;
    if (crossed > 0) {
      disproved.push({ kind: 'fault disproved', id, what, operations: crossed });
      const evidence = `${plural(crossed, 'operation')} succeeded across the cut`;
      return { ...fault, hadEffect: false, evidence };
    }
    const standstillNs = measureStandstill(fault, measured, writes);
    if (standstillNs === null) return fault;
    const evidence = `${fault.evidence}; the store accepted no writes for ${formatSeconds(standstillNs, 1)}`;
    return { ...fault, hadEffect: true, standstillNs, evidence };
  });
  return { faults, disproved };
}

/**
 * The successful operations that needed the store. A read that returns what its client last read or
 * wrote for that key is excluded, because it may come from a cache.
 */
function listRemoteOperations(
  operations: readonly EventPair[],
  clients: ClientRecords,
): EventPair[] {
  if (clients.hasOwnOperations) return [];
  const lastSeen = new Map<string, unknown>();
  return operations.filter(({ call, answer }) => {
    if (answer?.type !== 'ok' || PREFETCHED.has(call.f)) return false;
    const slot = JSON.stringify([Number(call.process) % clients.concurrency, call.key]);
    const { value = null } = answer;
    const seen = call.f === 'cas' && Array.isArray(value) ? value[1] : value;
    const isCached = isRead(call, clients.reads) && isDeepStrictEqual(lastSeen.get(slot), seen);
    lastSeen.set(slot, seen);
    return !isCached;
  });
}

/**
 * Whether an operation began and ended while its client could not reach its node. A driver records
 * no node, so it must have been cut off from all nodes.
 */
function hasCrossed(
  { call, answer }: EventPair,
  fault: FaultRecord,
  clients: ClientRecords,
): boolean {
  if (answer === null) return false;
  const cut = fault.cutClients?.[clientHostOf(Number(call.process) % clients.concurrency)];
  if (cut === undefined || !wasInForce(fault, call.time ?? 0, answer.time ?? 0)) return false;
  const used = answer.node === undefined ? clients.nodesWithClients : [answer.node];
  return used.every((node) => cut.includes(node));
}

/**
 * How long writes went unanswered during a fault after which no node took over, in ns. Null if the
 * store served writes meanwhile, or if another fault may be the cause.
 */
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
