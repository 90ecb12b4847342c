import { onlyReads, TXN } from '../../../checker/core/history/steps.ts';
import type { HistoryEvent } from '../../../checker/index.ts';

/** If no write is under way for longer, the clients have stopped trying. */
const MAX_IDLE_NS = 1e9;

/** A time in which clients tried to write, and no write was answered. @internal */
export type WritePause = readonly [fromNs: number, toNs: number];

/**
 * Lists each time from the call of a write, or from the last answer if others were under way, until
 * the next answer. A cas that found another value was answered.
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
  for (const { process, type, f, value, error, time = 0 } of history) {
    if (process === 'nemesis' || (f === TXN ? onlyReads(value) : reads.includes(f))) continue;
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
