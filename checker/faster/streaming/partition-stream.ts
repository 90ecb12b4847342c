import type { Operation } from '../../core/history/operation.ts';
import { isRecordedId, SubOperationIds } from '../../core/history/sub-operations.ts';
import { Memory } from '../../memory.ts';
import type { StreamContext } from './context.ts';
import { Frontier } from './frontier/frontier.ts';
import type { ReadingSet, StreamedOperation } from './invocations.ts';
import type { ExhaustedBudget, StreamEngine } from './stream-engine.ts';
import { ZonesStream } from './zones/zones-stream.ts';

/** The approximate size of an operation that is queued or kept by an engine. */
const BYTES_PER_OPERATION = 400;
/** The memory budget for rechecking a violation, to see whether an earlier answer is wrong too. */
const FIRST_VIOLATION_BYTES = 2 ** 24;

/** An object's status so far: undecided, refuted, or given up because a budget ran out. */
export type PartitionStatus = 'undecided' | 'refuted' | ExhaustedBudget;

/** Checks the operations on one object while they are recorded. */
export class PartitionStream {
  readonly key: string | null;
  /** The readings that this check is for. They agree about every answer on this object so far. */
  readings: ReadingSet;
  status: PartitionStatus = 'undecided';
  /** How many operations there are, without failed ones. */
  operations = 0;
  /** The number of answers that have been linearized so far. */
  explained = 0;
  /** The first operation whose answer no order explains. */
  violatingOperation: Operation | null = null;
  engine: StreamEngine;
  readonly queue: EventQueue = new EventQueue();
  /**
   * All operations so far, including failed ones, kept to build a counterexample. Becomes null when
   * there are too many to keep.
   */
  past: Operation[] | null = [];
  readonly #context: StreamContext;
  readonly #subOperationIds: SubOperationIds = new SubOperationIds();
  #bytes = 0;

  constructor(key: string | null, context: StreamContext, readings: ReadingSet) {
    this.key = key;
    this.readings = readings;
    this.#context = context;
    this.engine = context.usesZones ? new ZonesStream(context) : new Frontier(context);
  }

