/** How many overlay changes are merged into the base map with each new change. */
const MERGED_PER_CHANGE = 4;

/**
 * A map that can be captured in constant time and then read slowly while it continues to change.
 * During a capture, changes go to an overlay and the base map does not change. After `release()`
 * the overlay is merged back, a few changes at a time, so that no single change takes long.
 */
export class OverlayMap<K, V> {
  readonly #base = new Map<K, V>();
  /**
   * The changes since the capture; `undefined` marks a deleted key. Null if there is no overlay.
   */
  #overlay: Map<K, V | undefined> | null = null;
  /**
   * The position up to which the overlay was merged after a release; null if no merge is in
   * progress.
   */
  #merging: Iterator<[K, V | undefined]> | null = null;

  get(key: K): V | undefined {
    if (this.#overlay?.has(key)) return this.#overlay.get(key);
    return this.#base.get(key);
  }

  set(key: K, value: V): void {
    if (this.#isCaptured) {
      this.#overlay?.set(key, value);
    } else {
      this.#base.set(key, value);
      this.#merge(key, MERGED_PER_CHANGE);
    }
  }

  delete(key: K): void {
    if (this.#isCaptured) {
      this.#overlay?.set(key, undefined);
    } else {
      this.#base.delete(key);
      this.#merge(key, MERGED_PER_CHANGE);
    }
  }

  /**
   * All current entries. They do not change until `release()`.
   *
   * @throws Error if another capture is in progress
   */
  capture(): IterableIterator<[K, V]> {
    if (this.#isCaptured) throw new Error('another capture is in progress');
    if (this.#merging !== null) this.#mergeNext(this.#merging, Number.POSITIVE_INFINITY);
    this.#overlay = new Map();
    return this.#base.entries();
  }

  /** Ends the capture. Its iterator must not be used after that. */
  release(): void {
    this.#merging = this.#overlay?.entries() ?? null;
  }

  get #isCaptured(): boolean {
    return this.#overlay !== null && this.#merging === null;
  }

  /**
   * Merges `count` changes. The overlay forgets `changed`, because the base map has a newer value
   * of it.
   */
  #merge(changed: K, count: number): void {
    if (this.#merging === null) return;
    this.#overlay?.delete(changed);
    this.#mergeNext(this.#merging, count);
  }

  #mergeNext(merging: Iterator<[K, V | undefined]>, count: number): void {
    for (let merged = 0; merged < count; merged++) {
      const { done, value: change } = merging.next();
      if (done) {
        this.#overlay = null;
        this.#merging = null;
        return;
      }
      const [key, value] = change;
      if (value === undefined) this.#base.delete(key);
      else this.#base.set(key, value);
    }
  }
}
