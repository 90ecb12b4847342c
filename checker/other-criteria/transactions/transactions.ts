import type { Json } from '../../core/history/event.ts';
import { HistoryError } from '../../core/history/history-error.ts';
import { isList, type JsonKey, jsonKey, nameOf, sameJson } from '../../core/history/json.ts';
import type { ClockKind, Operation } from '../../core/history/operation.ts';
import type { Paired } from '../../core/history/paired.ts';
import {
  APPEND,
  areSteps,
  kindOf,
  READ,
  repeats,
  swapNumberAndString,
  type TransactionStep,
  WRITE,
} from '../../core/history/steps.ts';
import { OK } from '../../core/history/table/outcomes.ts';
import type { OperationTable } from '../../core/history/table/table.ts';
import { keyText, valueText } from '../../core/history/text.ts';
import { SINGLE_OPERATIONS_MODEL } from './result.ts';
import { hasSingleOperations, SingleOperations } from './single-operations.ts';

const EXAMPLE = '[["append","x",1],["r","y",null]]';

/** One key of a history of transactions, and how it is used. */
export interface Key {
  readonly name: Json;
  /** How the key is used: `APPEND` (a list), `WRITE` (a register) or `READ` (never written). */
  kind: number;
  readonly firstStep: number;
  lastStep: number;
  writes: number;
}

/**
 * Stores the steps (reads, writes and appends) of all transactions, in one array per field. Reads
 * that got no answer are left out. A transaction is identified by its row in the operation table. A
 * key is identified by its index in `keys`.
 */
export class Transactions {
  readonly table: OperationTable;
  readonly clock: ClockKind;
  /** The initial value of every register. */
  readonly initialValue: Json;
  readonly keys: Key[] = [];
  /**
   * The index of each transaction's first step. The steps of row r run from `firstSteps[r]` to just
   * before `firstSteps[r + 1]`.
   */
  readonly firstSteps: Int32Array;
  /** For each step, the row of the transaction that it belongs to. */
  readonly rows: Int32Array;
  readonly keyNumbers: Int32Array;
  readonly kinds: Uint8Array;
  readonly values: Json[];
  /** For each step, the index of the next step on the same key, or -1 if there is none. */
  readonly nextOfKey: Int32Array;
  readonly hasLists: boolean;
  /** Set if the operations are plain reads, writes and cas, each of which is a transaction. */
  readonly single: SingleOperations | null;
  readonly #areKeysSets: boolean;
  readonly #numbers = new Map<JsonKey, number>();
  #count = 0;

  /** @throws HistoryError if an operation is not a transaction */
  constructor(history: Paired, initialValue: Json) {
    this.single = hasSingleOperations(history.table) ? new SingleOperations(history.table) : null;
    const table = this.single?.table ?? history.table;
    this.table = table;
    this.clock = history.clock;
    this.initialValue = initialValue;
    let most = 0;
    for (let row = 0; row < table.length; row++) most += this.#getSteps(table.at(row), row).length;
    this.firstSteps = new Int32Array(table.length + 1);
    this.rows = new Int32Array(most);
    this.keyNumbers = new Int32Array(most);
    this.kinds = new Uint8Array(most);
    this.values = new Array(most);
    this.nextOfKey = new Int32Array(most).fill(-1);
    this.#areKeysSets = !this.isSingle && !this.#areKeysLabels();
    for (let row = 0; row < table.length; row++) {
      const operation = table.at(row);
      for (const step of this.#getSteps(operation, row)) {
        const kind = this.isSingle ? kindOf(step) : this.#checkStep(row, operation, step);
        if (kind !== undefined) this.#add(row, operation, step as TransactionStep, kind);
      }
      this.firstSteps[row + 1] = this.#count;
    }
    this.hasLists = this.keys.some(({ kind }) => kind === APPEND);
    if (this.hasLists && this.model !== 'rw-register' && !sameJson(initialValue ?? [], [])) {
      const { firstStep } = this.keys.find(({ kind }) => kind === APPEND) as Key;
      const problem = `lists start empty, so the initial value ${valueText(initialValue)} does not apply`;
      const fix =
        'leave it out, and begin the history with a transaction that appends what they held';
      this.refuse(this.rows[firstStep] as number, `${problem}; ${fix}`);
    }
  }

