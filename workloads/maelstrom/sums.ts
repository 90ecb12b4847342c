import * as models from '../../checker/other-criteria/guarantees/counters.ts';
import type { GuaranteeModel } from '../../checker/other-criteria/guarantees/guarantee-model.ts';
import type { Random } from '../../src/base/random.ts';
import { SETTLE_MS, toGuarantee } from '../guarantee.ts';
import type { Generator, Invocation, Workload } from '../workload.ts';

const READ_PERCENT = 40;
/** The same amounts as in Maelstrom. */
const AMOUNTS = { least: -5, most: 4 };

/**
 * Clients add to one counter, and any node may count that later. At the end, all nodes must have
 * the sum.
 */
export const gCounter: Workload = workloadOf(
  models.gCounter,
  'Clients add to one counter. Nodes may exchange the amounts later.',
  0,
);

/** A g-counter that can also fall. */
export const pnCounter: Workload = workloadOf(
  models.pnCounter,
  'Clients add to one counter and subtract from it. Nodes may exchange the amounts later.',
  AMOUNTS.least,
);

function workloadOf(model: GuaranteeModel, describe: string, least: number): Workload {
  return {
    name: model.name,
    describe,
    model: model.name,
    guarantee: { ...toGuarantee(model), settleMs: SETTLE_MS },
    reads: ['read'],
    writes: ['add'],
    generator: (random) => new AmountGenerator(random, least),
  };
}

/** Makes processes add random amounts to a counter, and read it. */
class AmountGenerator implements Generator {
  readonly #random: Random;
  readonly #least: number;

  constructor(random: Random, least: number) {
    this.#random = random;
    this.#least = least;
  }

  next(_process: number, only?: 'reads' | 'writes'): Invocation {
    const isRead = only === undefined ? this.#random.chance(READ_PERCENT) : only === 'reads';
    if (isRead) return { f: 'read', value: null };
    return { f: 'add', value: this.#random.between(this.#least, AMOUNTS.most) };
  }

  completed(): void {}

  finalOperations(): readonly Invocation[] {
    return [{ f: 'read', value: null }];
  }
}
