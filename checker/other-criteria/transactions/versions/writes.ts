import type { Json } from '../../../core/history/event.ts';
import { type JsonKey, jsonKey, sameJson } from '../../../core/history/json.ts';
import { APPEND, READ, swapNumberAndString } from '../../../core/history/steps.ts';
import { FAIL } from '../../../core/history/table/outcomes.ts';
import { valueText } from '../../../core/history/text.ts';
import { countLeading } from '../../../count-leading.ts';
import type { WrongRead } from '../anomalies.ts';
import type { Key, Transactions } from '../transactions.ts';

/** The state of a key after one transaction has changed it. */
export class KeyVersion {
  /** The writer's row; -1 for the initial state. */
  readonly row: number;
  /** The values that the transaction wrote or appended, in order. */
  readonly values: Json[];
  /** The rows of the transactions whose read returned this version. */
  readonly readers: number[] = [];
  /**
   * The row of a transaction that read this version's values; -1 if none did. For a list, reading
   * [1, 2] also counts for the earlier version [1].
   */
  seenBy = -1;
  /** The versions directly before and after this version; null if no read reveals them. */
  previous: KeyVersion | null = null;
  next: KeyVersion | null = null;

  constructor(row: number, values: Json[]) {
    this.row = row;
    this.values = values;
  }

  precede(next: KeyVersion): void {
    this.next = next;
    next.previous = this;
  }

  /** Returns this version and all versions that are linked after it, in order. */
  chain(): KeyVersion[] {
    const chain: KeyVersion[] = [this];
    for (let version = this.next; version !== null && version !== this; version = version.next)
      chain.push(version);
    return chain;
  }
}

/** The versions of one key, and who wrote each value. */
export class Writes {
  readonly history: Transactions;
  readonly key: number;
  readonly isList: boolean;
  readonly initial: KeyVersion;
  /** The versions, sorted by row: one for each transaction that writes the key, failed or not. */
  readonly versions: KeyVersion[] = [];
  /**
   * Under causal consistency, reads of a list may show its versions in different orders. Each
   * beginning of a read is then a copy of its last version, with `previous` and `readers`.
   */
  readonly branches: KeyVersion[] = [];
  /** A value that was written to this key more than once; undefined if all values are unique. */
  repeated: Json | undefined = undefined;
  readonly #writers = new Map<JsonKey, KeyVersion>();

  constructor(history: Transactions, key: number) {
    const { kind, firstStep } = history.keys[key] as Key;
    const { kinds, rows, values, nextOfKey } = history;
    this.history = history;
    this.key = key;
    this.isList = kind === APPEND;
    this.initial = new KeyVersion(-1, [history.initialValue]);
    let version = this.initial;
    for (let step = firstStep; step >= 0; step = nextOfKey[step] as number) {
      if (kinds[step] === READ) continue;
      const value = values[step] as Json;
      if (version.row === rows[step]) version.values.push(value);
      else {
        version = new KeyVersion(rows[step] as number, [value]);
        this.versions.push(version);
      }
      this.#add(value, version);
    }
  }

  get keyName(): string {
    return this.history.keyName(this.key);
  }

  /** Returns the version that this transaction wrote, or undefined if it does not write the key. */
  versionBy(row: number): KeyVersion | undefined {
    const { versions } = this;
    const version =
      versions[countLeading(versions.length, (at) => (versions[at] as KeyVersion).row < row)];
    return version?.row === row ? version : undefined;
  }

  /** Returns the version in which this value was written, or undefined. Ignores failed writes. */
  findWriter(value: Json): KeyVersion | undefined {
    const version = this.#writers.get(jsonKey(value));
    return version === undefined || this.#hasFailed(version) ? undefined : version;
  }

  /** True if a read of a register returned the value that it had before any write. */
  isInitial(value: Json): boolean {
    // A key that nobody writes is treated as a register, but the client may use it as a list. So a
    // read of `[]` counts as a read of the initial version.
    const isEmptyList =
      this.versions.length === 0 &&
      sameJson(value ?? [], []) &&
      (value !== null || this.history.hasLists);
    return isEmptyList || sameJson(value, this.history.initialValue);
  }

  /** Says why the reads of a key with a `repeated` value cannot be used. */
  describeRepeated(): string {
    const initial = this.isList ? '' : ' (its initial value counts)';
    return `${this.keyName} gets the value ${valueText(this.repeated)} more than once${initial}, so reads cannot identify its writer; write each value only once`;
  }

  /** Reports a list that has an element `count` times, which is once more than it was appended. */
  reportDuplicate(row: number, element: Json, writer: number, count: number): WrongRead {
    const [read, why] =
      count === 2
        ? ['twice', `${this.history.formatName(writer)} appended it only once`]
        : [`${count} times`, `it was appended only ${count - 1} times`];
    const elements = `${valueText(element)} ${read}`;
    return this.reportWrongRead('duplicate append', row, elements, why, writer);
  }

  /** Reports a read of a value that was never written, or was written by a failed transaction. */
  reportUnwritten(row: number, value: Json): WrongRead {
    const failed = this.#writers.get(jsonKey(value));
    if (failed === undefined) {
      const why = `no transaction wrote that${this.#describeTwin(value)}`;
      return this.reportWrongRead('unwritten value', row, valueText(value), why);
    }
    const why = `${this.history.formatName(failed.row)}, which wrote that, failed`;
    return this.reportWrongRead('aborted read (G1a)', row, valueText(value), why, failed.row);
  }

  /** Builds a finding with a sentence of the form `T5 read … from x, but …`. */
  reportWrongRead(
    name: WrongRead['name'],
    row: number,
    read: string,
    why: string,
    other: number = row,
  ): WrongRead {
    const sentence = `${this.history.formatName(row)} read ${read} from ${this.keyName}, but ${why}.`;
    return { name, sentence, rows: [row, other] };
  }

  #describeTwin(value: Json): string {
    const twin = swapNumberAndString(value);
    const writer = twin === undefined ? undefined : this.findWriter(twin);
    if (writer === undefined) return '';
    return `. ${this.history.formatName(writer.row)} wrote the ${typeof twin} ${valueText(twin)}, so the client may have changed its type`;
  }

  /**
   * Records the version in which a value was written. A second write of the same value only sets
   * `repeated`. Failed writes never count as repeats.
   */
  #add(value: Json, version: KeyVersion): void {
    const isTaken =
      this.findWriter(value) !== undefined ||
      (!this.isList && sameJson(value, this.history.initialValue));
    if (!isTaken) this.#writers.set(jsonKey(value), version);
    else if (!this.#hasFailed(version)) this.repeated = value;
  }

  #hasFailed({ row }: KeyVersion): boolean {
    return this.history.table.outcomes[row] === FAIL;
  }
}
