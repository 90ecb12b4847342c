import type { Json } from '../../history/event.ts';
import type { Operation } from '../../history/operation.ts';
import type { Outlook } from '../hints.ts';
import { SingleReadOutlook } from './possible-sums.ts';

/** `#canAddUpTo` tracks at most this many sums. With more, it assumes the target is reachable. */
const MAX_SUBSET_SUMS = 8;

/**
 * Creates a look-ahead that keeps the search out of dead ends. If all adds have the same sign, the
 * reads must take effect in the order of their results. So the next read is known, and an add must
 * leave its result reachable. For example, if the counter is 4 and the next read saw 5, then
 * `add(2)` is refused.
 *
 * @returns null for a history with adds of both signs, unless it has exactly one read
 */
export function createCounterOutlook(operations: readonly Operation[]): Outlook | null {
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
  /** The absolute amount that each operation adds; 0 for reads. */
  readonly #amounts: readonly number[];
  /** The indexes of the reads, sorted by result. A read's position in this list is its rank. */
  readonly #reads: readonly number[];
  readonly #rankByIndex = new Map<number, number>();
  readonly #isLinearized: boolean[];
  /** Where to start looking in `#reads` for the next read. All before it are linearized. */
  #firstRead = 0;
  /** Where to start looking in `#operations` for adds that are not yet linearized. */
  #firstAdd = 0;

  constructor(operations: readonly Operation[], amounts: readonly number[], sign: 1 | -1) {
    this.#operations = operations;
    this.#sign = sign;
    this.#amounts = amounts.map((amount) => amount * sign);
    const saw = (index: number) => Number(operations[index]?.output) * sign;
    this.#reads = [...operations.keys()]
      .filter((index) => operations[index]?.f === 'read')
      .sort((a, b) => saw(a) - saw(b));
    for (const [rank, index] of this.#reads.entries()) this.#rankByIndex.set(index, rank);
    this.#isLinearized = operations.map(() => false);
  }

  count(index: number, change: 1 | -1): void {
    this.#isLinearized[index] = change === 1;
    if (change === 1) return;
    const rank = this.#rankByIndex.get(index);
    if (rank === undefined) this.#firstAdd = Math.min(this.#firstAdd, index);
    else this.#firstRead = Math.min(this.#firstRead, rank);
  }

  allows(next: Json, index: number): boolean {
    while (this.#isLinearized[this.#reads[this.#firstRead] ?? -1] === true) this.#firstRead += 1;
    const read = this.#operations[this.#reads[this.#firstRead] ?? -1];
    if (read === undefined || this.#rankByIndex.has(index)) return true;
    const missing = (Number(read.output) - Number(next)) * this.#sign;
    if (missing === 0 || (missing > 0 && this.#canAddUpTo(missing, read, index))) return true;
    this.refusedForAt = Math.max(this.refusedForAt, read.returnAt);
    return false;
  }

  /**
   * True if the counter can still change by exactly `missing` before the read returns, using adds
   * that are not yet linearized. Also true if there are too many combinations to try.
   *
   * @param without the index of an add to leave out
   */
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
      if (sums.length > MAX_SUBSET_SUMS) return true;
    }
    return false;
  }

  /** True if the operation is already linearized, is a read, or adds 0. */
  #isSpent(index: number): boolean {
    return this.#isLinearized[index] === true || this.#amounts[index] === 0;
  }
}
