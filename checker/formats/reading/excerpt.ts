import type { HistoryEvent } from '../../core/history/event.ts';
import { areSteps } from '../../core/history/steps.ts';
import { KNOWN_OPERATIONS } from '../../core/models/known-operations.ts';

/** Events that can be paired, made from those of a file that cannot. */
export interface RepairedEvents {
  readonly events: HistoryEvent[];
  /** For each of `events`, the position in the file of the event that it was made from. */
  readonly positions: readonly number[];
}

/**
 * Adds the calls that an excerpt lacks. Each is made as early as it can have been: right after the
 * last completion of its process, or before all else. So no order is assumed that the file does
 * not show. Returns null if no call is missing.
 */
export function completeExcerpt(given: readonly HistoryEvent[]): RepairedEvents | null {
  const busy = new Set<unknown>();
  /** The position of each process's last completion. */
  const lastEnds = new Map<unknown, number>();
  /** The positions of the completions whose calls come after the event at a position, or -1. */
  const callsAfter = new Map<number, number[]>();
  for (const [at, { process, type }] of given.entries()) {
    if (type === 'invoke') busy.add(process);
    if (type === 'invoke' || process === 'nemesis') continue;
    if (!busy.delete(process)) {
      const last = lastEnds.get(process) ?? -1;
      callsAfter
        .set(last, callsAfter.get(last) ?? [])
        .get(last)
        ?.push(at);
    }
    lastEnds.set(process, at);
  }
  if (callsAfter.size === 0) return null;
  const events: HistoryEvent[] = [];
  const positions: number[] = [];
  const add = (event: object, position: number) => {
    events.push({ ...event, index: events.length } as HistoryEvent);
    positions.push(position);
  };
  for (let at = -1; at < given.length; at++) {
    if (at >= 0) add(given[at] as HistoryEvent, at);
    const time = given[Math.max(0, at)]?.time;
    for (const position of callsAfter.get(at) ?? []) {
      const { error: _, ...end } = given[position] as HistoryEvent;
      add({ ...end, type: 'invoke', value: findArgument(end), time }, position);
    }
  }
  return { events, positions };
}

/**
 * Only a completion that repeats the argument shows it. Without one, the model refuses the call.
 */
function findArgument({ f, type, value }: Omit<HistoryEvent, 'error'>): HistoryEvent['value'] {
  const spec = KNOWN_OPERATIONS.get(f);
  if (spec === undefined || areSteps(value) || spec.answer === 'granted') return value;
  if (spec.arguments === 0) return null;
  const isYesOrNo = spec.answer === 'changed' && typeof value === 'boolean';
  const isAnswer = isYesOrNo || ['before', 'after', 'present'].includes(spec.answer);
  return isAnswer && type === 'ok' ? undefined : value;
}
