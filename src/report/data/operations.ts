import type { HistoryEvent, Json } from '../../../checker/history/event.ts';
import type { Paired } from '../../../checker/history/paired.ts';
import { type EventPair, pairEvents } from '../../../workloads/pair-events.ts';

/** How far apart the events of a history without times are drawn. */
export const EVENT_NS = 1e7;

/** How an operation ended, as its client saw it. */
export type ReportedOutcome = 'ok' | 'fail' | 'info';

/** An operation of a client: its call, and its completion if there was one. */
export interface ReportedOperation {
  /** The history index of the invocation. Counterexamples refer to operations by it. */
  readonly index: number;
  readonly process: number | string;
  readonly f: string;
  readonly key: string | null;
  readonly startNs: number;
  /** When the answer came or the client gave up; null if the history ends before. */
  readonly endNs: number | null;
  readonly outcome: ReportedOutcome;
  readonly input: Json | undefined;
  readonly output: Json | undefined;
  readonly error: string | null;
  readonly node: number | null;
  readonly logIndex: number | null;
  readonly term: number | null;
}

/** Events without a time are drawn in their order, a microsecond apart. */
function timeOf(event: HistoryEvent): number {
  return event.time ?? event.index * 1000;
}

function reportOperation({ call, answer: end }: EventPair): ReportedOperation {
  return {
    index: call.index,
    process: call.process,
    f: call.f,
    key: call.key ?? null,
    startNs: timeOf(call),
    endNs: end === null ? null : timeOf(end),
    outcome: end?.type ?? 'info',
    input: call.value,
    output: end?.value,
    error: end?.error ?? null,
    node: end?.node ?? null,
    logIndex: end?.logIndex ?? null,
    term: end?.term ?? null,
  };
}

/** The operations of a run, in the order of their calls. A call without an answer is `info`. */
export function operationsOf(events: readonly HistoryEvent[]): ReportedOperation[] {
  return pairEvents(events)
    .map(reportOperation)
    .sort((a, b) => a.startNs - b.startNs || a.index - b.index);
}

/** The operations of any other history, which the checker has paired. */
export function reportedOperations({ table, clock, givenUpAt }: Paired): ReportedOperation[] {
  const unit = clock === 'time' ? 1 : EVENT_NS;
  return table.list.map((operation): ReportedOperation => {
    const { id, process, f, key, input, output, outcome, error, callAt, returnAt } = operation;
    // Not by spreading, which is slow for a million operations.
    const endAt = Number.isFinite(returnAt) ? returnAt : givenUpAt?.get(id);
    return {
      index: id,
      process,
      f,
      key,
      input,
      output,
      node: null,
      startNs: callAt * unit,
      endNs: endAt === undefined ? null : endAt * unit,
      outcome: outcome === 'mismatch' ? 'fail' : outcome,
      error: outcome === 'mismatch' ? 'mismatch' : (error ?? null),
      logIndex: operation.logIndex ?? null,
      term: operation.term ?? null,
    };
  });
}
