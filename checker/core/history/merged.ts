import { restoreTime } from './event-order.ts';
import { HistoryError } from './history-error.ts';
import type { Operation } from './operation.ts';
import type { Extras, Paired } from './paired.ts';
import { allocateColumns, type Columns, setLogPosition, setPadded } from './table/columns.ts';
import { NameNumbers } from './table/name-numbers.ts';
import { outcomeNumber } from './table/outcomes.ts';
import { OperationTable } from './table/table.ts';

/** One of the histories to merge, such as the file of one client. */
export interface HistoryPart {
  readonly history: Paired;
  /** The nanoseconds to add to this history's times when merging. Default: 0. */
  readonly startsAt?: number;
  /** The total number of events in the histories before this one. Default: 0. */
  readonly eventsBefore?: number;
  /**
   * This history's name, used to keep process names unique. If an earlier history also has a
   * process 0, the one in this history becomes `0 of <name>`.
   */
  readonly name?: string;
}

/**
 * Merges several histories into one, sorted by call time. They must use the same clock. A return
 * and a call in the same nanosecond count as concurrent.
 *
 * Each operation gets a new id: the index that its `invoke` would have if the histories were
 * concatenated.
 *
 * @throws HistoryError if a process has overlapping operations, or if its times decrease
 */
export function mergeHistories(parts: readonly HistoryPart[]): Paired {
  const length = parts.reduce((sum, { history }) => sum + history.table.length, 0);
  const columns = allocateColumns(length);
  const fs = new NameNumbers<string>();
  const keys = new NameNumbers<string | null>();
  const clients = new Clients();
  const givenUpAt = new Map<number, number>();
  const extras = new Map<number, Extras>();
  let row = 0;
  for (const { history, startsAt = 0, eventsBefore = 0, name } of parts) {
    clients.beginPart(name);
    for (let position = 0; position < history.table.length; position++) {
      const operation = history.table.at(position);
      const event = eventsBefore + history.table.lineOf(position) - 1;
      columns.ids[row] = event;
      columns.eventPositions[row] = event;
      columns.callsAt[row] = startsAt + restoreTime(operation.callAt);
      columns.returnsAt[row] = startsAt + restoreTime(operation.returnAt);
      columns.processes[row] = clients.intern(operation.process);
      columns.fs[row] = fs.intern(operation.f);
      columns.keys[row] = keys.intern(operation.key);
      copyAnswer(operation, columns, row);
      clients.checkTimes(columns, row, operation);
      const endAt = history.givenUpAt?.get(operation.id);
      if (endAt !== undefined) givenUpAt.set(event, startsAt + restoreTime(endAt));
      const extra = history.extras?.get(operation.id);
      if (extra !== undefined) extras.set(event, extra);
      row += 1;
    }
  }
  const notes = parts.flatMap(({ history, startsAt = 0 }) =>
    (history.notes ?? []).map((note) => ({ ...note, at: startsAt + restoreTime(note.at) })),
  );
  const first = shiftToZero(columns);
  const names = { processes: clients.names, fs: fs.all, keys: keys.all };
  const table = new OperationTable(length, columns, names).pick(sortRowsByTime(columns.callsAt));
  for (const [id, at] of givenUpAt) givenUpAt.set(id, at - first);
  const shifted = notes.map((note) => ({ ...note, at: note.at - first }));
  shifted.sort((a, b) => a.at - b.at);
  return { table, clock: 'time', notes: shifted, givenUpAt, extras, shiftNs: Math.abs(first) };
}

function copyAnswer(operation: Operation, columns: Columns, row: number): void {
  const { input, output, outcome, error } = operation;
  columns.inputs[row] = input;
  columns.outputs[row] = output;
  columns.outcomes[row] = outcomeNumber(outcome);
  if (error !== undefined) setPadded(columns.errors, row, error);
  setLogPosition(columns, row, operation);
}

/** Numbers the processes of the merged history, and checks that no process goes back in time. */
class Clients {
  readonly #names = new NameNumbers<string>();
  /** The processes of the histories that have been merged so far. */
  readonly #taken = new Set<number | string>();
  /** Maps each process of the current input history to its number in the merged history. */
  #numbers = new Map<number | string, number>();
  #part: string | undefined;
  /** When the last operation of each process returned. */
  readonly #returnsAt = new Map<number, number>();

  get names(): readonly string[] {
    return this.#names.all;
  }

  beginPart(name: string | undefined): void {
    for (const process of this.#numbers.keys()) this.#taken.add(process);
    this.#numbers = new Map();
    this.#part = name;
  }

  intern(process: number | string): number {
    const known = this.#numbers.get(process);
    if (known !== undefined) return known;
    const isOther = this.#part !== undefined && this.#taken.has(process);
    const name = isOther ? `${process} of ${this.#part}` : process;
    const number = typeof name === 'number' ? name : ~this.#names.intern(name);
    this.#numbers.set(process, number);
    return number;
  }

  checkTimes(columns: Columns, row: number, { process, f }: Operation): void {
    const number = columns.processes[row] as number;
    const callAt = columns.callsAt[row] as number;
    const returnAt = columns.returnsAt[row] as number;
    const before = this.#returnsAt.get(number) ?? Number.NEGATIVE_INFINITY;
    this.#returnsAt.set(number, returnAt);
    if (before <= callAt && callAt <= returnAt) return;
    const line = (columns.eventPositions[row] as number) + 1;
    const id = columns.ids[row] as number;
    const what =
      callAt > returnAt
        ? `${f} of process ${process} returns at ${returnAt} ns, before its call at ${callAt} ns`
        : `process ${process} invokes ${f} at ${callAt} ns, before its last operation returned at ${before} ns`;
    const fix =
      'expected the times of a process never to decrease; several clients need different processes, or files that are checked with --merge';
    throw new HistoryError(line, id, `${what}; ${fix}`);
  }
}

/**
 * Shifts all times so that none is negative. In an unsorted file, an event gets a negative time if
 * it happened before the event on the first line.
 *
 * @returns the earliest time before the shift, or 0 if no time was negative
 */
function shiftToZero({ callsAt, returnsAt }: Columns): number {
  const first = callsAt.reduce((min, at) => Math.min(min, at), 0);
  if (first === 0) return 0;
  for (let row = 0; row < callsAt.length; row++) {
    callsAt[row] = (callsAt[row] as number) - first;
    returnsAt[row] = (returnsAt[row] as number) - first;
  }
  return first;
}

/** Returns the row numbers, sorted by time. */
function sortRowsByTime(times: Float64Array): Int32Array {
  // The rows are nearly sorted. For such input, a plain array sorts faster than a typed array.
  const rows = Array.from(times, (_, row) => row);
  return Int32Array.from(rows.sort((a, b) => (times[a] as number) - (times[b] as number)));
}
