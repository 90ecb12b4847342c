import type { Value } from './command.ts';
import { OverlayMap } from './overlay-map.ts';

/** A map that keeps a hash of its entries up to date and can be captured like an `OverlayMap`. */
export class HashedMap<K, V> {
  readonly #map = new OverlayMap<K, Hashed<V>>();
  readonly #sum: SetHash;
  readonly #hashEntry: (key: K, value: V) => TextHash;
  #checksum = 0;

  /** @param sum adds up the hashes of all entries; several maps may share it */
  constructor(sum: SetHash, hashEntry: (key: K, value: V) => TextHash) {
    this.#sum = sum;
    this.#hashEntry = hashEntry;
  }

  /** A short hash of this map alone. */
  get checksum(): number {
    return this.#checksum;
  }

  get(key: K): V | undefined {
    return this.#map.get(key)?.value;
  }

  set(key: K, value: V): void {
    const before = this.#map.get(key);
    if (before !== undefined) this.#sum.remove(before);
    const { high, low } = this.#hashEntry(key, value);
    const after = { value, high, low };
    this.#sum.add(after);
    this.#checksum = (this.#checksum + low - (before?.low ?? 0)) >>> 0;
    this.#map.set(key, after);
  }

  delete(key: K): void {
    const before = this.#map.get(key);
    if (before === undefined) return;
    this.#sum.remove(before);
    this.#checksum = (this.#checksum - before.low) >>> 0;
    this.#map.delete(key);
  }

  /**
   * All current entries. They do not change until `release()`.
   *
   * @throws Error if another capture is in progress
   */
  capture(): IterableIterator<[K, V]> {
    const captured = this.#map.capture();
    return (function* () {
      for (const [key, { value }] of captured) yield [key, value] as [K, V];
    })();
  }

  /** Ends the capture. Its iterator must not be used after that. */
  release(): void {
    this.#map.release();
  }
}

/** A value with its hash, which is needed again when the value is removed. */
interface Hashed<V> extends TextHash {
  readonly value: V;
}

/** A hash of 64 bits, in two halves. */
export interface TextHash {
  readonly high: number;
  readonly low: number;
}

/**
 * Hashes a text with FNV-1a. Computes both halves in one pass, because every server hashes every
 * text that it stores.
 *
 * @param tail the second part of the text; passing it separately avoids a copy
 */
export function hashText(head: string, tail = ''): TextHash {
  let high = 0x811c9dc5;
  let low = 0x2545f491;
  for (let i = 0; i < head.length; i++) {
    const code = head.charCodeAt(i);
    high = Math.imul(high ^ code, 0x01000193);
    low = Math.imul(low ^ code, 0x01000193);
  }
  for (let i = 0; i < tail.length; i++) {
    const code = tail.charCodeAt(i);
    high = Math.imul(high ^ code, 0x01000193);
    low = Math.imul(low ^ code, 0x01000193);
  }
  return { high: mix(high), low: mix(low) };
}

const NONE: TextHash = { high: 0, low: 0 };

/**
 * A hash of a set of texts: the sum of their hashes. Adding or removing a text takes constant time,
 * and the order does not matter.
 */
export class SetHash {
  #high = 0;
  #low = 0;
  /** The last result of `toString`. A status is asked for far more often than the state changes. */
  #last = { high: 0, low: 0, text: hex(0) + hex(0) };

  add({ high, low }: TextHash): void {
    this.#high = (this.#high + high) | 0;
    this.#low = (this.#low + low) | 0;
  }

  remove({ high, low }: TextHash): void {
    this.#high = (this.#high - high) | 0;
    this.#low = (this.#low - low) | 0;
  }

  /**
   * The hash as 16 hexadecimal digits.
   *
   * @param also a text that is counted as if it were in the set
   */
  toString(also: TextHash = NONE): string {
    const high = (this.#high + also.high) | 0;
    const low = (this.#low + also.low) | 0;
    if (high !== this.#last.high || low !== this.#last.low) {
      this.#last = { high, low, text: hex(high) + hex(low) };
    }
    return this.#last.text;
  }
}

function hex(lane: number): string {
  return (lane >>> 0).toString(16).padStart(8, '0');
}

/** The finalizer of MurmurHash3. Without it, sums of similar texts might collide. */
function mix(lane: number): number {
  let hash = Math.imul(lane ^ (lane >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}

/** Converts a value to JSON with sorted keys, so that equal values give equal texts. */
export function canonical(value: Value): string {
  if (isScalar(value)) return JSON.stringify(value);
  if (Array.isArray(value) && value.every(isScalar)) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`;
  const object = value as { readonly [key: string]: Value };
  const fields = Object.keys(object)
    .sort()
    .map((key) => `${JSON.stringify(key)}:${canonical(object[key] as Value)}`);
  return `{${fields.join(',')}}`;
}

function isScalar(value: Value): boolean {
  return value === null || typeof value !== 'object';
}
