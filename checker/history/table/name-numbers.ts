const MAX_SCANNED_NAMES = 4;

/** Gives each distinct name a number, from 0, so that a column can store names as integers. */
export class NameNumbers<T> {
  /** All names. A name's number is its index in this array. */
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
 * Returns an interned copy of a string, which V8 can compare by pointer. Using a string as a
 * property name makes V8 intern it, unless it is a number.
 */
export function internString<T>(name: T): T {
  return typeof name === 'string' && !/^\d{1,9}$/.test(name)
    ? (Object.keys({ [name]: null })[0] as T)
    : name;
}
