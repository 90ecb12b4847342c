/** An item that a fault has stopped affecting. */
interface Ended<T, E> {
  readonly item: T;
  /** What the fault did to it. */
  readonly effect: E;
  /** What other faults still do to the item, oldest first. */
  readonly left: readonly E[];
}

/**
 * Knows which faults affect which items, such as nodes or links. Several faults can affect the same
 * item. So healing one partition does not open a link that another one still blocks.
 */
export class Overlaps<T, E> {
  readonly #affected = new Map<string, { readonly item: T; readonly effects: Map<string, E> }>();
  readonly #getName: (item: T) => string;

  /** @param getName must return the same name for equal items */
  constructor(getName: (item: T) => string) {
    this.#getName = getName;
  }

  /** @returns the items that no fault affected before */
  begin(fault: string, items: readonly T[], effect: E): readonly T[] {
    return items.filter((item) => {
      const name = this.#getName(item);
      const affected = this.#affected.get(name);
      if (affected === undefined) {
        this.#affected.set(name, { item, effects: new Map([[fault, effect]]) });
      } else affected.effects.set(fault, effect);
      return affected === undefined;
    });
  }

  /** Ends what `fault` does to these items. Default: to all. */
  end(fault: string, items: readonly T[] = this.listItems(fault)): readonly Ended<T, E>[] {
    return items.flatMap((item) => {
      const name = this.#getName(item);
      const effects = this.#affected.get(name)?.effects;
      const effect = effects?.get(fault);
      if (effects === undefined || effect === undefined) return [];
      effects.delete(fault);
      if (effects.size === 0) this.#affected.delete(name);
      return [{ item, effect, left: [...effects.values()] }];
    });
  }

  /** Ends all that `fault` does. Returns the items that no fault affects any more. */
  free(fault: string): readonly T[] {
    return this.end(fault).flatMap(({ item, left }) => (left.length === 0 ? [item] : []));
  }

  /** The items that a fault affects. */
  listItems(fault: string): readonly T[] {
    const all = [...this.#affected.values()];
    return all.flatMap(({ item, effects }) => (effects.has(fault) ? [item] : []));
  }

  /** The items that any fault affects. */
  listAll(): readonly T[] {
    return [...this.#affected.values()].map(({ item }) => item);
  }

  /** What faults do to an item, oldest first. */
  effectsOn(item: T): readonly E[] {
    return [...(this.#affected.get(this.#getName(item))?.effects.values() ?? [])];
  }

  isAffected(item: T): boolean {
    return this.#affected.has(this.#getName(item));
  }
}
