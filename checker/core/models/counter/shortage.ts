/**
 * Refutes a counter that changes more often than its adds allow. Between two reads in a row, some
 * adds must make up the difference, and each add can do that only once. Counting them is cheap,
 * whereas the search would try all subsets of the info adds.
 */
import type { Operation } from '../../history/operation.ts';
import { getAmount, getSumAfter, getSumBefore, isAdd, showsSum } from './facts.ts';

/** More adds than this rarely run short, and would be slow to count. */
const MAX_FREE_ADDS = 128;
/** With fewer info adds, the search is quick, and finds the first wrong answer. */
const MIN_INFO_ADDS = 16;

/** Reads whose differences need more adds than there are. */
export interface Shortage {
  /** Each returned before the next was called. The last is the one at which the adds run out. */
  readonly reads: readonly Operation[];
  /** How many of the differences are not explained by the adds that certainly lie between. */
  readonly changes: number;
  /** Which adds run short: all, the positive ones, or the negative ones. */
  readonly sign: 0 | 1 | -1;
  readonly needed: number;
  readonly available: number;
}

/**
 * Looks for a shortage of adds, in a counter that starts at 0.
 *
 * @param operations in call order, without failed operations
 */
export function findShortage(operations: readonly Operation[]): Shortage | null {
  const reads = chooseSequentialReads(operations);
  const chosen = new Set(reads);
  const adds = operations.filter((operation) => isAdd(operation.f) && !chosen.has(operation));
  /** The amounts of the adds that overlap a read, or have no answer. */
  const free: number[] = [];
  const changes: number[] = [];
  let next = 0;
  for (const [at, read] of reads.entries()) {
    const before = reads[at - 1];
    let change = getSumBefore(read) - (before === undefined ? 0 : getSumAfter(before));
    for (; (adds[next]?.callAt ?? Number.POSITIVE_INFINITY) <= read.returnAt; next++) {
      const add = adds[next] as Operation;
      if (add.returnAt < read.callAt) change -= getAmount(add);
      else free.push(getAmount(add));
    }
    if (free.length > MAX_FREE_ADDS) return null;
    if (change === 0) continue;
    changes.push(change);
    for (const sign of [0, 1, -1] as const) {
      const fits = (amount: number) => sign === 0 || amount * sign > 0;
      const needed = sign === 0 ? countNeeded(changes, free) : changes.filter(fits).length;
      const available = free.filter(fits).length;
      if (needed <= available) continue;
      return {
        reads: reads.slice(0, at + 1),
        changes: changes.filter(fits).length,
        sign,
        needed,
        available,
      };
    }
  }
  return null;
}

/** Like `findShortage`, but only for a history with too many info adds for the search. */
export function findHardShortage(operations: readonly Operation[]): Shortage | null {
  const infos = operations.filter(({ outcome }) => outcome === 'info');
  return infos.length < MIN_INFO_ADDS ? null : findShortage(operations);
}

/** As many answers with a sum as possible that do not overlap. */
function chooseSequentialReads(operations: readonly Operation[]): Operation[] {
  const all = operations.filter((operation) => showsSum(operation) && operation.outcome === 'ok');
  const reads: Operation[] = [];
  for (const read of all.sort((a, b) => a.returnAt - b.returnAt)) {
    if (read.callAt > (reads.at(-1)?.returnAt ?? Number.NEGATIVE_INFINITY)) reads.push(read);
  }
  return reads;
}

/**
 * A lower bound on the number of adds for these changes. A change takes one add as long as there
 * are adds of that amount, then two as long as there are pairs with that sum, and then three.
 */
function countNeeded(changes: readonly number[], amounts: readonly number[]): number {
  const stock = countEach(amounts);
  let needed = 0;
  for (const [change, times] of countEach(changes)) {
    let inPairs = 0;
    for (const [amount, count] of stock)
      inPairs += Math.min(count, stock.get(change - amount) ?? 0);
    const singles = Math.min(times, stock.get(change) ?? 0);
    const pairs = Math.min(times - singles, inPairs >> 1);
    needed += singles + 2 * pairs + 3 * (times - singles - pairs);
  }
  return needed;
}

function countEach(numbers: readonly number[]): ReadonlyMap<number, number> {
  const counts = new Map<number, number>();
  for (const amount of numbers) counts.set(amount, (counts.get(amount) ?? 0) + 1);
  return counts;
}
