/** Anything that happened at a time on the run's clock. */
interface Timed {
  readonly atNs: number;
}

/** How much of a list a page can hold. */
export interface PageBudget<T> {
  readonly count: number;
  /** Of all items together, in the unit of `measure`. */
  readonly size?: number;
  readonly measure?: (item: T) => number;
}

/** The items that were kept, in the order of time. */
export interface Kept<T> {
  readonly items: readonly T[];
  /** The time that they cover. Undefined if nothing is missing. */
  readonly span: readonly [fromNs: number, toNs: number] | undefined;
}

/** Causes come first, so an excerpt reaches this many times as far back as it reaches ahead. */
const BACKWARD_FACTOR = 4;

/** Keeps the items that are nearest to a moment, within a budget. They may come in any order. */
export class Excerpt<T extends Timed> {
  readonly #focusNs: number;
  readonly #budget: PageBudget<T>;
  readonly #onDrop: (item: T) => void;
  #items: T[] = [];
  #size = 0;
  /** Items at this distance or further do not fit. */
  #limit = Number.POSITIVE_INFINITY;
  /** Set if a file has lost what came before this time. */
  #firstNs: number | undefined;

  /** @param onDrop called with each added item that is not kept */
  constructor(focusNs: number, budget: PageBudget<T>, onDrop: (item: T) => void = () => {}) {
    this.#focusNs = focusNs;
    this.#budget = budget;
    this.#onDrop = onDrop;
  }

  /** False if an item of this time would be dropped, so that it need not be made. */
  wants(atNs: number): boolean {
    return this.#findDistance(atNs) < this.#limit;
  }

  add(item: T): void {
    if (!this.wants(item.atNs)) return this.#onDrop(item);
    const { count, size = Number.POSITIVE_INFINITY, measure } = this.#budget;
    this.#items.push(item);
    this.#size += measure?.(item) ?? 0;
    if (this.#items.length > 2 * count || this.#size > 2 * size) this.#prune();
  }

  /** Notes that the records before this time are incomplete. */
  beginAt(atNs: number): void {
    this.#firstNs = Math.max(atNs, this.#firstNs ?? atNs);
  }

  finish(): Kept<T> {
    this.#prune();
    const items = this.#items.sort((a, b) => a.atNs - b.atNs);
    const [first, last] = [items[0], items.at(-1)];
    const isWhole = this.#limit === Number.POSITIVE_INFINITY && this.#firstNs === undefined;
    if (isWhole || first === undefined || last === undefined) return { items, span: undefined };
    const fromNs = Math.min(Math.max(first.atNs, this.#firstNs ?? first.atNs), last.atNs);
    return { items, span: [fromNs, last.atNs] };
  }

  #prune(): void {
    const { count, size = Number.POSITIVE_INFINITY, measure } = this.#budget;
    if (this.#items.length <= count && this.#size <= size) return;
    const items = this.#items.sort(
      (a, b) => this.#findDistance(a.atNs) - this.#findDistance(b.atNs),
    );
    this.#size = 0;
    const end = items.findIndex((item, i) => {
      const total = this.#size + (measure?.(item) ?? 0);
      if (i >= count || total > size) return true;
      this.#size = total;
      return false;
    });
    const dropped = items.splice(end);
    this.#limit = this.#findDistance(dropped[0]?.atNs ?? Number.POSITIVE_INFINITY);
    for (const item of dropped) this.#onDrop(item);
  }

  #findDistance(atNs: number): number {
    const laterNs = atNs - this.#focusNs;
    return laterNs > 0 ? BACKWARD_FACTOR * laterNs : -laterNs;
  }
}
