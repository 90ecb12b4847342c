import type { HistoryEvent } from '../../../checker/index.ts';
import { isRead } from '../../../workloads/workload.ts';

/** If no write is pending for longer than this, the clients have stopped trying. */
const MAX_IDLE_NS = 1e9;

/** A time in which clients tried to write, and no write was answered. @internal */
export type WritePause = readonly [fromNs: number, toNs: number];

/**
 * Lists the periods in which clients waited for a write to be answered. A period starts at a
 * write's call, or at the last answer if other writes were pending, and ends at the next answer. A
 * cas that failed with a mismatch counts as answered.
 *
 * @param reads the operations that change nothing
 */
export function* listWritePauses(
  history: readonly HistoryEvent[],
  reads: readonly string[],
): Generator<WritePause> {
  const writers = new Set<HistoryEvent['process']>();
  let sinceNs: number | undefined;
  let lastNs = 0;
  for (const event of history) {
    const { process, type, error, time = 0 } = event;
    if (process === 'nemesis' || isRead(event, reads)) continue;
    if (sinceNs !== undefined && writers.size === 0 && time - lastNs > MAX_IDLE_NS) {
      yield [sinceNs, lastNs];
      sinceNs = undefined;
    }
    lastNs = time;
    sinceNs ??= time;
    if (type === 'invoke') writers.add(process);
    else writers.delete(process);
    if (type !== 'ok' && error !== 'mismatch') continue;
    yield [sinceNs, time];
    sinceNs = writers.size > 0 ? time : undefined;
  }
  if (sinceNs !== undefined) yield [sinceNs, lastNs];
}

/** Undefined if no client has tried to write. */
export function findLongestWritePause(
  history: readonly HistoryEvent[],
  reads: readonly string[],
): WritePause | undefined {
  let longest: WritePause | undefined;
  for (const pause of listWritePauses(history, reads))
    if (longest === undefined || pause[1] - pause[0] > longest[1] - longest[0]) longest = pause;
  return longest;
}