  /**
   * True if an event's `key` field only repeats a key from its steps, as in `"key":"x"` with
   * `[["r","x",null]]`. False for `jepsen.independent` histories. There, x in an event with
   * `"key":1` and x in an event with `"key":2` are different objects.
   */
  #areKeysLabels(): boolean {
    for (let row = 0; row < this.table.length; row++) {
      const operation = this.table.at(row);
      const { key } = operation;
      if (key === null) break;
      const steps = operation.output ?? operation.input;
      if (areSteps(steps) && steps.every((step) => nameOf(step[1]) !== key)) return false;
    }
    return true;
  }

  get isSingle(): boolean {
    return this.single !== null;
  }

  /** Elle's name for this kind of history, or the model of single operations. */
  get model(): string {
    if (this.isSingle) return SINGLE_OPERATIONS_MODEL;
    return this.keys.some(({ kind }) => kind === WRITE) ? 'rw-register' : 'list-append';
  }

  /** Names a transaction by its invoke event: `T12` was called in event 12. */
  formatName(row: number): string {
    return `T${this.table.ids[row]}`;
  }

  keyName(key: number): string {
    const { name } = this.keys[key] as Key;
    if (this.isSingle) return keyText(name as string | null);
    // If the history has both the keys 1 and "1", quote the string to distinguish them.
    const hasTwin =
      typeof name === 'string' && this.#numbers.has(swapNumberAndString(name) ?? Number.NaN);
    return hasTwin ? `key ${valueText(name)}` : keyText(nameOf(name));
  }

  /** Returns the positions of a transaction's reads or writes of a key, in its list of steps. */
  findSteps(row: number, key: number, areReads: boolean): number[] {
    const operation = this.table.at(row);
    return (this.#getSteps(operation, row) as readonly TransactionStep[]).flatMap((step, at) => {
      const isOfKey = this.#numbers.get(jsonKey(this.#nameKey(operation, step))) === key;
      return isOfKey && (kindOf(step) === READ) === areReads ? at : [];
    });
  }

  /** Throws a HistoryError that points at the transaction in this row. */
  refuse(row: number, problem: string): never {
    throw new HistoryError(this.table.lineOf(row), this.table.at(row).id, problem);
  }

  /** Returns the steps of the `invoke` event, or undefined if the `ok` event has the same steps. */
  #getInvokedSteps(operation: Operation, row: number): Json | undefined {
    return this.table.repeatsInput(row) ? undefined : operation.input;
  }

  #getSteps(operation: Operation, row: number): readonly Json[] {
    if (this.single !== null) {
      const problem = this.single.findProblem(operation);
      return problem === null ? this.single.getSteps(row) : this.refuse(row, problem);
    }
    const { f, output } = operation;
    const input = this.#getInvokedSteps(operation, row);
    const steps = output ?? input;
    if (!isList(steps)) {
      // Some Jepsen tests create their tables in an `init` operation, which has no steps.
      if (f === 'init' && (steps ?? null) === null) return [];
      const problem = `expected the value of ${f} to be the steps of a transaction, such as ${EXAMPLE}`;
      return this.refuse(row, `${problem}, got ${valueText(steps)}`);
    }
    if (isList(input) && input.length > steps.length) {
      const problem = `expected the ok of ${f} to repeat all ${input.length} steps of its invoke`;
      return this.refuse(row, `${problem}, got ${valueText(steps)}`);
    }
    return steps;
  }

  /** Returns the kind of a step, or undefined for a read that got no answer. */
  #checkStep(row: number, operation: Operation, step: Json): number | undefined {
    const kind = kindOf(step);
    if (kind === undefined) {
      this.refuse(
        row,
        `expected a step with r, w or append, a key and a value, got ${valueText(step)}`,
      );
    }
    const value = (step as TransactionStep)[2];
    if (kind === READ && this.table.outcomes[row] !== OK) return undefined;
    if (kind === READ && (value === undefined || !operation.output)) {
      this.refuse(row, `expected the ok of ${operation.f} to repeat its steps with what they read`);
    }
    const input = this.#getInvokedSteps(operation, row);
    if (isList(input) && operation.output) {
      const asked = input[this.#count - (this.firstSteps[row] as number)];
      if (asked !== undefined && !repeats(step as TransactionStep, kind, asked)) {
        const problem = `expected the ok to repeat ${valueText(asked)} of its invoke`;
        this.refuse(row, `${problem}, got ${valueText(step)}`);
      }
    }
    return kind;
  }

  #nameKey(operation: Operation, step: TransactionStep): Json {
    return this.#areKeysSets ? [operation.key, step[1]] : step[1];
  }

  #add(row: number, operation: Operation, step: TransactionStep, kind: number): void {
    const name = this.#nameKey(operation, step);
    const at = this.#count++;
    let number = this.#numbers.get(jsonKey(name));
    if (number === undefined) {
      number =
        this.keys.push({ name, kind, firstStep: at, lastStep: at, writes: Number(kind !== READ) }) -
        1;
      this.#numbers.set(jsonKey(name), number);
    } else this.#continueKey(number, at, kind, row);
    this.rows[at] = row;
    this.keyNumbers[at] = number;
    this.kinds[at] = kind;
    this.values[at] = step[2];
  }

  #continueKey(number: number, step: number, kind: number, row: number): void {
    const key = this.keys[number] as Key;
    this.nextOfKey[key.lastStep] = step;
    key.lastStep = step;
    if (kind !== READ) key.writes += 1;
    if (key.kind === READ) key.kind = kind;
    if (kind === READ || kind === key.kind) return;
    this.refuse(row, `expected ${this.keyName(number)} to get either appends or writes, got both`);
  }
}
