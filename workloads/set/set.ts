import { KeyedGenerator, type Mix } from '../keyed-generator.ts';
import type { Workload } from '../workload.ts';

const MIX: Mix = {
  read: 'read',
  change: ({ name: key }, count) => ({ f: 'add', key, value: count }),
};

/**
 * Clients add elements to sets, which are stored as lists. If an element is lost or added twice,
 * every later read shows it.
 */
export const set: Workload = {
  name: 'set',
  describe: 'Clients add members to several sets, and read whole sets.',
  model: 'set',
  needs: 'append',
  reads: ['read'],
  writes: ['add'],
  generator: (random, options) => new KeyedGenerator(random, options, MIX),
  client: (store) => ({
    invoke: (operation) =>
      store.invoke(operation.f === 'add' ? { ...operation, f: 'append' } : operation),
  }),
};
