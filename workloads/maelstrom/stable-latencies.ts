import type { HistoryEvent } from '../../checker/history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../checker/history/json.ts';
import { NS_PER_MS } from '../../src/base/time.ts';
import { pairEvents } from '../pair-events.ts';

/** What the reads say about one element. All times are in ns. */
interface Sightings {
  /** When it was first acknowledged or returned. */
  known: number;
  /** When the last read began that returned it, and the last one that did not. */
  present: number;
  absent: number;
}

/**
 * The stable latency of each element in ms, as Jepsen's checker `set-full` and Maelstrom define it:
 * the time from its acknowledgement until the last read began that did not return it. Elements that
 * were lost or never read have none.
 *
 * @param add the operation that adds an element
 */
export function measureStableLatenciesMs(history: readonly HistoryEvent[], add: string): number[] {
  const operations = pairEvents(history);
  const elements = new Map<JsonKey, Sightings>();
  for (const { call, answer } of operations) {
    if (call.f !== add) continue;
    const known = answer?.type === 'ok' ? (answer.time ?? 0) : Infinity;
    elements.set(jsonKey(call.value ?? null), { known, present: -1, absent: -1 });
  }
  for (const { call, answer } of operations) {
    if (call.f !== 'read' || answer?.type !== 'ok' || !isList(answer.value)) continue;
    const returned = new Set(answer.value.map(jsonKey));
    for (const [key, element] of elements) {
      const side = returned.has(key) ? 'present' : 'absent';
      element[side] = Math.max(element[side], call.time ?? 0);
      if (side === 'present') element.known = Math.min(element.known, answer.time ?? 0);
    }
  }
  return [...elements.values()]
    .filter(({ present, absent }) => present > absent)
    .map(({ known, absent }) => Math.floor(Math.max(0, absent - known) / NS_PER_MS));
}
