import type { HistoryEvent, Json } from '../../../checker/core/history/event.ts';
import type { Paired } from '../../../checker/core/history/paired.ts';
import type { ModelWords } from '../../../checker/core/models/model-words.ts';
import { pairEvents } from '../../../workloads/pair-events.ts';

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
  /** The history index of that event. Null if it is unknown. */
  readonly endIndex: number | null;
  readonly outcome: ReportedOutcome;
  readonly input: Json | undefined;
  readonly output: Json | undefined;
  readonly error: string | null;
  readonly node: number | null;
  readonly logIndex: number | null;
  readonly term: number | null;
  /** How a custom model words the operation. */
  readonly text?: string | undefined;
}

/** Events without a time are drawn in their order, a microsecond apart. */
function timeOf(event: HistoryEvent): number {
  return event.time ?? event.index * 1000;
}

type Optional<K extends keyof ReportedOperation> = {
  readonly [Field in K]?: ReportedOperation[Field] | undefined;
};
type Call = Pick<ReportedOperation, 'index' | 'process' | 'f'> &
  Optional<'key'> & { readonly value?: Json | undefined };
type Answer = Optional<'error' | 'node' | 'logIndex' | 'term'> & {
  readonly type: ReportedOutcome;
  readonly index?: number;
  readonly value?: Json | undefined;
};

/** A call without an answer is `info`. */
function reportOperation(
  call: Call,
  answer: Answer | null,
  startNs: number,
  endNs: number | null,
): ReportedOperation {
  // Not by spreading, which is slow for a million operations.
  return {
    index: call.index,
    process: call.process,
    f: call.f,
    key: call.key ?? null,
    startNs,
    endNs,
    endIndex: answer?.index ?? null,
    outcome: answer?.type ?? 'info',
    input: call.value,
    output: answer?.value,
    error: answer?.error ?? null,
    node: answer?.node ?? null,
    logIndex: answer?.logIndex ?? null,
    term: answer?.term ?? null,
  };
}

/**
 * The operations of a run, in the order of their calls. The checker's pairing is not enough for
 * them: it drops the node that answered, and the error of an `info`.
 */
export function operationsOf(events: readonly HistoryEvent[]): ReportedOperation[] {
  return pairEvents(events)
    .map(({ call, answer }) =>
      reportOperation(call, answer, timeOf(call), answer && timeOf(answer)),
    )
    .sort((a, b) => a.startNs - b.startNs || a.index - b.index);
}

/** The operations of any other history, which the checker has paired. */
export function reportedOperations({ table, clock, givenUpAt }: Paired): ReportedOperation[] {
  const unit = clock === 'time' ? 1 : EVENT_NS;
  return Array.from(table, (operation) => {
    const { id, process, f, key, input, output, outcome, callAt, returnAt, logIndex, term } =
      operation;
    const endAt = Number.isFinite(returnAt) ? returnAt : givenUpAt?.get(id);
    const type = outcome === 'mismatch' ? 'fail' : outcome;
    const error = outcome === 'mismatch' ? 'mismatch' : operation.error;
    return reportOperation(
      { index: id, process, f, key, value: input },
      { type, value: output, error, logIndex, term },
      callAt * unit,
      endAt === undefined ? null : endAt * unit,
    );
  });
}

/** Adds what a custom model calls the operations. */
export function addModelWords(
  operations: readonly ReportedOperation[],
  words: ReadonlyMap<number, ModelWords>,
): readonly ReportedOperation[] {
  if (words.size === 0) return operations;
  return operations.map((operation) => ({ ...operation, text: words.get(operation.index)?.text }));
}
