import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';

/**
 * Each key as often as its weight says. A simulation picks millions of times from the same weights.
 */
const tables = new WeakMap<object, readonly string[]>();

function tableOf(weights: Readonly<Record<string, number>>): readonly string[] {
  const known = tables.get(weights);
  if (known !== undefined) return known;
  const table = Object.entries(weights).flatMap(([name, weight]) => Array(weight).fill(name));
  tables.set(weights, table);
  return table;
}

/**
 * The random numbers of one simulated run. Uses only integers, so that a seed gives the same run on
 * every machine.
 */
export class Chance {
  readonly #generator;

  constructor(seed: number) {
    this.#generator = xoroshiro128plus(seed | 0);
  }

  /** Returns an integer from 0 to `limit - 1`. */
  int(limit: number): number {
    return uniformInt(this.#generator, 0, limit - 1);
  }

  /** Returns true with a probability of `percent` percent. */
  of(percent: number): boolean {
    return this.int(100) < percent;
  }

  /** Picks a key of `weights`, in proportion to the weights. */
  weighted<T extends string>(weights: Readonly<Record<T, number>>): T {
    const table = tableOf(weights);
    const name = table[this.int(table.length)];
    if (name === undefined) throw new RangeError('weights that sum up to nothing');
    return name as T;
  }
}
