import type { Memory } from '../memory.ts';

/** In entries. A search of more kinds has room for some of its steps only. */
const MOST = 2 ** 20;
const ENTRIES_PER_KIND = 64;
const BYTES_PER_ENTRY = 12;
/** More kinds than fit into memory. The product with the number of states still is an exact integer. */
const MAX_KINDS = 2 ** 24;

/**
 * The steps that were computed last, for searches with too many kinds of operations to keep all. A new step
 * replaces an old one that has the same place.
 */
export class RecentSteps {
  readonly #mask: number;
  /** The state and the kind, as one number from 1. */
  readonly #from: Float64Array;
  readonly #to: Int32Array;

  constructor(kinds: number, memory: Memory) {
    const wanted = Math.min(MOST, 2 ** Math.ceil(Math.log2(kinds * ENTRIES_PER_KIND)));
    const size = memory.take(wanted * BYTES_PER_ENTRY) ? wanted : 1;
    this.#mask = size - 1;
    this.#from = new Float64Array(size);
    this.#to = new Int32Array(size);
  }

  /** The next state, or the result of `compute` if the step is not known. */
  after(state: number, kind: number, compute: (state: number, kind: number) => number): number {
    const from = state * MAX_KINDS + kind + 1;
    const place = ((Math.imul(state, 0x9e3779b1) ^ Math.imul(kind, 0x85ebca6b)) >>> 7) & this.#mask;
    if (this.#from[place] === from) return this.#to[place] as number;
    const to = compute(state, kind);
    this.#from[place] = from;
    this.#to[place] = to;
    return to;
  }
}
