import type { TransactionStep } from '../../checker/core/history/steps.ts';
import { TXN } from '../../checker/core/history/steps.ts';
import type { Random } from '../../src/base/random.ts';
import { drawSlot } from '../draw-slot.ts';
import type { Completion, Generator, GeneratorOptions, Invocation, Workload } from '../workload.ts';

const MAX_STEPS = 4;
/**
 * After so many appends, a new key replaces a key. Some bugs need rows that were just created,
 * others long lists.
 */
const APPENDS_PER_KEY = [2, 4, 4, 4, 4, 16];
/**
 * A key is read once more after so many others were changed. That shows appends that a fault lost,
 * also in a run that ends early.
 */
const MAX_UNCHECKED = 50;

/** Each read shows the order of all earlier appends to its key, so the check is exact and fast. */
export const transactions: Workload = {
  name: 'transactions',
  describe: 'Clients run transactions that read and append to several lists.',
  model: 'list-append',
  needs: 'transact',
  reads: [],
  writes: [TXN],
  generator: (random, options) => new TransactionGenerator(random, options),
};

/** The same under the name that Maelstrom uses. */
export const txnListAppend: Workload = { ...transactions, name: 'txn-list-append' };

export function hasTransactions(workload: string | undefined): boolean {
  return workload === transactions.name || workload === txnListAppend.name;
}

export function createTransaction(...steps: readonly TransactionStep[]): Invocation {
  return { f: TXN, value: steps };
}

/** One transaction for each of the keys k1, k2, and so on. */
export function readAllKeys(count: number): readonly Invocation[] {
  return Array.from({ length: count }, (_, i) => createTransaction(['r', `k${i + 1}`, null]));
}

/** A list that transactions append to, until it is replaced. */
interface LiveKey {
  readonly name: string;
  appendsLeft: number;
}

/**
 * Makes transactions that read and append to a few lists, and reads each list once more at its end.
 */
class TransactionGenerator implements Generator {
  readonly #random: Random;
  readonly #options: GeneratorOptions;
  readonly #live: LiveKey[];
  /**
   * Keys that may have changed and wait for their last read, oldest first; and those whose read is
   * under way.
   */
  readonly #unchecked = new Set<string>();
  readonly #checking = new Set<string>();
  #keysMade = 0;
  #appends = 0;

  constructor(random: Random, options: GeneratorOptions) {
    this.#options = options;
    this.#random = random;
    this.#live = Array.from({ length: options.keys }, () => this.#freshKey());
  }

  next(_process: number, only?: 'reads' | 'writes'): Invocation {
    const steps = Array.from({ length: 1 + this.#random.int(MAX_STEPS) }, () => this.#step(only));
    const [oldest] = this.#unchecked;
    if (oldest !== undefined && this.#unchecked.size > MAX_UNCHECKED && only !== 'writes') {
      this.#unchecked.delete(oldest);
      this.#checking.add(oldest);
      steps.push(['r', oldest, null]);
    }
    return createTransaction(...steps);
  }

  completed({ value }: Invocation, { type }: Completion): void {
    for (const [f, key] of value as readonly TransactionStep[]) {
      const needsRead =
        f === 'r' ? this.#checking.delete(String(key)) && type !== 'ok' : type === 'ok';
      if (needsRead) this.#unchecked.add(String(key));
    }
  }

  finalOperations(): readonly Invocation[] {
    return readAllKeys(this.#keysMade);
  }

  #step(only?: 'reads' | 'writes'): TransactionStep {
    const slot = drawSlot(this.#random, this.#options);
    const key = this.#live[slot] as LiveKey;
    if (only === undefined ? this.#random.chance(50) : only === 'reads')
      return ['r', key.name, null];
    key.appendsLeft -= 1;
    if (key.appendsLeft === 0) this.#live[slot] = this.#freshKey();
    return ['append', key.name, ++this.#appends];
  }

  #freshKey(): LiveKey {
    return { name: `k${++this.#keysMade}`, appendsLeft: this.#random.pick(APPENDS_PER_KEY) };
  }
}
