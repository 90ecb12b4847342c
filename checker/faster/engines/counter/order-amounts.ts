import type { Operation } from '../../../core/history/operation.ts';
import { counter } from '../../../core/models/counter/counter.ts';
import { isAdd } from '../../../core/models/counter/facts.ts';
import { replay } from '../../../replay.ts';
import { InfoAdds } from './info-adds.ts';
import { buildLevels, type CounterLevel } from './levels.ts';
import { type AddsPath, extendOrder, type PrefixOrder } from './next-orders.ts';

/**
 * The beam width: how many partial linearizations the beam search keeps at each counter value. It
 * starts at `first`, and grows up to `max` at dead ends.
 */
const BEAM_WIDTH = { first: 2, max: 128 };
/**
 * How far the beam search backtracks at a dead end. The unit is distinct values that were read: if
 * reads returned 3, 7 and 9, going back from 9 to 3 counts as 2.
 */
const BACKTRACK_LEVELS = { min: 24, max: 64 };
/**
 * The budget of the beam search, in attempts to extend a partial linearization. It gets 20,000
 * attempts, plus 20 for each distinct value that was read.
 */
const MAX_EXTENDED_ORDERS = { perLevel: 20, more: 20_000 };

/**
 * Looks for a linearization of a counter whose adds have different amounts, all of the same sign.
 *
 * This counter is monotonic, so it takes the values that were read in sorted order. If reads
 * returned 3 and 7, some adds that total 4 must come between them. Usually many subsets of the adds
 * have the right sum, and most of them lead to a linearization. So a beam search is enough. It
 * keeps the partial orders that use the fewest info adds. At a dead end it backtracks and widens
 * the beam.
 *
 * @returns the operations' ids in order; null if it finds no order, which proves nothing
 */
export function orderAmounts(
  operations: readonly Operation[],
  hasTime: () => boolean,
): number[] | null {
  const adds = operations.filter(({ f }) => isAdd(f));
  const reads = operations.filter(({ f }) => f === 'read');
  const numbers = [
    ...adds.map(({ input }) => Number(input)),
    ...reads.map((read) => Number(read.output)),
  ];
  if (numbers.some((number) => number > 0) && numbers.some((number) => number < 0)) return null;
  const answered = adds.filter(({ outcome }) => outcome === 'ok');
  const levels = buildLevels(reads, answered);
  const last = followLevels(
    levels,
    new InfoAdds(adds.filter(({ outcome }) => outcome !== 'ok')),
    hasTime,
  );
  if (last === null) return null;
  const order = listOrderedIds(last, levels, answered);
  // Verify the order, because the beam search may put an add of 0 where real time forbids it.
  return replay(operations, order, counter) === null ? order : null;
}

function followLevels(
  levels: readonly CounterLevel[],
  infos: InfoAdds,
  hasTime: () => boolean,
): PrefixOrder | null {
  const start = { open: [], ahead: [], used: new Map(), usedSum: 0, usedCount: 0 };
  /**
   * Entry n has the partial linearizations that explain the reads of the n lowest values. Old
   * entries are emptied once the search can no longer backtrack to them.
   */
  const orders: (readonly PrefixOrder[])[] = [
    [{ ...start, at: Number.NEGATIVE_INFINITY, path: null }],
  ];
  let left = levels.length * MAX_EXTENDED_ORDERS.perLevel + MAX_EXTENDED_ORDERS.more;
  let width = BEAM_WIDTH.first;
  let furthest = 0;
  for (let number = 0; number < levels.length && left > 0 && hasTime(); ) {
    const before = orders[number] ?? [];
    left -= before.length;
    const next = before.flatMap((order) => extendOrder(order, levels, number, infos));
    if (next.length > 0) {
      number += 1;
      orders[number] = selectBest(next, width);
      if (number > furthest) {
        furthest = number;
        width = BEAM_WIDTH.first;
        if (number > BACKTRACK_LEVELS.max) orders[number - BACKTRACK_LEVELS.max - 1] = [];
      }
      continue;
    }
    width *= 4;
    if (width > BEAM_WIDTH.max) return null;
    number = Math.max(
      0,
      furthest - BACKTRACK_LEVELS.max,
      number - Math.max(BACKTRACK_LEVELS.min, width >> 1),
    );
  }
  return orders[levels.length]?.[0] ?? null;
}

/**
 * Returns the partial linearizations that the beam search keeps. If the best ones use n info
 * adds, it keeps up to `width` that use n, and up to `width` that use n + 1.
 */
function selectBest(orders: readonly PrefixOrder[], width: number): PrefixOrder[] {
  const min = orders.reduce(
    (count, { usedCount }) => Math.min(count, usedCount),
    Number.POSITIVE_INFINITY,
  );
  const selected: PrefixOrder[] = [];
  for (const count of [min, min + 1]) {
    const different = new Map<string, PrefixOrder>();
    const some = orders.filter(({ usedCount }) => usedCount === count);
    // Prefer orders with many unused adds, because they leave more choices for later reads.
    for (const order of some.sort((a, b) => b.open.length - a.open.length)) {
      if (different.size === width) break;
      const name = order.open.map(({ id }) => id).join(' ');
      if (!different.has(name)) different.set(name, order);
    }
    for (const order of different.values()) selected.push(order);
  }
  return selected;
}

function listOrderedIds(
  { path }: PrefixOrder,
  levels: readonly CounterLevel[],
  answered: readonly Operation[],
): number[] {
  const steps: (readonly Operation[])[] = [];
  for (let link: AddsPath | null = path; link !== null; link = link.before) steps.push(link.adds);
  const order = levels.flatMap(({ reads }) => [...(steps.pop() ?? []), ...reads]);
  const isOrdered = new Set(order);
  // Answered adds that are not in `order` yet take effect after the last read.
  return [...order, ...answered.filter((add) => !isOrdered.has(add))].map(({ id }) => id);
}
