import type { Json } from '../../history/event.ts';
import type { Operation } from '../../history/operation.ts';
import type { Outlook } from '../hints.ts';

export type SumRange = readonly [min: number, max: number];

/**
 * Computes the range of values that each read can return, for a counter that starts at 0. An add is
 * certainly included if it returned before the read was called. It is possibly included if it
 * overlaps the read. So a read's range is:
 *
 * - minimum: all certain adds, plus the possible adds that are negative
 * - maximum: all certain adds, plus the possible adds that are positive
 *
 * @param operations in call order, without failed operations
 * @returns the range of each read, by its id
 */
export function computeSumRanges(operations: readonly Operation[]): ReadonlyMap<number, SumRange> {
  const returned = operations.filter(({ returnAt }) => Number.isFinite(returnAt));
  returned.sort((a, b) => a.returnAt - b.returnAt);
  const [called, finished] = [new Sums(), new Sums()];
  const atCall = new Map<number, SumRange>();
  const ranges = new Map<number, SumRange>();
  let next = 0;
  for (const operation of returned) {
    for (; (operations[next]?.callAt ?? Number.POSITIVE_INFINITY) <= operation.returnAt; next++) {
      const one = operations[next] as Operation;
      if (one.f === 'add') called.add(one);
      else atCall.set(one.id, [finished.positive, finished.negative]);
    }
    if (operation.f === 'add') finished.add(operation);
    const [positive, negative] = atCall.get(operation.id) ?? [0, 0];
    if (operation.f === 'read') {
      ranges.set(operation.id, [positive + called.negative, negative + called.positive]);
    }
  }
  return ranges;
}

class Sums {
  positive = 0;
  negative = 0;

  add({ input }: Operation): void {
    const amount = Number(input);
    if (amount > 0) this.positive += amount;
    else this.negative += amount;
  }
}

/**
 * True if the read returned a value that is out of the counter's reach.
 *
 * @param range the lowest and highest sum of adds that the read can have seen
 * @param start the counter's initial value
 */
export function isImpossible(
  { output }: Operation,
  range: SumRange | undefined,
  start = 0,
): boolean {
  if (range === undefined) return false;
  const sum = Number(output) - start;
  return sum < range[0] || sum > range[1];
}

/** The greatest common divisor of the amounts of all adds; 0 if they add nothing. */
export function findCommonDivisor(operations: readonly Operation[]): number {
  let divisor = 0;
  for (const { f, input } of operations) {
    if (f === 'add') divisor = greatestCommonDivisor(divisor, Math.abs(Number(input)));
    if (divisor === 1) break;
  }
  return divisor;
}

function greatestCommonDivisor(a: number, b: number): number {
  return b === 0 ? a : greatestCommonDivisor(b, a % b);
}

/**
 * The search's look-ahead for a counter history that has only one read. It ends the search at once
 * if the read's result is outside the range that the adds can reach.
 */
export class SingleReadOutlook implements Outlook {
  refusedForAt: number = Number.NEGATIVE_INFINITY;
  readonly #operations: readonly Operation[];
  readonly #read: Operation;
  /** The sum of the adds that are linearized so far. */
  #sum = 0;
  #isChecked = false;

  constructor(operations: readonly Operation[], read: Operation) {
    this.#operations = operations;
    this.#read = read;
  }

  get isHopeless(): boolean {
    return this.refusedForAt === this.#read.returnAt;
  }

  count(index: number, change: 1 | -1): void {
    this.#sum += change * this.#amount(index);
  }

  allows(next: Json, index: number): boolean {
    if (!this.#isChecked) {
      this.#isChecked = true;
      const start = Number(next) - this.#sum - this.#amount(index);
      const range = computeSumRanges(this.#operations).get(this.#read.id);
      if (isImpossible(this.#read, range, start)) this.refusedForAt = this.#read.returnAt;
    }
    return !this.isHopeless;
  }

  #amount(index: number): number {
    const { f, input } = this.#operations[index] as Operation;
    return f === 'add' ? Number(input) : 0;
  }
}
