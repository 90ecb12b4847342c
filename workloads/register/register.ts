import type { Json } from '../../checker/core/history/event.ts';
import { KeyedGenerator, type Mix } from '../keyed-generator.ts';
import type { GeneratorOptions, Invocation, Workload } from '../workload.ts';
import { FIRST_SMALL_NUMBER } from './large-values.ts';

/** Percentage of writes among the changes. The others are cas. */
const WRITE_PERCENT = 70;
/** Percentage of deletes among the changes of a key that has a value, until it has had one. */
const DELETE_PERCENT = 10;
/** One of so many keys stays deleted. The others are written again. */
const KEYS_PER_LASTING_DELETE = 3;

const MIX: Mix = {
  read: 'read',
  change: ({ name, lastValue }, count, random) =>
    random.chance(WRITE_PERCENT)
      ? { f: 'write', key: name, value: count }
      : { f: 'cas', key: name, value: [lastValue, count] },
};

/** A key is deleted at most once, so that the event of a watch shows which delete it means. */
function mixWithDeletes({ getDeletePercent }: GeneratorOptions): Mix {
  const deleted = new Set<string>();
  return {
    ...MIX,
    change: (key, count, random, process) => {
      const percent = getDeletePercent?.() ?? DELETE_PERCENT;
      const isDue = key.lastValue !== null && !deleted.has(key.name) && random.chance(percent);
      if (!isDue) return MIX.change(key, count, random, process);
      deleted.add(key.name);
      return createDelete(key.name);
    },
    // A share that was asked for needs a new key for each delete.
    isLast: ({ f, method }, { name, number }) =>
      method === 'delete'
        ? number % KEYS_PER_LASTING_DELETE === 0
        : f === 'write' && deleted.has(name) && Boolean(getDeletePercent?.()),
  };
}

function makeMix(options: GeneratorOptions): Mix {
  const usual = options.mayDelete ? mixWithDeletes(options) : MIX;
  return {
    ...usual,
    change: (key, count, random, process) =>
      options.isFilling?.()
        ? { f: 'write', key: key.name, value: FIRST_SMALL_NUMBER + count }
        : usual.change(key, count, random, process),
  };
}

/** In the history it is a write of null, which every checker of registers understands. */
export function createDelete(key: string): Invocation {
  return { f: 'write', key, value: null, method: 'delete' };
}

/**
 * Opens a watch of all keys that begin with this prefix. It is no operation of the history.
 *
 * @param after a position. Null: from now on
 */
export function createWatch(prefix: string, after: Json = null): Invocation {
  return { f: 'watch', key: prefix, value: after, method: 'watch' };
}

/**
 * Each key is a register. This is the strictest test of a single object, and needs only reads and
 * writes from your client.
 */
export const register: Workload = {
  name: 'register',
  describe: 'Reads, writes and compare-and-swap over several keys, each a linearizable register.',
  model: 'cas-register',
  reads: ['read'],
  writes: ['write', 'cas'],
  generator: (random, options) => new KeyedGenerator(random, options, makeMix(options)),
};
