import type { Random } from '../../src/base/random.ts';
import { KeyedGenerator, type Mix } from '../keyed-generator.ts';
import type { Generator, GeneratorOptions } from '../workload.ts';

const READ_PERCENT = 40;

/**
 * Replaces keys as usual, and gives every key that was used a final operation.
 *
 * @param last the `f` of the final operations
 */
export function useAllKeys(
  random: Random,
  options: GeneratorOptions,
  mix: Mix,
  last: string = mix.read,
): Generator {
  const keyed = new KeyedGenerator(random, options, mix);
  const keys = new Set<string>();
  return {
    next: (process, only) => {
      const operation = keyed.next(process, only);
      keys.add(operation.key ?? '');
      return operation;
    },
    completed: (operation, outcome) => keyed.completed(operation, outcome),
    finalOperations: () => [...keys].map((key) => ({ f: last, key, value: null })),
  };
}

/**
 * Never replaces a key. A guarantee needs no short histories, and creating a queue or a bank may
 * be slow, or impossible during a fault.
 *
 * @param last the `f` of the final operations
 */
export function useFixedKeys(
  random: Random,
  { keys }: GeneratorOptions,
  mix: Mix,
  last: string = mix.read,
): Generator {
  const used = new Set<string>();
  let changes = 0;
  return {
    next: (process, only) => {
      const number = 1 + random.int(keys);
      const name = `k${number}`;
      used.add(name);
      const isRead = only === undefined ? random.chance(READ_PERCENT) : only === 'reads';
      if (isRead) return { f: mix.read, key: name, value: null };
      return mix.change({ name, number, lastValue: null }, ++changes, random, process);
    },
    completed: () => {},
    finalOperations: () => [...used].map((key) => ({ f: last, key, value: null })),
  };
}
