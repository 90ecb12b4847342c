import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';

/**
 * The `n`-th random number for a seed, from 0 to 2^32 - 1. Numbers can be requested in any order.
 * This is cheaper than a generator for each item of a long list.
 */
export function hashOf(seed: number, n: number): number {
  let hash = (seed ^ Math.imul(n + 1, 0x9e3779b1)) >>> 0;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}

/**
 * The only source of random numbers in the harness. The same seed gives the same numbers on every
 * machine, because only integer arithmetic is used.
 * @internal
 */
export class Random {
  readonly seed: number;
  readonly #generator;

  /** @param seed an integer from 0 to 2^32 - 1 */
  constructor(seed: number) {
    this.seed = seed >>> 0;
    this.#generator = xoroshiro128plus(this.seed | 0);
  }

  /**
   * Returns an independent generator. Its numbers do not depend on how many others were drawn: a
   * change in the network's delays, for example, does not change what clients do.
   */
  fork(label: string): Random {
    let hash = this.seed ^ 0x9e3779b9;
    for (let i = 0; i < label.length; i++) {
      hash = Math.imul(hash ^ label.charCodeAt(i), 0x85ebca6b);
      hash = (hash >>> 13) ^ hash;
    }
    return new Random(Math.imul(hash, 0xc2b2ae35) >>> 0);
  }

  /** An integer from 0 to `limit - 1`. */
  int(limit: number): number {
    return uniformInt(this.#generator, 0, limit - 1);
  }

  /** An integer from `from` to `to`, both included. */
  between(from: number, to: number): number {
    return uniformInt(this.#generator, from, to);
  }

  /** True with a probability of `percent` in 100. */
  chance(percent: number): boolean {
    return this.int(100) < percent;
  }

  /** One of `items`. @throws RangeError if there are none */
  pick<T>(items: readonly T[]): T {
    if (items.length === 0) throw new RangeError('cannot pick from an empty list');
    return items[this.int(items.length)] as T;
  }

  /** A copy of `items` in random order (Fisher-Yates). */
  shuffle<T>(items: readonly T[]): T[] {
    const result = [...items];
    for (let i = result.length - 1; i > 0; i--) {
      const j = this.int(i + 1);
      [result[i], result[j]] = [result[j] as T, result[i] as T];
    }
    return result;
  }
}
