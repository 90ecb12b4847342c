import type { HistoryEvent } from './event.ts';
import { EventOrder } from './event-order.ts';
import type { ClockKind, Operation } from './operation.ts';
import { NameNumbers } from './table/name-numbers.ts';
import { FAIL, INFO, MISMATCH, OK } from './table/outcomes.ts';

/** Process numbers below this limit index an array. Larger ones are kept in a `Map`. */
const MAX_TABLE_SIZE = 1 << 20;
const FIRST_SIZE = 64;
const RETIRED = -1;

/**
 * Pairs invocations with completions, event by event, and refuses events that contradict earlier
 * ones. A subclass stores the operations, and identifies each by a number: its `row`.
 */
export abstract class EventPairing {
  readonly #order: EventOrder;
  readonly #processes: Processes = new Processes();
  /** Maps each crashed process to the index of its `info` event, for error messages. */
  readonly #infos = new Map<number, number>();
  readonly #processNames: NameNumbers<string> = new NameNumbers();

  /**
   * @param canSort whether to accept events out of time order. The subclass must then sort them.
   */
  constructor(canSort: boolean) {
    this.#order = new EventOrder((process) => this.#openCallAt(process), canSort);
  }

  /** Stores a newly invoked operation, and returns its row. */
  protected abstract invoke(event: HistoryEvent, process: number): number;

  /** Stores the completion of the operation in `row`. `outcome` is an index into `OUTCOMES`. */
  protected abstract complete(row: number, event: HistoryEvent, outcome: number): void;

  /** Called for each nemesis event. */
  protected note(_event: HistoryEvent): void {}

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

  /** The processes that are strings, such as `alice`, and not numbers. */
  protected get processNames(): readonly string[] {
    return this.#processNames.all;
  }

  /** @throws HistoryError if the event contradicts the format or an earlier event */
  add(event: HistoryEvent): void {
    this.#order.check(event);
    this.#pair(event);
  }

  /** Like `add`, for an event whose fields are already known to have the right types. */
  addShaped(event: HistoryEvent): void {
    this.#order.checkShaped(event);
    this.#pair(event);
  }

  #pair(event: HistoryEvent): void {
    if (event.process === 'nemesis') return this.note(event);
    const process = this.#getProcessNumber(event.process);
    const row = this.#processes.getRow(process);
    if (event.type === 'invoke') {
      if (row !== Processes.FREE) this.#refuseInvoke(event, process, row);
      this.#processes.open(process, this.invoke(event, process));
      return;
    }
    if (row < 0) {
      const problem = `process ${event.process} completes ${event.f} without a call`;
      this.#order.refuse(event, `${problem}; expected its invoke before`);
    }
    const { id, f, key } = this.operationAt(row);
    if (f !== event.f || key !== (event.key ?? null)) {
      const [actual, expected] = [
        describeTarget(event.f, event.key ?? null),
        describeTarget(f, key),
      ];
      this.#order.refuse(event, `completes ${actual}; expected ${expected}, as in invoke ${id}`);
    }
    const outcome = readOutcome(event);
    this.complete(row, event, outcome);
    if (outcome !== INFO) return this.#processes.close(process);
    this.#processes.retire(process);
    this.#infos.set(process, event.index);
  }

  #getProcessNumber(process: number | string): number {
    // Named processes get the numbers -1, -2, …, so they cannot collide with numbered ones.
    return typeof process === 'number' ? process : ~this.#processNames.intern(process);
  }

  #openCallAt(process: number | string): number | undefined {
    const row = this.#processes.getRow(this.#getProcessNumber(process));
    return row < 0 ? undefined : this.operationAt(row).callAt;
  }

  #refuseInvoke(event: HistoryEvent, process: number, row: number): never {
    if (row < 0) {
      const info = this.#infos.get(process);
      const problem = `process ${event.process} is used again after its info of event ${info}`;
      const fix = 'after an info, the client must continue as a new process';
      return this.#order.refuse(event, `${problem}; ${fix}`);
    }
    const { id, f } = this.operationAt(row);
    const problem = `process ${event.process} invokes ${event.f} while its ${f} of event ${id} is open`;
    return this.#order.refuse(event, `${problem}; expected the completion of that one first`);
  }
}

/** Returns the event's outcome as an index into `OUTCOMES`. */
function readOutcome({ type, f, error }: HistoryEvent): number {
  if (type === 'ok') return OK;
  if (type === 'info') return INFO;
  return f === 'cas' && error === 'mismatch' ? MISMATCH : FAIL;
}

function describeTarget(f: string, key: string | null): string {
  return key === null ? f : `${f} of key ${JSON.stringify(key)}`;
}

/**
 * Tracks the pending operation of each process. After an `info`, a process is marked as retired: it
 * must not be used again. Every event needs a lookup, so this class uses a typed array for speed.
 */
export class Processes {
  /** A special row number, which means that the process is idle. */
  static readonly FREE = -1;
  /**
   * What each process is doing, indexed by process number. An entry is one of:
   *
   * - 0, if the process is idle.
   * - The row of its pending operation, plus 1.
   * - `RETIRED`, if its last operation crashed.
   */
  #table: Int32Array = new Int32Array(FIRST_SIZE);
  readonly #others = new Map<number, number>();

  /**
   * Returns the row of the process's pending operation. Returns -1 (`FREE`) if the process is idle,
   * and -2 if its last operation crashed.
   */
  getRow(process: number): number {
    return this.#get(process) - 1;
  }

  open(process: number, row: number): void {
    this.#set(process, row + 1);
  }

  close(process: number): void {
    this.#set(process, 0);
  }

  retire(process: number): void {
    this.#set(process, RETIRED);
  }

  #get(process: number): number {
    if (process >= 0 && process < this.#table.length) return this.#table[process] as number;
    return this.#others.get(process) ?? 0;
  }

  #set(process: number, entry: number): void {
    if (process >= this.#table.length && process < MAX_TABLE_SIZE) this.#growTo(process);
    if (process >= 0 && process < this.#table.length) this.#table[process] = entry;
    else this.#others.set(process, entry);
  }

  #growTo(process: number): void {
    const old = this.#table;
    this.#table = new Int32Array(2 ** Math.ceil(Math.log2(process + 1)));
    this.#table.set(old);
  }
}
