import { jsonKey, sameJson } from '../../core/history/json.ts';
import { countLeading } from '../../count-leading.ts';
import type { Access, Accesses, Write } from './accesses.ts';
import { groupBy, listRunningMax } from './lists.ts';

type KeyAndValue = Pick<Access, 'key' | 'value'>;

/** The writes of one key. */
interface KeyWrites {
  /** Those that have not failed, in the order of their calls. */
  readonly possible: readonly Write[];
  readonly byValue: ReadonlyMap<unknown, Sources>;
  findLastBefore?: ReturnType<typeof indexByEnd>;
}

/** Finds the writes that an event or a read may show. */
export class WriteIndex {
  readonly #keys = new Map<string, KeyWrites>();

  constructor({ writes }: Accesses) {
    const sorted = writes.toSorted((a, b) => a.callAt - b.callAt);
    for (const [key, ofKey] of groupBy(sorted, (write) => write.key)) {
      const byValue = [...groupBy(ofKey, ({ value }) => jsonKey(value))];
      this.#keys.set(key, {
        possible: ofKey.filter(({ hasFailed }) => !hasFailed),
        byValue: new Map(byValue.map(([value, some]) => [value, new Sources(some)])),
      });
    }
  }

  find({ key, value }: KeyAndValue): Sources | undefined {
    return this.#keys.get(key)?.byValue.get(jsonKey(value));
  }

  /** The only write that can have left this value. A key also begins as null. */
  findSource(read: KeyAndValue): Write | undefined {
    return read.value === null ? undefined : this.find(read)?.only;
  }

  /**
   * The same for a read. If it finds nothing after a write was done, a delete has come between
   * them.
   */
  findSourceOfRead(read: Access): Write | undefined {
    if (read.value !== null) return this.findSource(read);
    const previous = this.#findLastBefore(read);
    if ((previous?.value ?? null) === null) return undefined;
    const deletes = this.find(read)?.search(previous?.callAt ?? 0, read.returnAt);
    return deletes?.count === 1 ? deletes.earliest : undefined;
  }

  /** How many writes of a key may have happened by this time. */
  countUntil(key: string, untilAt: number): number {
    return countBegun(this.#keys.get(key)?.possible ?? [], untilAt);
  }

  /**
   * Whether the key may already have had the value of this write, as when a missing key is deleted.
   */
  mayChangeNothing(write: Write): boolean {
    if (write.from !== undefined) return sameJson(write.from, write.value);
    const previous = this.#findLastBefore(write);
    if (previous === undefined && write.value === null) return true;
    return this.find(write)?.search(previous?.callAt ?? -Infinity, write.returnAt).count === 2;
  }

  /** Of the writes of its key that had returned before an operation, the one that began last. */
  #findLastBefore({ key, callAt }: Access): Write | undefined {
    const ofKey = this.#keys.get(key);
    if (ofKey === undefined) return undefined;
    ofKey.findLastBefore ??= indexByEnd(ofKey.possible, ({ returnAt }) => returnAt);
    return ofKey.findLastBefore(callAt);
  }
}

/** The writes of one value to one key. */
export class Sources {
  /** One that has not failed, if there is any. */
  readonly first: Write;
  /** Those that have not failed, in the order of their calls. */
  readonly possible: readonly Write[];
  #byPosition: ReadonlyMap<unknown, readonly Write[]> | undefined;
  /** For each of them: the latest and the second latest return so far. */
  #returns: readonly [latest: number[], second: number[]] | undefined;

  constructor(writes: readonly [Write, ...Write[]]) {
    this.possible = writes.filter(({ hasFailed }) => !hasFailed);
    this.first = this.possible[0] ?? writes[0];
  }

  get only(): Write | undefined {
    return this.possible.length === 1 ? this.first : undefined;
  }

  /** The first one whose answer had this position, or none. */
  findByPosition(position: unknown): Write | undefined {
    this.#byPosition ??= groupBy(this.possible, (write) => write.position);
    return this.#byPosition.get(position)?.[0];
  }

  /**
   * Counts up to two that may have taken effect between these times.
   *
   * @returns also the earliest of them, or else a write that is close
   */
  search(fromAt: number, untilAt: number): { readonly count: number; readonly earliest: Write } {
    this.#returns ??= listReturns(this.possible);
    const last = countBegun(this.possible, untilAt) - 1;
    const [latest] = this.#returns;
    const at = countLeading(last, (i) => (latest[i] as number) < fromAt);
    return {
      count: last < 0 ? 0 : this.#returns.filter((all) => (all[last] as number) >= fromAt).length,
      earliest: this.possible[at] ?? this.first,
    };
  }
}

function countBegun(writes: readonly Write[], untilAt: number): number {
  return countLeading(writes.length, (i) => (writes[i] as Write).callAt <= untilAt);
}

function listReturns(writes: readonly Write[]): [latest: number[], second: number[]] {
  const latest = listRunningMax(writes.map(({ returnAt }) => returnAt));
  // NaN stands for no second write: it is not later than any time.
  const losers = writes.map(({ returnAt }, i) => Math.min(returnAt, latest[i - 1] ?? Number.NaN));
  return [latest, [Number.NaN, ...listRunningMax(losers.slice(1))]];
}

/**
 * Returns a function that finds, of the writes that were done before a time, the one that began
 * last.
 */
export function indexByEnd(writes: readonly Write[], getDoneAt: (write: Write) => number) {
  const sorted = writes.toSorted((a, b) => getDoneAt(a) - getDoneAt(b));
  const doneAt = sorted.map(getDoneAt);
  for (const [i, write] of sorted.entries()) {
    const previous = sorted[i - 1];
    if (previous !== undefined && previous.callAt > write.callAt) sorted[i] = previous;
  }
  return (time: number): Write | undefined =>
    sorted[countLeading(sorted.length, (i) => (doneAt[i] as number) < time) - 1];
}
