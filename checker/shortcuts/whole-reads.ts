import { countLeading } from '../engines/count-leading.ts';
import type { Json } from '../history/event.ts';
import { isList, type JsonKey, jsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';

/** How often reads saw a value. */
interface Seen {
  readonly value: Json;
  /**
   * The places of the reads that saw it, in their order. A read that saw it twice is there twice.
   */
  readonly places: number[];
}

/** How many reads are taken that may have been answered while an operation was running. */
const MAX_DURING = 8;

/**
 * What reads of a whole set or list say about one value. If there are many reads, few of them
 * matter for a value: those next to a change of what they saw, and those during and after an
 * operation on it.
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
   * The reads, with nothing but this value in their answers.
   *
   * @param own other operations on the value; undefined for all reads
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

  /** The place of the first read that was called after a moment. */
  #firstAfter(moment: number): number {
    const reads = this.#reads;
    return countLeading(reads.length, (at) => (reads[at] as Operation).callAt <= moment);
  }
}
