import type { Operation } from '../../../core/history/operation.ts';
import { countLeading } from '../../../count-leading.ts';
import type { IncrementWindows } from './windows.ts';

/**
 * A violation: there are too few or too many adds for the counter's increments number `first` to
 * `last`. For example, a read returned 5, but only four adds of 1 had been called.
 */
export interface WrongCount {
  readonly kind: 'too few' | 'too many';
  readonly first: number;
  readonly last: number;
}

/**
 * Chooses the order in which the adds take effect. The reads limit when the counter's 1st, 2nd, 3rd
 * increment can happen (see `IncrementWindows`). Each increment needs an add that was running in
 * that time.
 *
 * The increments choose in turn. Each takes, among the unused adds that fit, the add that returns
 * first. This greedy choice finds a matching if one exists, because each add fits a consecutive
 * range of increments (Glover 1967). Leftover adds take effect after the last read, or never if
 * they are `info`.
 *
 * @returns indexes into `adds`, in the order in which the adds take effect
 */
export function assignAdds(
  adds: readonly Operation[],
  windows: IncrementWindows,
): number[] | WrongCount {
  const end = windows.from.length - 1;
  const firstFits = findFirstFits(adds, windows);
  const byFirstFit = [...adds.keys()].sort((a, b) => (firstFits[a] ?? 0) - (firstFits[b] ?? 0));
  const byReturn = new Heap((add) => adds[add]?.returnAt ?? 0);
  const lastFit = (add: number) => findLastFit(adds[add]?.returnAt ?? 0, windows);
  const assigned: number[] = [];
  let next = 0;
  for (let n = 1; n <= end; n++) {
    for (; (firstFits[byFirstFit[next] ?? -1] ?? Number.POSITIVE_INFINITY) <= n; next++) {
      byReturn.push(byFirstFit[next] ?? 0);
    }
    const urgent = byReturn.min;
    if (urgent !== undefined && lastFit(urgent) < n) {
      return { kind: 'too many', ...findOverfullRange(assigned, lastFit, n - 1, lastFit(urgent)) };
    }
    if (n === end) break;
    const add = byReturn.pop();
    if (add === undefined) return { kind: 'too few', first: 1, last: n };
    assigned.push(add);
  }
  for (let add = byReturn.pop(); add !== undefined; add = byReturn.pop()) {
    if (adds[add]?.outcome === 'ok') assigned.push(add);
  }
  return assigned;
}

/**
 * Returns a range of increments that has too many adds. For example, it returns 4 to 5 if three
 * adds must each be the counter's 4th or 5th increment.
 */
function findOverfullRange(
  assigned: readonly number[],
  lastFit: (add: number) => number,
  filled: number,
  last: number,
): { first: number; last: number } {
  let first = Math.min(filled, last);
  while (first >= 1 && lastFit(assigned[first - 1] ?? 0) <= last) first -= 1;
  return { first: first + 1, last };
}

/**
 * Returns the earliest increment that each add can perform. For example, it is the 4th if a read
 * had already seen three adds before this add was called.
 */
function findFirstFits(adds: readonly Operation[], { to }: IncrementWindows): Int32Array {
  const countEnded = (at: number) => countLeading(to.length - 1, (n) => (to[n + 1] ?? 0) < at);
  return Int32Array.from(adds, ({ callAt }) => 1 + countEnded(callAt));
}

/**
 * Returns the latest increment that an add can perform, given its return time; 0 if there is none.
 * For example, it is the 3rd if a read was called after that time and saw only three adds.
 */
function findLastFit(returnAt: number, { from }: IncrementWindows): number {
  return countLeading(from.length - 1, (n) => (from[n + 1] ?? 0) <= returnAt);
}

/** A binary min-heap of numbers, ordered by `key`. */
class Heap {
  readonly #items: number[] = [];
  readonly #key: (item: number) => number;

  constructor(key: (item: number) => number) {
    this.#key = key;
  }

  get min(): number | undefined {
    return this.#items[0];
  }

  push(item: number): void {
    const items = this.#items;
    let at = items.length;
    items.push(item);
    while (at > 0) {
      const parent = (at - 1) >> 1;
      const other = items[parent] ?? 0;
      if (this.#key(other) <= this.#key(item)) break;
      items[at] = other;
      at = parent;
    }
    items[at] = item;
  }

  pop(): number | undefined {
    const items = this.#items;
    const min = items[0];
    const last = items.pop();
    if (last === undefined || items.length === 0) return min;
    let at = 0;
    for (;;) {
      let child = at * 2 + 1;
      if (child >= items.length) break;
      if (child + 1 < items.length && this.#keyAt(child + 1) < this.#keyAt(child)) child += 1;
      if (this.#keyAt(child) >= this.#key(last)) break;
      items[at] = items[child] ?? 0;
      at = child;
    }
    items[at] = last;
    return min;
  }

  #keyAt(position: number): number {
    return this.#key(this.#items[position] ?? 0);
  }
}
