import { KeyedGenerator, type Mix } from '../keyed-generator.ts';
import type { Workload } from '../workload.ts';

const MIX: Mix = {
  read: 'read',
  change: ({ name: key }, count) => ({ f: 'append', key, value: count }),
};

/**
 * Clients append to lists and read them. Each read shows all earlier writes in order, so later
 * writes cannot hide a lost one.
 */
export const listAppend: Workload = {
  name: 'list-append',
  describe: 'Clients append to several lists, and read whole lists.',
  model: 'list-append',
  needs: 'append',
  reads: ['read'],
  writes: ['append'],
  generator: (random, options) => new KeyedGenerator(random, options, MIX),
};
