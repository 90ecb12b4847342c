const MAX_SCANNED_NAMES = 4;

/**
 * Assigns a number to each name, starting at 0. A lookup first scans the first few names, which is
 * faster than using the `Map`.
 */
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
 * Returns V8's interned copy of a string, by using the string as a property name. Interned strings
 * are fast to compare, because V8 compares their pointers. A substring of an input line would be
 * compared character by character.
 */
function internString<T>(name: T): T {
  return typeof name === 'string' ? (Object.keys({ [name]: null })[0] as T) : name;
}
