import type { Memory } from '../../memory.ts';

const WORD_BYTES = 4;
const FIRST_CAPACITY = 16;
const NO_ROWS: Int32Array = new Int32Array(0);

/**
 * The search's visited set, like Porcupine's cache. An entry is a "configuration": the index of the
 * next return, the object's state, and a bit mask of the linearized pending operations. Each entry
 * is a row of 32-bit words in one hash table with open addressing.
 *
 * Suppose that configurations A and B differ only in that B has also used up an info write(3).
 * Every order that continues from B also continues from A. We say that A "dominates" B, and B is
 * not added if the set has A.
 *
 * If there is no memory for a larger table, new configurations replace old ones. The search may
 * then visit a configuration again, but it never misses one.
 */
export class ConfigurationSet {
  readonly #memory: Memory;
  /**
   * How many 32-bit words at the start of a row are hashed. The rest of the row is not hashed: it
   * says which info operations are linearized.
   */
  readonly #keyWords: number;
  readonly #width: number;
  readonly #firstCapacity: number;
  #capacity = 0;
  #size = 0;
  #mayGrow = true;
  #rows: Int32Array = NO_ROWS;

  /** @param expected a low estimate of the number of configurations */
  constructor(slotWords: number, infoWords: number, memory: Memory, expected = 0) {
    this.#firstCapacity = Math.max(FIRST_CAPACITY, 2 ** Math.ceil(Math.log2(2 * expected + 1)));
    this.#keyWords = slotWords + 2;
    this.#width = slotWords + infoWords + 2;
    this.#memory = memory;
  }

  /**
   * Adds an entry. Returns false if the set has it already, or has an entry that differs only by
   * using a subset of its info operations.
   */
  add(event: number, state: number, mask: ArrayLike<number>): boolean {
    const isFull = this.#size * 2 >= this.#capacity && !this.#grow();
    if (this.#capacity === 0) return true;
    const home = this.#home(event, state, mask);
    let row = home;
    for (;;) {
      const at = row * this.#width;
      if (this.#rows[at] === 0) break;
      if (this.#isSame(at, event, state, mask)) {
        if (this.#dominates(at, mask)) return false;
        if (this.#isDominated(at, mask)) return this.#put(row, event, state, mask);
      }
      row = (row + 1) & (this.#capacity - 1);
    }
    if (isFull && this.#rows[home * this.#width] !== 0) return this.#put(home, event, state, mask);
    // Keep some rows of the hash table empty: a lookup probes until it finds an empty row.
    if (this.#size * 4 >= this.#capacity * 3) return true;
    this.#size += 1;
    return this.#put(row, event, state, mask);
  }

  /** Removes all configurations and frees their memory. */
  clear(): void {
    this.#memory.giveBack(this.#bytes(this.#capacity));
    this.#rows = NO_ROWS;
    this.#capacity = 0;
    this.#size = 0;
  }

  #put(row: number, event: number, state: number, mask: ArrayLike<number>): true {
    const at = row * this.#width;
    this.#rows[at] = event + 1;
    this.#rows[at + 1] = state;
    for (let i = 0; i < mask.length; i++) this.#rows[at + 2 + i] = mask[i] ?? 0;
    return true;
  }

  #isSame(at: number, event: number, state: number, mask: ArrayLike<number>): boolean {
    if (this.#rows[at] !== event + 1 || this.#rows[at + 1] !== state) return false;
    for (let i = 2; i < this.#keyWords; i++) if (this.#rows[at + i] !== mask[i - 2]) return false;
    return true;
  }

  /**
   * True if every info operation that is linearized in the stored row is also linearized in
   * `mask`.
   */
  #dominates(at: number, mask: ArrayLike<number>): boolean {
    for (let i = this.#keyWords; i < this.#width; i++) {
      if (((this.#rows[at + i] ?? 0) & ~(mask[i - 2] ?? 0)) !== 0) return false;
    }
    return true;
  }

  #isDominated(at: number, mask: ArrayLike<number>): boolean {
    for (let i = this.#keyWords; i < this.#width; i++) {
      if (((mask[i - 2] ?? 0) & ~(this.#rows[at + i] ?? 0)) !== 0) return false;
    }
    return true;
  }

  /**
   * Doubles the hash table. Returns false if the old and the new table do not both fit in memory.
   */
  #grow(): boolean {
    const before = this.#capacity;
    const capacity = Math.max(this.#firstCapacity, before * 2);
    if (!this.#mayGrow || !this.#memory.take(this.#bytes(capacity))) return false;
    const old = this.#rows;
    try {
      this.#rows = new Int32Array(capacity * this.#width);
    } catch {
      // The machine has less memory than the limit allows.
      this.#memory.giveBack(this.#bytes(capacity));
      this.#mayGrow = false;
      return false;
    }
    this.#capacity = capacity;
    const words = before * this.#width;
    for (let at = 0; at < words; at += this.#width) {
      if (old[at] !== 0) this.#move(old, at);
    }
    this.#memory.giveBack(this.#bytes(before));
    return true;
  }

  #move(old: Int32Array, from: number): void {
    let h = mix((old[from] ?? 0) - 1, old[from + 1] ?? 0);
    for (let i = 2; i < this.#keyWords; i++) h = mix(h, old[from + i] ?? 0);
    let row = this.#hashToRow(h);
    while (this.#rows[row * this.#width] !== 0) row = (row + 1) & (this.#capacity - 1);
    const at = row * this.#width;
    for (let i = 0; i < this.#width; i++) this.#rows[at + i] = old[from + i] ?? 0;
  }

  #home(event: number, state: number, mask: ArrayLike<number>): number {
    let h = mix(event, state);
    for (let i = 0; i < this.#keyWords - 2; i++) h = mix(h, mask[i] ?? 0);
    return this.#hashToRow(h);
  }

  #hashToRow(h: number): number {
    return (h ^ (h >>> 15)) & (this.#capacity - 1);
  }

  #bytes(capacity: number): number {
    return capacity * this.#width * WORD_BYTES;
  }
}

function mix(h: number, word: number): number {
  const product = Math.imul(h ^ Math.imul(word, 0x85ebca6b), 0x9e3779b1);
  return product ^ (product >>> 16);
}
