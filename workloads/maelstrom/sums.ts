import { plural } from '../../checker/plural.ts';
import type { Random } from '../../src/base/random.ts';
import { SETTLE_MS } from '../guarantee.ts';
import type { Generator, Invocation, Workload, WrongAnswer } from '../workload.ts';
import { listOperations, type RecordedOperation } from './operations.ts';

const READ_PERCENT = 40;
/** The same amounts as in Maelstrom. */
const AMOUNTS = { least: -5, most: 4 };

/**
 * Clients add to one counter, and any node may count that later. At the end, all nodes must have
 * the sum.
 */
export const gCounter: Workload = workloadOf(
  'g-counter',
  'Clients add to one counter. Nodes may exchange the amounts later.',
  0,
);

/** A g-counter that can also fall. */
export const pnCounter: Workload = workloadOf(
  'pn-counter',
  'Clients add to one counter and subtract from it. Nodes may exchange the amounts later.',
  AMOUNTS.least,
);

function workloadOf(name: string, describe: string, least: number): Workload {
  return {
    name,
    describe,
    model: name,
    guarantee: {
      describe: 'every node returned the sum of all acknowledged additions',
      settleMs: SETTLE_MS,
      check: (history, nameOf) => wrongSums(listOperations(history, nameOf)),
    },
    reads: ['read'],
    writes: ['add'],
    generator: (random) => new AmountGenerator(random, least),
  };
}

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

/**
 * Sums at the end that differ from the acknowledged one for no possible reason. One for each node.
 */
function wrongSums(operations: readonly RecordedOperation[]): readonly WrongAnswer[] {
  const amounts = (type: RecordedOperation['type']) =>
    operations
      .filter((one) => one.f === 'add' && one.type === type)
      .map(({ input }) => Number(input));
  const acknowledged = total(amounts('ok'));
  const unknown = amounts('info');
  const isPossible = sumsOf(unknown);
  const doubt =
    unknown.length === 0
      ? ''
      : `, and ${plural(unknown.length, 'addition')} with an unknown outcome cannot explain the difference`;
  const found = new Map<string, WrongAnswer>();
  for (const { f, type, isFinal, by, output, call } of operations) {
    if (f !== 'read' || type !== 'ok' || !isFinal || found.has(by)) continue;
    // A sum that is too long for a number is recorded as a string, and cannot be right.
    if (typeof output === 'number' && isPossible(output - acknowledged)) continue;
    found.set(by, {
      kind: 'wrong sum',
      explanation: `at the end, ${by} returned ${output}, but all acknowledged additions have the sum ${acknowledged}${doubt}`,
      operation: call,
      contradicts: [],
    });
  }
  return [...found.values()];
}

/** Returns whether some of these amounts, or none, have a given sum. */
function sumsOf(amounts: readonly number[]): (sum: number) => boolean {
  const least = total(amounts.filter((amount) => amount < 0));
  // Bit i stands for the sum `least + i`.
  let sums = 1n << BigInt(-least);
  for (const amount of amounts) {
    sums |= amount < 0 ? sums >> BigInt(-amount) : sums << BigInt(amount);
  }
  return (sum) => sum >= least && ((sums >> BigInt(sum - least)) & 1n) === 1n;
}

function total(amounts: readonly number[]): number {
  return amounts.reduce((sum, amount) => sum + amount, 0);
}
