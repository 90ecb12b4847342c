import type { RecordedEvent } from '../../core/history/event.ts';
import { EventPairing } from '../../core/history/event-pairing.ts';
import type { Operation, Outcome } from '../../core/history/operation.ts';
import { OUTCOMES } from '../../core/history/table/outcomes.ts';

type Draft = { -readonly [K in keyof Operation]: Operation[K] };

/** An operation of a stream, from its `invoke` event on. */
export interface StreamedOperation {
  /** The operation as known so far. Its outcome is `info` until it completes. */
  operation: Operation;
  /** The line of its `invoke` event, for messages. */
  readonly line: number;
  isCompleted: boolean;
  /**
   * The steps of a compound operation, such as the dequeues of a drain; otherwise `[operation]`.
   * Set after the operation completes.
   */
  expanded?: readonly Operation[];
  /** What the operation is in each reading, if the open readings differ about its answer. */
  variants?: readonly CompletionVariant[];
}

/** A bit set of ways to read the answers of writes: see `Readings`. */
export type ReadingSet = number;

/** A completed operation, as some readings take it. */
export interface CompletionVariant extends StreamedOperation {
  readings: ReadingSet;
}

/** What an event did: it invoked or completed an operation. */
export interface InvocationChange {
  readonly kind: 'invoked' | 'completed';
  readonly invocation: StreamedOperation;
}

/** Pairs events into operations, and keeps only the pending ones. */
export class Invocations extends EventPairing {
  /** The pending operations. An unused entry is null. */
  readonly #rows: (StreamedOperation | null)[] = [];
  readonly #freeRows: number[] = [];
  #change: InvocationChange | null = null;

  constructor() {
    super(false);
  }

  /** The pending operations, in the order of their calls. */
  get open(): StreamedOperation[] {
    return this.#rows.filter((row) => row !== null).sort((a, b) => a.line - b.line);
  }

  /**
   * Processes the next event: starts an operation, or completes a pending one.
   *
   * @returns null for an event of the nemesis
   * @throws HistoryError if the event contradicts the format or an earlier event
   */
  next(event: RecordedEvent): InvocationChange | null {
    this.#change = null;
    this.add(event);
    return this.#change;
  }

  protected override invoke(event: RecordedEvent): number {
    const operation: Operation = {
      id: this.index,
      process: event.process,
      f: event.f,
      key: event.key ?? null,
      input: event.value,
      output: undefined,
      outcome: 'info',
      callAt: this.at,
      returnAt: Number.POSITIVE_INFINITY,
    };
    const invocation = { operation, line: this.line, isCompleted: false };
    const row = this.#freeRows.pop() ?? this.#rows.length;
    this.#rows[row] = invocation;
    this.#change = { kind: 'invoked', invocation };
    return row;
  }

  protected override complete(row: number, event: RecordedEvent, outcome: number): void {
    const invocation = this.#rows[row] as StreamedOperation;
    this.#rows[row] = null;
    this.#freeRows.push(row);
    const draft: Draft = invocation.operation;
    draft.outcome = OUTCOMES[outcome] as Outcome;
    if (draft.outcome !== 'info') draft.returnAt = this.at;
    if (draft.outcome === 'ok') draft.output = event.value;
    if (draft.outcome === 'fail' && event.error !== undefined) draft.error = event.error;
    if (event.logIndex !== undefined) draft.logIndex = event.logIndex;
    if (event.term !== undefined) draft.term = event.term;
    invocation.isCompleted = true;
    this.#change = { kind: 'completed', invocation };
  }

  protected override operationAt(row: number): Operation {
    return (this.#rows[row] as StreamedOperation).operation;
  }
}
