import { KeyedGenerator, type Mix } from '../keyed-generator.ts';
import type { Workload } from '../workload.ts';

/** Percentage of writes among the changes. The others are cas. */
const WRITE_PERCENT = 70;

const MIX: Mix = {
  read: 'read',
  change: ({ name, lastValue }, count, random) =>
    random.chance(WRITE_PERCENT)
      ? { f: 'write', key: name, value: count }
      : { f: 'cas', key: name, value: [lastValue, count] },
};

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
  generator: (random, options) => new KeyedGenerator(random, options, MIX),
};
