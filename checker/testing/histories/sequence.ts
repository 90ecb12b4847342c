import type { HistoryEvent, Json } from '../../core/history/event.ts';

/** An operation's name, input and output. */
export type Call = readonly [f: string, input: Json | undefined, output: Json | undefined];

/**
 * Builds the events of operations that run one after another. Their times start at 1e6, so that a
 * test can append them to a history with smaller times.
 *
 * @param first the index of the first event
 */
export function sequence(first: number, calls: readonly Call[]): HistoryEvent[] {
  return calls.flatMap(([f, input, output], place) => {
    const invoke = { index: first + 2 * place, time: 1e6 + 2 * place, process: 1_000, f };
    const ok = { ...invoke, index: invoke.index + 1, time: invoke.time + 1 };
    return [
      { ...invoke, type: 'invoke', ...(input !== undefined && { value: input }) },
      { ...ok, type: 'ok', ...(output !== undefined && { value: output }) },
    ];
  });
}
