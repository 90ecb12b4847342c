/** A program may replace these too. */
const { defineProperty, deleteProperty, getOwnPropertyDescriptor, isExtensible, ownKeys } = Reflect;

type Properties = Map<string | symbol, PropertyDescriptor>;

/**
 * The objects that all programs of a thread share: the global object, the built-in classes and
 * Node's modules. What a program stores in them must not survive its crash, or reach the next seed.
 *
 * A new `vm` context for each start would have its own classes. But then `instanceof Error` and
 * `isDeepStrictEqual` would be false for values from Node's modules, and correct programs would
 * fail.
 */
export class SharedObjects {
  readonly #originals = new Map<object, { properties: Properties; wasExtensible: boolean }>();

  constructor() {
    this.watch(globalThis);
    this.watch(Buffer);
  }

  /** Remembers an object as it is now, with its properties and their prototypes. */
  watch(root: object): void {
    if (this.#originals.has(root)) return;
    for (const { value } of [{ value: root }, ...readProperties(root).values()]) {
      this.#remember(value);
      if (typeof value === 'function') this.#remember(value.prototype);
    }
  }

  /** Undoes all changes. False if that is impossible, for example after `Object.freeze`. */
  restore(): boolean {
    for (const [object, { properties, wasExtensible }] of this.#originals) {
      if (isExtensible(object) !== wasExtensible) return false;
      for (const key of ownKeys(object)) {
        if (!properties.has(key) && !deleteProperty(object, key)) return false;
      }
      for (const [key, original] of properties) {
        if (isSame(getOwnPropertyDescriptor(object, key), original)) continue;
        if (!defineProperty(object, key, original)) return false;
      }
    }
    return true;
  }

  #remember(value: unknown): void {
    const object = Object(value);
    if (object !== value || this.#originals.has(object)) return;
    const wasExtensible = isExtensible(object);
    this.#originals.set(object, { properties: readProperties(object), wasExtensible });
  }
}

function readProperties(object: object): Properties {
  return new Map(ownKeys(object).map((key) => [key, getOwnPropertyDescriptor(object, key) ?? {}]));
}

function isSame(now: PropertyDescriptor | undefined, original: PropertyDescriptor): boolean {
  return (
    now !== undefined &&
    Object.is(now.value, original.value) &&
    now.get === original.get &&
    now.writable === original.writable
  );
}

/** Sets properties without calling their setters, whose effect `restore` could not undo. */
export function replaceProperties(object: object, values: object): void {
  for (const [key, value] of Object.entries(values)) {
    defineProperty(object, key, { value, writable: true, configurable: true });
  }
}
