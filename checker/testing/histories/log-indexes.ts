import type { HistoryEvent } from '../../core/history/event.ts';

/** Adds a `logIndex` to each answer. `indexOf` maps an operation's id to its log index. */
export function withLogIndexes(
  history: readonly HistoryEvent[],
  indexOf: (id: number) => number | undefined,
): HistoryEvent[] {
  const open = new Map<number | string, number>();
  return history.map((event) => {
    if (event.type === 'invoke') open.set(event.process, event.index);
    const logIndex = indexOf(open.get(event.process) ?? -1);
    const answers = event.type === 'ok' || event.error !== undefined;
    return answers && logIndex !== undefined ? { ...event, logIndex } : event;
  });
}
