import type { GuaranteeModel } from '../../checker/guarantees/guarantee-model.ts';
import * as models from '../../checker/guarantees/set-full.ts';
import type { Random } from '../../src/base/random.ts';
import { SETTLE_MS, toGuarantee } from '../guarantee.ts';
import type { Generator, Invocation, Workload } from '../workload.ts';
import { measureStableLatenciesMs } from './stable-latencies.ts';

/**
 * Up to this many elements, half of the operations are reads, as in Maelstrom. Its exercises add
 * about 1,000, so their messages per operation are comparable.
 */
const FEW_ELEMENTS = 1200;

export const gSet: Workload = workloadOf(
  models.gSet,
  'Clients add elements to one set, which nodes may exchange later.',
  { add: 'add', element: 'element' },
);

/** The same as g-set with other words. Nodes are also told their neighbours. */
export const broadcast: Workload = workloadOf(
  models.broadcast,
  'Clients broadcast messages, which must reach all nodes in the end.',
  { add: 'broadcast', element: 'message' },
);

function workloadOf(
  model: GuaranteeModel,
  describe: string,
  words: { readonly add: string; readonly element: string },
): Workload {
  return {
    name: model.name,
    describe,
    model: model.name,
    guarantee: {
      ...toGuarantee(model),
      describe: `every node returned all acknowledged ${words.element}s`,
      settleMs: SETTLE_MS,
      measureLatenciesMs: (history) => measureStableLatenciesMs(history, words.add),
    },
    reads: ['read'],
    writes: [words.add],
    generator: (random) => new ElementGenerator(random, words.add),
  };
}

class ElementGenerator implements Generator {
  readonly #random: Random;
  readonly #add: string;
  #added = 0;

  constructor(random: Random, add: string) {
    this.#random = random;
    this.#add = add;
  }

  /**
   * Reads return the whole set. So they become rarer when it is large, even if a process should only
   * read.
   */
  next(_process: number, only?: 'reads' | 'writes'): Invocation {
    const isRead = this.#random.int(this.#added < FEW_ELEMENTS ? 400 : 500 + this.#added) < 200;
    if (isRead && only !== 'writes') return { f: 'read', value: null };
    return { f: this.#add, value: this.#added++ };
  }

  completed(): void {}

  finalOperations(): readonly Invocation[] {
    return [{ f: 'read', value: null }];
  }
}
