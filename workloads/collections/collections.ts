import { setFull as setModel } from '../../checker/other-criteria/guarantees/set-full.ts';
import { unorderedQueue as queueModel } from '../../checker/other-criteria/guarantees/unordered-queue.ts';
import type { Random } from '../../src/base/random.ts';
import { SETTLE_MS, toGuarantee } from '../guarantee.ts';
import type { Mix } from '../keyed-generator.ts';
import type { Generator, GeneratorOptions, Workload } from '../workload.ts';
import { useAllKeys } from './generators.ts';
import { useStoredLists } from './stored-lists.ts';

/** Like `set`, but a store with stale reads can pass. One that loses a write cannot. */
export const setFull: Workload = {
  name: setModel.name,
  describe: 'Clients add elements to sets with compare-and-set. Reads may be stale.',
  model: setModel.name,
  guarantee: { ...toGuarantee(setModel), settleMs: SETTLE_MS },
  needs: 'cas',
  reads: ['read'],
  writes: ['add'],
  generator: (random, options) => makeGenerator(random, options, 'add', 'read', 'read'),
  client: useStoredLists,
};

/** Enqueues are more frequent than dequeues, so that there are values for a fault to lose. */
export const unorderedQueue: Workload = {
  name: queueModel.name,
  describe: 'Clients enqueue and dequeue values with compare-and-set, and drain the queues.',
  model: queueModel.name,
  guarantee: { ...toGuarantee(queueModel), settleMs: SETTLE_MS },
  needs: 'cas',
  reads: ['dequeue', 'drain'],
  writes: ['enqueue'],
  generator: (random, options) => makeGenerator(random, options, 'enqueue', 'dequeue', 'drain'),
  client: useStoredLists,
};

function makeGenerator(
  random: Random,
  options: GeneratorOptions,
  write: string,
  read: string,
  last: string,
): Generator {
  const mix: Mix = { read, change: ({ name: key }, value) => ({ f: write, key, value }) };
  return useAllKeys(random, options, mix, last);
}
