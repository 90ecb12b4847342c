const MAX_SCANNED_NAMES = 4;
/** Interning pays for names that are compared often. A history may have a million others. */
const MAX_INTERNED_NAMES = 100;

const FIRST_SLOTS = 16;

/** Gives each distinct name a number, from 0, so that a column can store names as integers. */
export class NameNumbers<T extends string | null> {
  /** All names. A name's number is its index in this array. */
  readonly all: T[] = [];
  /**
   * A hash table with linear probing. A slot has two entries: a name's number plus 1, and its hash.
   * With many names, a `Map` takes three times as long, because it visits the names themselves.
   */
  #table = new Int32Array(2 * FIRST_SLOTS);

  /** @param some distinct initial names, which get the first numbers */
  constructor(some: readonly T[] = []) {
    for (const name of some) this.intern(name);
  }

  intern(name: T): number {
    const { all } = this;
    const few = Math.min(all.length, MAX_SCANNED_NAMES);
    for (let number = 0; number < few; number++) if (all[number] === name) return number;
    return this.#numberAmongMany(name);
  }

  #numberAmongMany(name: T): number {
    const { all } = this;
    const table = this.#table;
    const hash = hashText(name ?? '');
    const mask = table.length - 2;
    let slot = hash & mask;
    for (; table[slot] !== 0; slot = (slot + 2) & mask) {
      const number = (table[slot] as number) - 1;
      if (table[slot + 1] === hash && all[number] === name) return number;
    }
    table[slot] = all.push(all.length < MAX_INTERNED_NAMES ? internString(name) : name);
    table[slot + 1] = hash;
    if (4 * all.length > table.length) this.#table = doubleTable(table);
    return all.length - 1;
  }
}

function doubleTable(old: Int32Array): Int32Array<ArrayBuffer> {
  const table = new Int32Array(2 * old.length);
  const mask = table.length - 2;
  for (let from = 0; from < old.length; from += 2) {
    if (old[from] === 0) continue;
    const hash = old[from + 1] as number;
    let slot = hash & mask;
    while (table[slot] !== 0) slot = (slot + 2) & mask;
    table[slot] = old[from] as number;
    table[slot + 1] = hash;
  }
  return table;
}

/** FNV-1a, with the high bits folded into the low ones, which choose the slot. */
function hashText(text: string): number {
  let hash = 0x811c9dc5 | 0;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash ^ (hash >>> 15);
}

/**
 * Returns an interned copy of a string, which V8 can compare by pointer. Using a string as a
 * property name makes V8 intern it, unless it is a number.
 */
export function internString<T>(name: T): T {
  return typeof name === 'string' && !/^\d{1,9}$/.test(name)
    ? (Object.keys({ [name]: null })[0] as T)
    : name;
}
