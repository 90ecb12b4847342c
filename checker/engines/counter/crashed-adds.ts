import type { Operation } from '../../history/operation.ts';
import { amountOf } from './levels.ts';

/** How many adds of each amount were used. */
export type Used = ReadonlyMap<number, number>;

/** How many amounts to look at for a sum of two adds. */
const MAX_TRIES = 8;
/** And for a sum of more. After a pause of all clients, many may have taken effect. */
const MAX_PICKS = 64;

/**
 * The adds with an unknown outcome. Each may take effect at any time after its call, or never. So those of one
 * amount are used in the order of their calls.
 */
export class CrashedAdds {
  readonly #byAmount = new Map<number, Operation[]>();
  /** The largest first. */
  readonly #amounts: readonly number[];

  constructor(adds: readonly Operation[]) {
    for (const add of adds) {
      const same = this.#byAmount.get(amountOf(add));
      if (same === undefined) this.#byAmount.set(amountOf(add), [add]);
      else same.push(add);
    }
    this.#amounts = [...this.#byAmount.keys()].sort((a, b) => b - a);
  }

  /** Finds a few unused adds that had been called by then and have this sum; null if it finds none. */
  find(sum: number, used: Used, calledBy: number): readonly Operation[] | null {
    const single = this.#next(sum, used, calledBy);
    if (single !== null) return [single];
    let tries = MAX_TRIES;
    for (const amount of this.#byAmount.keys()) {
      if (tries-- === 0) break;
      const one = amount < sum ? this.#next(amount, used, calledBy) : null;
      const other = one && this.#next(sum - amount, withUsed(used, [one]), calledBy);
      if (one !== null && other !== null) return [one, other];
    }
    return this.#findSeveral(sum, used, calledBy);
  }

  #findSeveral(sum: number, used: Used, calledBy: number): readonly Operation[] | null {
    let left = MAX_PICKS;
    const pick = (rest: number, from: number, taken: Used): readonly Operation[] | null => {
      if (rest === 0) return [];
      for (let place = from; place < this.#amounts.length && left > 0; place++) {
        const amount = this.#amounts[place] as number;
        if (amount > rest) continue;
        left -= 1;
        const one = this.#next(amount, taken, calledBy);
        const others = one && pick(rest - amount, place, withUsed(taken, [one]));
        if (one !== null && others !== null) return [one, ...others];
      }
      return null;
    };
    return pick(sum, 0, used);
  }

  #next(amount: number, used: Used, calledBy: number): Operation | null {
    const add = this.#byAmount.get(amount)?.[used.get(amount) ?? 0];
    return add !== undefined && add.callAt <= calledBy ? add : null;
  }
}

export function withUsed(used: Used, adds: readonly Operation[]): Used {
  if (adds.length === 0) return used;
  const next = new Map(used);
  for (const add of adds) next.set(amountOf(add), (next.get(amountOf(add)) ?? 0) + 1);
  return next;
}
