/** Most histories have fewer names of operations than this. */
const MAX_LISTED = 8;

/**
 * Keeps a value for each name of an operation. Every event asks, and a short list beats a `Map`.
 */
export class NameCache<Value extends object | boolean> {
  readonly #listed: { readonly name: string; readonly value: Value }[] = [];
  readonly #all = new Map<string, Value>();
  readonly #create: (name: string) => Value;

  constructor(create: (name: string) => Value) {
    this.#create = create;
  }

  get(name: string): Value {
    const listed = this.#listed;
    for (let at = 0; at < listed.length; at++) {
      const entry = listed[at];
      if (entry?.name === name) return entry.value;
    }
    return this.#all.get(name) ?? this.#add(name);
  }

  #add(name: string): Value {
    const value = this.#create(name);
    this.#all.set(name, value);
    if (this.#listed.length < MAX_LISTED) this.#listed.push({ name, value });
    return value;
  }
}
