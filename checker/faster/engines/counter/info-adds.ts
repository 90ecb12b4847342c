import type { Operation } from '../../../core/history/operation.ts';
import { getAmount } from './levels.ts';

/** Maps an amount to the number of info adds of that amount that are already used. */
export type UsedAddCounts = ReadonlyMap<number, number>;

/** The maximum number of amounts to try when looking for two adds with a given sum. */
const MAX_PAIR_ATTEMPTS = 8;
/** The maximum number of steps to spend on finding info adds with a given sum. */
const MAX_SUBSET_STEPS = 64;

/**
 * The adds with an unknown outcome. Each may take effect at any time after its call, or never. Of
 * two info add(5), the one called first is used first: it fits wherever the later one does.
 */
export class InfoAdds {
  readonly #byAmount = new Map<number, Operation[]>();
  /** The distinct amounts, in descending order. */
  readonly #amounts: readonly number[];

  constructor(adds: readonly Operation[]) {
    for (const add of adds) {
      const same = this.#byAmount.get(getAmount(add));
      if (same === undefined) this.#byAmount.set(getAmount(add), [add]);
      else same.push(add);
    }
    this.#amounts = [...this.#byAmount.keys()].sort((a, b) => b - a);
  }

  /**
   * Finds info adds whose amounts total `sum`. It considers only adds that are not counted in
   * `used` and were called by the time `calledBy`. This is a heuristic: it may return null although
   * a solution exists.
   */
  find(sum: number, used: UsedAddCounts, calledBy: number): readonly Operation[] | null {
    const single = this.#next(sum, used, calledBy);
    if (single !== null) return [single];
    let tries = MAX_PAIR_ATTEMPTS;
    for (const amount of this.#byAmount.keys()) {
      if (tries-- === 0) break;
      const operation = amount < sum ? this.#next(amount, used, calledBy) : null;
      const other = operation && this.#next(sum - amount, withUsed(used, [operation]), calledBy);
      if (operation !== null && other !== null) return [operation, other];
    }
    return this.#findSeveral(sum, used, calledBy);
  }

  #findSeveral(sum: number, used: UsedAddCounts, calledBy: number): readonly Operation[] | null {
    let left = MAX_SUBSET_STEPS;
    const pick = (
      rest: number,
      from: number,
      taken: UsedAddCounts,
    ): readonly Operation[] | null => {
      if (rest === 0) return [];
      for (let index = from; index < this.#amounts.length && left > 0; index++) {
        const amount = this.#amounts[index] as number;
        if (amount > rest) continue;
        left -= 1;
        const operation = this.#next(amount, taken, calledBy);
        const others = operation && pick(rest - amount, index, withUsed(taken, [operation]));
        if (operation !== null && others !== null) return [operation, ...others];
      }
      return null;
    };
    return pick(sum, 0, used);
  }

  #next(amount: number, used: UsedAddCounts, calledBy: number): Operation | null {
    const add = this.#byAmount.get(amount)?.[used.get(amount) ?? 0];
    return add !== undefined && add.callAt <= calledBy ? add : null;
  }
}

export function withUsed(used: UsedAddCounts, adds: readonly Operation[]): UsedAddCounts {
  if (adds.length === 0) return used;
  const next = new Map(used);
  for (const add of adds) next.set(getAmount(add), (next.get(getAmount(add)) ?? 0) + 1);
  return next;
}
