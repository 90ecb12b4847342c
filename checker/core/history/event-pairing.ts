import type { RecordedEvent } from './event.ts';
import { EventOrder } from './event-order.ts';
import type { ClockKind, Operation } from './operation.ts';
import { NameNumbers } from './table/name-numbers.ts';
import { FAIL, INFO, MISMATCH, OK } from './table/outcomes.ts';

const IDLE = -1;

/**
 * Pairs invocations with completions, event by event, and refuses events that contradict earlier
 * ones. A subclass stores the operations, and identifies each by a number: its `row`.
 */
export abstract class EventPairing {
  readonly #order: EventOrder;
  /**
   * What each process is doing, by `toSlot`: the row of its pending operation, or `IDLE`. After an
   * `info` it is `IDLE - 1 - index` of that event. Every event needs this, and a `Map` is slower.
   */
  readonly #states: number[] = [];
  readonly #processNames: NameNumbers<string> = new NameNumbers();

  /**
   * @param canSort whether to accept events out of time order. The subclass must then sort them.
   */
  constructor(canSort: boolean) {
    this.#order = new EventOrder((process) => this.#openCallAt(process), canSort);
  }

  /** Stores a newly invoked operation, and returns its row. */
  protected abstract invoke(event: RecordedEvent, process: number): number;

  /** Stores the completion of the operation in `row`. `outcome` is an index into `OUTCOMES`. */
  protected abstract complete(row: number, event: RecordedEvent, outcome: number): void;

  /** Called for each nemesis event. */
  protected note(_event: RecordedEvent): void {}

  protected abstract operationAt(row: number): Operation;

  get clock(): ClockKind {
    return this.#order.hasTimes === true ? 'time' : 'index';
  }

  /** The timestamp of the last event: a time or an index, depending on `clock`. */
  get at(): number {
    return this.#order.at;
  }

  /** True if the events arrived out of time order. */
  get isUnsorted(): boolean {
    return this.#order.isUnsorted;
  }

  /** The position of the last event, from 1. In a JSON Lines file, this is the event's line. */
  protected get line(): number {
    return this.#order.line;
  }

  /** The `index` of the last event, or else its position from 0. */
  protected get index(): number {
    return this.#order.index;
  }

  /** The processes that are strings, such as `alice`, and not numbers. */
  protected get processNames(): readonly string[] {
    return this.#processNames.all;
  }

  /** @throws HistoryError if the event contradicts the format or an earlier event */
  add(event: RecordedEvent): void {
    this.#order.check(event);
    this.#pair(event);
  }

  /** Like `add`, for an event whose fields are already known to have the right types. */
  addShaped(event: RecordedEvent): void {
    this.#order.checkShaped(event);
    this.#pair(event);
  }

  #pair(event: RecordedEvent): void {
    if (event.process === 'nemesis') return this.note(event);
    const process = this.#getProcessNumber(event.process);
    const slot = toSlot(process);
    const row = this.#states[slot] ?? IDLE;
    if (event.type === 'invoke') {
      if (row !== IDLE) this.#refuseInvoke(event, row);
      this.#states[slot] = this.invoke(event, process);
      return;
    }
    if (row < 0) {
      const problem = `process ${event.process} completes ${event.f} without a call`;
      this.#order.refuse(`${problem}; expected its invoke first`);
    }
    const { id, f, key } = this.operationAt(row);
    if (f !== event.f || key !== (event.key ?? null)) {
      const actual = describeTarget(event.f, event.key ?? null);
      const expected = describeTarget(f, key);
      this.#order.refuse(`completes ${actual}; expected ${expected}, as in invoke ${id}`);
    }
    const outcome = readOutcome(event);
    this.complete(row, event, outcome);
    this.#states[slot] = outcome === INFO ? IDLE - 1 - this.index : IDLE;
  }

  #getProcessNumber(process: number | string): number {
    // Named processes get the numbers -1, -2, …, so they cannot collide with numbered ones.
    return typeof process === 'number' ? process : ~this.#processNames.intern(process);
  }

  #openCallAt(process: number | string): number | undefined {
    const row = this.#states[toSlot(this.#getProcessNumber(process))] ?? IDLE;
    return row < 0 ? undefined : this.operationAt(row).callAt;
  }

  #refuseInvoke(event: RecordedEvent, row: number): never {
    if (row < 0) {
      const info = IDLE - 1 - row;
      const problem = `process ${event.process} is used again after its info of event ${info}`;
      const fix = 'after an info, the client must continue as a new process';
      return this.#order.refuse(`${problem}; ${fix}`);
    }
    const { id, f } = this.operationAt(row);
    const problem = `process ${event.process} invokes ${event.f} while its ${f} of event ${id} is open`;
    return this.#order.refuse(`${problem}; expected that operation to complete first`);
  }
}

/** Numbered processes get the even slots, and named ones the odd slots. */
function toSlot(process: number): number {
  return process < 0 ? -2 * process - 1 : 2 * process;
}

/** Returns the event's outcome as an index into `OUTCOMES`. */
function readOutcome({ type, f, error }: RecordedEvent): number {
  if (type === 'ok') return OK;
  if (type === 'info') return INFO;
  return f === 'cas' && error === 'mismatch' ? MISMATCH : FAIL;
}

function describeTarget(f: string, key: string | null): string {
  return key === null ? f : `${f} of key ${JSON.stringify(key)}`;
}
