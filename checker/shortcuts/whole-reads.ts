import { countLeading } from '../engines/count-leading.ts';
import type { Json } from '../history/event.ts';
import { isList, type JsonKey, jsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';

/** A value, and the reads that saw it. */
interface Seen {
  readonly value: Json;
  /**
   * The indices of the reads that saw the value, ascending. A duplicate element repeats its index.
   */
  readonly places: number[];
}

/** For each operation on a value, at most this many concurrent reads are considered. */
const MAX_DURING = 8;

/**
 * Projects reads of a whole set or list onto a single value. Only a few reads matter for a value:
 * those where it appears or disappears, and those during or right after an operation on it.
 */
export class WholeReads {
  readonly #reads: readonly Operation[];
  readonly #seen = new Map<JsonKey, Seen>();

  /** @param reads in the order of their calls */
  constructor(reads: readonly Operation[]) {
    this.#reads = reads;
    for (const [place, { output }] of reads.entries()) {
      for (const value of isList(output) ? output : []) {
        const seen = this.#seen.get(jsonKey(value));
        if (seen === undefined) this.#seen.set(jsonKey(value), { value, places: [place] });
        else seen.places.push(place);
      }
    }
  }

  get values(): Iterable<JsonKey> {
    return this.#seen.keys();
  }

  /**
   * Returns the reads, with their outputs reduced to this value.
   *
   * @param own the other operations on the value. If given, only reads that matter are returned.
   */
  about(key: JsonKey, own?: readonly Operation[]): Operation[] {
    const { value = null, places = [] } = this.#seen.get(key) ?? {};
    const outputs = new Map<number, Json[]>();
    for (const place of places) outputs.set(place, [...(outputs.get(place) ?? []), value]);
    const some = own === undefined ? this.#reads.keys() : this.#decisive(places, own);
    return Array.from(some).flatMap((place) => {
      const read = this.#reads[place];
      return read === undefined ? [] : { ...read, output: outputs.get(place) ?? [] };
    });
  }

  #decisive(places: readonly number[], own: readonly Operation[]): ReadonlySet<number> {
    const some = new Set<number>();
    for (const { callAt, returnAt } of own) {
      const after = this.#firstAfter(returnAt);
      some.add(after);
      for (let place = after - 1; place >= after - MAX_DURING; place--) {
        if ((this.#reads[place]?.returnAt ?? callAt) >= callAt) some.add(place);
      }
    }
    for (const [index, place] of places.entries()) {
      const [before = -1, after = -1] = [places[index - 1], places[index + 1]];
      if (before < place - 1) some.add(place - 1).add(place);
      if (after !== place && after !== place + 1) some.add(place).add(place + 1);
    }
    return some;
  }

  /** Returns the index of the first read that was called after `moment`. */
  #firstAfter(moment: number): number {
    const reads = this.#reads;
    return countLeading(reads.length, (at) => (reads[at] as Operation).callAt <= moment);
  }
}
