import type { Random } from '../src/base/random.ts';
import type { GeneratorOptions } from './workload.ts';

/** Beside cold keys, so many get half of all operations. */
const HOT_KEYS = 3;

/**
 * Chooses one of the keys in use, by its position. Lower ones are drawn more often, so they are
 * hot.
 */
export function drawSlot(random: Random, { keys, hasColdKeys }: GeneratorOptions): number {
  if (hasColdKeys && random.chance(50)) return random.int(keys);
  const count = hasColdKeys ? Math.min(keys, HOT_KEYS) : keys;
  return Math.min(random.int(count), random.int(count));
}