  /** Hands some of the readings over to a copy, which continues independently from here. */
  fork(readings: ReadingSet): PartitionStream {
    this.readings &= ~readings;
    const fork = new PartitionStream(this.key, this.#context, readings);
    fork.operations = this.operations;
    fork.explained = this.explained;
    fork.past = this.past && [...this.past];
    fork.queue.copyFrom(this.queue);
    if (this.engine instanceof ZonesStream) fork.#continueFrom(this.engine);
    else {
      const copy = (this.engine as Frontier).copy();
      if (copy === null) fork.giveUp('memory');
      else {
        fork.engine.clear();
        fork.engine = copy;
      }
    }
    return fork;
  }

  addCall(invocation: StreamedOperation): void {
    if (this.status !== 'undecided') return;
    if (!this.#reserveOperation()) return this.giveUp('memory');
    this.queue.addCall(invocation);
  }

  /** Processes an `ok`, `fail` or `info` event: queues the return, if any, and runs the engine. */
  addCompletion(invocation: StreamedOperation): void {
    const { outcome, returnAt } = this.#chooseVariant(invocation).operation;
    if (outcome !== 'fail') this.operations += 1;
    if (this.status !== 'undecided') return;
    if (outcome !== 'fail' && Number.isFinite(returnAt)) this.queue.addReturn(invocation);
    this.advance();
  }

  /** Passes queued events to the engine. Stops at the first call whose outcome is not known yet. */
  advance(): void {
    while (this.status === 'undecided') {
      const event = this.queue.next();
      if (event === null) return;
      const { kind } = event;
      const invocation = this.#chooseVariant(event.invocation);
      // Expand only once: the engine must get the same objects at the call and at the return.
      invocation.expanded ??= this.#expand(invocation.operation);
      for (const operation of invocation.expanded) {
        if (kind === 'call') this.#call(operation);
        else if (this.status === 'undecided') this.#passReturn(operation);
      }
    }
  }

  /** Verifies the part of the order that is still unverified. Call it after the last event. */
  finish(): void {
    if (this.status !== 'undecided') return;
    if (!this.engine.finish() && this.#switchToFrontier()) this.engine.finish();
  }

  giveUp(reason: ExhaustedBudget): void {
    if (this.status !== 'undecided') return;
    this.status = reason;
    this.clear();
  }

  /** Forgets everything and returns the memory to the budget. */
  clear(): void {
    this.past = null;
    this.queue.clear();
    this.engine.clear();
    this.#context.memory.giveBack(this.#bytes);
    this.#bytes = 0;
  }

  #chooseVariant(invocation: StreamedOperation): StreamedOperation {
    return invocation.variants?.find(({ readings }) => readings & this.readings) ?? invocation;
  }

  #expand(operation: Operation): readonly Operation[] {
    const parts = this.#context.model.expand?.(operation) ?? null;
    return parts === null ? [operation] : this.#subOperationIds.assign(operation, parts);
  }

  #call(operation: Operation): void {
    this.past?.push(operation);
    if (operation.outcome === 'fail' || this.#isUnansweredRead(operation)) return;
    if (this.engine.call(operation) || !this.#switchToFrontier()) return;
    this.engine.call(operation);
  }

  #passReturn(operation: Operation): void {
    if (this.#isUnansweredRead(operation)) return;
    const result = this.engine.passReturn(operation);
    if (result === 'refuted') this.#refute(operation);
    else if (result === 'explained' || result === 'undecidable') {
      if (isRecordedId(operation.id)) this.explained += 1;
      if (result === 'undecidable') this.#switchToFrontier();
      this.#releaseMemory();
    } else this.giveUp(result);
  }

  /** True for an info read. It imposes no constraint, so the engine never gets it. */
  #isUnansweredRead(operation: Operation): boolean {
    return operation.outcome === 'info' && this.#context.model.isPure(operation);
  }

  #refute(operation: Operation): void {
    this.status = 'refuted';
    this.violatingOperation = operation;
    if (!(this.engine instanceof ZonesStream) || !this.engine.hasUncertainCas) return;
    // An earlier cas reported a mismatch, and `ZonesStream` could not tell whether that answer was
    // right. That cas may be the first wrong answer. To find out, check the unverified events again
    // with the general engine, `Frontier`.
    const memory = new Memory(FIRST_VIOLATION_BYTES);
    const { explained, end } = continueWithFrontier(this.engine, { ...this.#context, memory });
    if (end?.result !== 'refuted') return;
    this.violatingOperation = end.operation;
    this.explained += explained;
  }

  /**
   * Switches from the register engine (`ZonesStream`) to the general one (`Frontier`), which
   * replays the events that are not verified yet.
   *
   * @returns true if the frontier explained all of those events
   */
  #switchToFrontier(): boolean {
    if (!(this.engine instanceof ZonesStream)) {
      throw new Error('internal error: a frontier can decide every object');
    }
    return this.#continueFrom(this.engine);
  }

  #continueFrom(zones: ZonesStream): boolean {
    const { frontier, explained, end } = continueWithFrontier(zones, this.#context);
    this.engine.clear();
    this.engine = frontier;
    this.explained += explained;
    if (end?.result === 'refuted') this.#refute(end.operation);
    else if (end !== null) this.giveUp(end.result);
    return end === null;
  }

  #reserveOperation(): boolean {
    if (!this.#context.memory.take(BYTES_PER_OPERATION)) return false;
    this.#bytes += BYTES_PER_OPERATION;
    return true;
  }

  /** Releases the memory of operations that are no longer kept. */
  #releaseMemory(): void {
    const bytes = (this.queue.size + this.engine.size.operations) * BYTES_PER_OPERATION;
    if (bytes >= this.#bytes) return;
    this.#context.memory.giveBack(this.#bytes - bytes);
    this.#bytes = bytes;
  }
}

/**
 * The result of switching engines: a new `Frontier` has replayed the events that `ZonesStream` had
 * not verified yet.
 */
interface Continuation {
  readonly frontier: Frontier;
  /**
   * What to add to the count of explained answers. It is 0 if the replay reached the end. It is -3
   * if three returns that `ZonesStream` had accepted are not explained by the replay.
   */
  readonly explained: number;
  /** Why the replay stopped early, and at which operation. Null if it replayed all events. */
  readonly end: {
    readonly result: 'refuted' | ExhaustedBudget;
    readonly operation: Operation;
  } | null;
}

/** Creates a `Frontier`, and feeds it all events that `zones` has not verified. */
function continueWithFrontier(zones: ZonesStream, context: StreamContext): Continuation {
  const { state, events } = zones.handOver();
  const frontier = new Frontier(context, state);
  let explained = -events.filter(({ kind }) => kind === 'return').length;
  for (const { kind, operation } of events) {
    if (kind === 'call') frontier.call(operation);
    else {
      const result = frontier.passReturn(operation);
      if (result !== 'explained') return { frontier, explained, end: { result, operation } };
      explained += 1;
    }
  }
  return { frontier, explained, end: null };
}

/** A call or a return that the engine has not been given yet. */
interface QueuedEvent {
  readonly kind: 'call' | 'return';
  readonly invocation: StreamedOperation;
}

/**
 * Puts the calls and returns of one object in the order in which an engine needs them. A call and a
 * return with the same time are concurrent, so the call must come first.
 *
 * A call is held back until its completion is known, because an engine needs the answer in advance.
 * All later events wait behind that call. So the queue grows while an operation stays pending.
 */
class EventQueue {
  readonly #events: QueuedEvent[] = [];
  #head = 0;
  /** The returns at the current time. They are held back in case a call has the same time. */
  #returns: StreamedOperation[] = [];
  #time = Number.NEGATIVE_INFINITY;

  get size(): number {
    return this.#events.length - this.#head + this.#returns.length;
  }

  /** Makes this empty queue a copy of another. */
  copyFrom(other: EventQueue): void {
    for (const event of other.#events.slice(other.#head)) this.#events.push(event);
    this.#returns = [...other.#returns];
    this.#time = other.#time;
  }

  /** True if some returns are held back until the clock advances. */
  get hasReturns(): boolean {
    return this.#returns.length > 0;
  }

  addCall(invocation: StreamedOperation): void {
    this.advanceTo(invocation.operation.callAt);
    this.#events.push({ kind: 'call', invocation });
  }

  addReturn(invocation: StreamedOperation): void {
    this.advanceTo(invocation.operation.returnAt);
    this.#returns.push(invocation);
  }

  /**
   * Advances the clock to `time`, and releases the returns that were held back. A return is held
   * back until the clock moves on, because calls with the same time must come first.
   */
  advanceTo(time: number): void {
    if (time <= this.#time) return;
    this.#time = time;
    if (this.#returns.length === 0) return;
    for (const invocation of this.#returns) this.#events.push({ kind: 'return', invocation });
    this.#returns = [];
  }

  /** Removes and returns the next event. Returns null if no event is ready. */
  next(): QueuedEvent | null {
    const event = this.#events[this.#head];
    if (event === undefined || !event.invocation.isCompleted) return null;
    this.#head += 1;
    if (this.#head * 2 > this.#events.length) {
      this.#events.splice(0, this.#head);
      this.#head = 0;
    }
    return event;
  }

  clear(): void {
    this.#events.length = 0;
    this.#head = 0;
    this.#returns.length = 0;
  }
}
