import type { HistoryEvent } from '../../core/history/event.ts';

/**
 * Returns a minimal history for which `fails` is still true. It removes one operation at a time,
 * and renumbers the events.
 */
export function shrink(
  history: readonly HistoryEvent[],
  fails: (history: readonly HistoryEvent[]) => boolean,
): readonly HistoryEvent[] {
  const invokes = history.filter(({ type }) => type === 'invoke');
  for (const invoke of invokes) {
    const smaller = without(history, invoke);
    if (fails(smaller)) return shrink(smaller, fails);
  }
  return history;
}

function without(history: readonly HistoryEvent[], invoke: HistoryEvent): HistoryEvent[] {
  const end = history.find(
    ({ index, process, type }) =>
      index > invoke.index && process === invoke.process && type !== 'invoke',
  );
  return history
    .filter((event) => event !== invoke && event !== end)
    .map((event, index) => ({ ...event, index }));
}

/** The history as JSON Lines. */
export function toJsonLines(history: readonly HistoryEvent[]): string {
  return history.map((event) => JSON.stringify(event)).join('\n');
}
