import type { HistoryEvent } from '../../../checker/index.ts';
import type { ClientTraffic } from '../../contract/system.ts';
import type { Finding } from '../findings/finding.ts';

/** Leaves room for a client that answers some writes without asking the store. */
const MIN_REQUESTS_PER_WRITE = 0.5;

/**
 * Finds out whether the operations bypassed the links between clients and nodes. A driver may still
 * ask the nodes where to connect, so a few requests on the links prove nothing.
 *
 * @param reads the operations that a client may answer from a cache. Null if it may cache any
 */
export function findBypass(
  history: readonly HistoryEvent[],
  traffic: ClientTraffic | undefined,
  reads: readonly string[] | null,
): Finding | null {
  if (traffic === undefined) return null;
  const { requests, otherAddresses } = traffic;
  const operations = history.filter(
    (event) => event.type === 'ok' && event.process !== 'nemesis',
  ).length;
  const writes = reads === null ? 0 : countSuccessiveWrites(history, reads);
  if (operations === 0 || requests >= Math.max(1, MIN_REQUESTS_PER_WRITE * writes)) return null;
  return { kind: 'links bypassed', operations, requests, otherAddresses };
}

/** Concurrent writes can share a request, but a write that began after another ended cannot. */
function countSuccessiveWrites(history: readonly HistoryEvent[], reads: readonly string[]): number {
  const begun = new Set<HistoryEvent['process']>();
  let count = 0;
  for (const { process, type, f } of history) {
    if (process === 'nemesis' || reads.includes(f)) continue;
    if (type === 'invoke') begun.add(process);
    else if (begun.delete(process) && type === 'ok') {
      count += 1;
      begun.clear();
    }
  }
  return count;
}
