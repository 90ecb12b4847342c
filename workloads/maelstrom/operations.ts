import type { HistoryEvent, Json } from '../../checker/history/event.ts';
import { formatSeconds } from '../../src/base/time.ts';
import { findFinalPhase } from '../guarantee.ts';
import { pairEvents } from '../pair-events.ts';

/** An operation of a client, and how it ended. */
export interface RecordedOperation {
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

/** The operations of a run, in the order in which they ended. */
export function listOperations(
  history: readonly HistoryEvent[],
  nameOf: (node: number) => string,
): readonly RecordedOperation[] {
  const final = findFinalPhase(history) ?? Infinity;
  return pairEvents(history).map(({ call, answer }) => ({
    f: call.f,
    call: call.index,
    input: call.value ?? null,
    type: answer?.type ?? 'info',
    output: answer?.value ?? null,
    error: answer?.error ?? '',
    by: answer?.node === undefined ? `process ${call.process}` : nameOf(answer.node),
    end: answer?.index ?? Infinity,
    endedAt: answer === null ? '' : formatSeconds(answer.time ?? 0),
    isFinal: call.index > final,
  }));
}
