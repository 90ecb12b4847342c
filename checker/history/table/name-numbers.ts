const MAX_SCANNED_NAMES = 4;

/** Numbers names from 0. The first few are found by a scan, which is faster than a `Map`. */
export class NameNumbers<T> {
  /** The names, by their numbers. */
  readonly all: T[];
  readonly #numbers = new Map<T, number>();

  /** @param some the initial names, which get the first numbers */
  constructor(some: readonly T[] = []) {
    this.all = [...some];
    for (const [number, name] of some.entries()) this.#numbers.set(name, number);
  }

  intern(name: T): number {
    const { all } = this;
    const few = Math.min(all.length, MAX_SCANNED_NAMES);
    for (let number = 0; number < few; number++) if (all[number] === name) return number;
    return this.#numberAmongMany(name);
  }

  #numberAmongMany(name: T): number {
    const known = this.#numbers.get(name);
    if (known !== undefined) return known;
    this.#numbers.set(name, this.all.length);
    return this.all.push(internString(name)) - 1;
  }
}

/**
 * Returns V8's interned copy of a string, by using it as a property name. V8 compares interned
 * strings by pointer, but a substring of an input line character by character.
 */
function internString<T>(name: T): T {
  return typeof name === 'string' ? (Object.keys({ [name]: null })[0] as T) : name;
}
