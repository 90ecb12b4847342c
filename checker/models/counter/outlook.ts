import type { Json } from '../../history/event.ts';
import type { Operation } from '../../history/operation.ts';
import type { Outlook } from '../hints.ts';
import { SingleReadOutlook } from './possible-sums.ts';

/** With more different sums than this, one of them is assumed to fit. */
const MAX_SUMS = 8;

/**
 * If all amounts have the same sign, the counter is monotonic: every order has the reads sorted by
 * what they saw. So the sum must not pass what the next read saw, and some of the remaining adds
 * that were called before this read returned must add up to the difference.
 *
 * @returns null if there are amounts of both signs and several reads
 */
export function counterOutlook(operations: readonly Operation[]): Outlook | null {
  const amounts = operations.map(({ f, input }) => (f === 'add' ? Number(input) : 0));
  const isRising = amounts.every((amount) => amount >= 0);
  if (!isRising && amounts.some((amount) => amount > 0)) {
    const [read, another] = operations.filter(({ f }) => f === 'read');
    const isSingle = read !== undefined && another === undefined;
    return isSingle ? new SingleReadOutlook(operations, read) : null;
  }
  return new CounterOutlook(operations, amounts, isRising ? 1 : -1);
}

class CounterOutlook implements Outlook {
  refusedForAt: number = Number.NEGATIVE_INFINITY;
  readonly #operations: readonly Operation[];
  readonly #sign: 1 | -1;
  /** What each operation adds, without its sign; 0 for reads. */
  readonly #amounts: readonly number[];
  /** The reads, sorted by what they saw, and the rank of each read in this list. */
  readonly #reads: readonly number[];
  readonly #rankOf = new Map<number, number>();
  readonly #isLinearized: boolean[];
  /** All reads before this rank, and all adds before this index, are linearized. */
  #firstRead = 0;
  #firstAdd = 0;

  constructor(operations: readonly Operation[], amounts: readonly number[], sign: 1 | -1) {
    this.#operations = operations;
    this.#sign = sign;
    this.#amounts = amounts.map((amount) => amount * sign);
    const saw = (index: number) => Number(operations[index]?.output) * sign;
    this.#reads = [...operations.keys()]
      .filter((index) => operations[index]?.f === 'read')
      .sort((a, b) => saw(a) - saw(b));
    for (const [rank, index] of this.#reads.entries()) this.#rankOf.set(index, rank);
    this.#isLinearized = operations.map(() => false);
  }

  count(index: number, change: 1 | -1): void {
    this.#isLinearized[index] = change === 1;
    if (change === 1) return;
    const rank = this.#rankOf.get(index);
    if (rank === undefined) this.#firstAdd = Math.min(this.#firstAdd, index);
    else this.#firstRead = Math.min(this.#firstRead, rank);
  }

  allows(next: Json, index: number): boolean {
    while (this.#isLinearized[this.#reads[this.#firstRead] ?? -1] === true) this.#firstRead += 1;
    const read = this.#operations[this.#reads[this.#firstRead] ?? -1];
    if (read === undefined || this.#rankOf.has(index)) return true;
    const missing = (Number(read.output) - Number(next)) * this.#sign;
    if (missing === 0 || (missing > 0 && this.#canAddUpTo(missing, read, index))) return true;
    this.refusedForAt = Math.max(this.refusedForAt, read.returnAt);
    return false;
  }

  /** Whether some remaining adds, called before the read returned, add up to the sum. */
  #canAddUpTo(missing: number, { returnAt }: Operation, without: number): boolean {
    const sums = [0];
    while (this.#isSpent(this.#firstAdd)) this.#firstAdd += 1;
    for (let index = this.#firstAdd; index < this.#amounts.length; index++) {
      if ((this.#operations[index]?.callAt as number) > returnAt) return false;
      const amount = this.#amounts[index] as number;
      if (this.#isSpent(index) || amount > missing || index === without) continue;
      for (let number = sums.length - 1; number >= 0; number--) {
        const sum = (sums[number] as number) + amount;
        if (sum === missing) return true;
        if (sum < missing && !sums.includes(sum)) sums.push(sum);
      }
      if (sums.length > MAX_SUMS) return true;
    }
    return false;
  }

  /** Whether the operation adds nothing any more. */
  #isSpent(index: number): boolean {
    return this.#isLinearized[index] === true || this.#amounts[index] === 0;
  }
}
