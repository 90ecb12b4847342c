import type { HistoryEvent, Json } from '../../checker/history/event.ts';
import { formatSeconds } from '../../src/base/time.ts';

/** An operation of a client, and how it ended. */
export interface Ended {
  readonly f: string;
  /** The index of its `invoke` event. */
  readonly call: number;
  readonly input: Json;
  readonly type: 'ok' | 'fail' | 'info';
  readonly output: Json;
  readonly error: string;
  /** The node that answered, or at least the process that asked. */
  readonly by: string;
  /** The index of the event that ended it. Infinite if the history ends before. */
  readonly end: number;
  /** When it ended: `3.102 s`. */
  readonly endedAt: string;
  /** Whether it began after the nodes had time to exchange their data. */
  readonly isFinal: boolean;
}

/** Pairs the events of a run to operations, in the order in which these ended. */
export function pairEvents(
  history: readonly HistoryEvent[],
  nameOf: (node: number) => string,
): readonly Ended[] {
  const ended: Ended[] = [];
  const open = new Map<HistoryEvent['process'], Ended>();
  let isFinal = false;
  for (const event of history) {
    const { process, type, f, value = null, error = '', node, time = 0, index } = event;
    const call = open.get(process);
    if (process === 'nemesis') {
      isFinal ||= f === 'phase' && value === 'final';
    } else if (type === 'invoke') {
      const unknown = { type: 'info', output: null, error, end: Infinity, endedAt: '' } as const;
      open.set(process, {
        ...{ f, call: index, input: value, by: `process ${process}`, isFinal },
        ...unknown,
      });
    } else if (call !== undefined) {
      open.delete(process);
      const by = node === undefined ? call.by : nameOf(node);
      const endedAt = formatSeconds(time);
      ended.push({ ...call, type, output: value, error, by, end: index, endedAt });
    }
  }
  return [...ended, ...open.values()];
}
