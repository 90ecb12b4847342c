import type { RecordedEvent } from './event.ts';
import { EventPairing } from './event-pairing.ts';
import { isList } from './json.ts';
import { mergeHistories } from './merged.ts';
import type { Operation } from './operation.ts';
import type { EventWithExtras, Extras, Note, Paired } from './paired.ts';
import { isWithoutAnswers } from './steps.ts';
import {
  allocateColumns,
  type Columns,
  IN_OUTPUT,
  readInput,
  setLogPosition,
  setPadded,
} from './table/columns.ts';
import { NameNumbers } from './table/name-numbers.ts';
import { FAIL, INFO, OK } from './table/outcomes.ts';
import { OperationTable, TableRow } from './table/table.ts';

const MIN_ROWS = 16;
const LOG_STEPS: readonly unknown[] = ['send', ':send', 'poll', ':poll'];

/** Pairs events into a table of operations, without keeping the events. */
export class Pairing extends EventPairing {
  readonly #fs: NameNumbers<string> = new NameNumbers();
  readonly #keys: NameNumbers<string | null> = new NameNumbers();
  readonly #names = { processes: this.processNames, fs: this.#fs.all, keys: this.#keys.all };
  #columns: Columns;
  #rows = 0;
  readonly #notes: Note[] = [];
  readonly #givenUpAt = new Map<number, number>();
  readonly #extras = new Map<number, Extras>();

  /** @param expected an estimate of the number of operations. The table grows as needed. */
  constructor(expected = 0) {
    super(true);
    this.#columns = allocateColumns(Math.max(MIN_ROWS, expected));
  }

  /**
   * Returns the history as operations. Do not add more events afterwards.
   *
   * @throws HistoryError if the events were unsorted, and the times of a process are inconsistent
   */
  get paired(): Paired {
    const paired = {
      table: new OperationTable(this.#rows, this.#columns, this.#names),
      clock: this.clock,
      notes: this.#notes,
      givenUpAt: this.#givenUpAt,
      extras: this.#extras,
    };
    return this.isUnsorted ? mergeHistories([{ history: paired }]) : paired;
  }

  protected override invoke(event: EventWithExtras, process: number): number {
    const row = this.#rows;
    if (row === this.#columns.ids.length) this.#columns = allocateColumns(2 * row, this.#columns);
    const columns = this.#columns;
    columns.ids[row] = this.index;
    columns.processes[row] = process;
    columns.callsAt[row] = this.at;
    columns.returnsAt[row] = Number.POSITIVE_INFINITY;
    columns.eventPositions[row] = this.line - 1;
    columns.fs[row] = this.#fs.intern(event.f);
    columns.keys[row] = this.#keys.intern(event.key ?? null);
    columns.outcomes[row] = INFO;
    columns.inputs[row] = event.value;
    columns.outputs[row] = undefined;
    setLogPosition(this.#columns, row, event);
    if (event.extras !== undefined) this.#addExtras(row, event.extras);
    this.#rows += 1;
    return row;
  }

  protected override note({ f, value }: RecordedEvent): void {
    this.#notes.push({ at: this.at, f, value });
  }

  protected override complete(row: number, event: EventWithExtras, outcome: number): void {
    const columns = this.#columns;
    columns.outcomes[row] = outcome;
    if (outcome === OK) {
      if (isWithoutAnswers(readInput(columns, row), event.value)) columns.inputs[row] = IN_OUTPUT;
      columns.outputs[row] = event.value;
    } else if (isList(event.value) && isList(event.value[0])) {
      if (LOG_STEPS.includes(event.value[0][0])) this.#addExtras(row, { value: event.value });
    }
    if (event.extras !== undefined) this.#addExtras(row, event.extras);
    if (outcome === FAIL && event.error !== undefined) setPadded(columns.errors, row, event.error);
    if (outcome === INFO) this.#givenUpAt.set(columns.ids[row] as number, this.at);
    else columns.returnsAt[row] = this.at;
    setLogPosition(columns, row, event);
  }

  #addExtras(row: number, extras: Extras): void {
    const id = this.#columns.ids[row] as number;
    this.#extras.set(id, { ...this.#extras.get(id), ...extras });
  }

  protected override operationAt(row: number): Operation {
    return new TableRow(this.#columns, this.#names, row);
  }
}
