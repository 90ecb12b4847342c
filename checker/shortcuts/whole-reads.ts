import { countLeading } from '../engines/count-leading.ts';
import type { Json } from '../history/event.ts';
import { isList, type JsonKey, jsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';

interface Sightings {
  readonly value: Json;
  /**
   * The indices of the reads that saw the value, in ascending order. A read that saw the value
   * twice is listed twice.
   */
  readonly indices: number[];
}

/** How many reads `about` examines for overlap with one add or remove; there may be many more. */
const MAX_CONCURRENT_READS = 8;

/**
 * Reduces reads of a whole set or list to what they say about one element. For element 7, only a
 * few reads matter: those where 7 appears or disappears, and those that run during or right after
 * an operation such as add(7).
 */
export class WholeReads {
  readonly #reads: readonly Operation[];
  readonly #seen = new Map<JsonKey, Sightings>();

  /** @param reads in the order of their calls */
  constructor(reads: readonly Operation[]) {
    this.#reads = reads;
    for (const [index, { output }] of reads.entries()) {
      for (const value of isList(output) ? output : []) {
        const seen = this.#seen.get(jsonKey(value));
        if (seen === undefined) this.#seen.set(jsonKey(value), { value, indices: [index] });
        else seen.indices.push(index);
      }
    }
  }

  get values(): Iterable<JsonKey> {
    return this.#seen.keys();
  }

  /**
   * Returns the reads, reduced to the element `key`: for element 1, a read of [1, 2] becomes [1].
   *
   * @param own the operations on that element. If given, only two kinds of read are kept: those
   *   during or right after an operation in `own`, and those where the element appears or
   *   disappears.
   */
  about(key: JsonKey, own?: readonly Operation[]): Operation[] {
    const { value = null, indices = [] } = this.#seen.get(key) ?? {};
    const outputs = new Map<number, Json[]>();
    for (const index of indices) outputs.set(index, [...(outputs.get(index) ?? []), value]);
    const some = own === undefined ? this.#reads.keys() : this.#selectRelevantReads(indices, own);
    return Array.from(some).flatMap((index) => {
      const read = this.#reads[index];
      return read === undefined ? [] : { ...read, output: outputs.get(index) ?? [] };
    });
  }

  #selectRelevantReads(indices: readonly number[], own: readonly Operation[]): ReadonlySet<number> {
    const some = new Set<number>();
    for (const { callAt, returnAt } of own) {
      const after = this.#findFirstAfter(returnAt);
      some.add(after);
      for (let index = after - 1; index >= after - MAX_CONCURRENT_READS; index--) {
        if ((this.#reads[index]?.returnAt ?? callAt) >= callAt) some.add(index);
      }
    }
    for (const [i, index] of indices.entries()) {
      const [before = -1, after = -1] = [indices[i - 1], indices[i + 1]];
      if (before < index - 1) some.add(index - 1).add(index);
      if (after !== index && after !== index + 1) some.add(index).add(index + 1);
    }
    return some;
  }

  #findFirstAfter(moment: number): number {
    const reads = this.#reads;
    return countLeading(reads.length, (at) => (reads[at] as Operation).callAt <= moment);
  }
}
