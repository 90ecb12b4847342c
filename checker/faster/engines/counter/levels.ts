import type { Operation } from '../../../core/history/operation.ts';

/**
 * A counter value that at least one read returned. If the reads returned 0, 7, 3 and 7, the levels
 * are 0, 3 and 7. A monotonic counter passes through all levels in order.
 */
export interface CounterLevel {
  readonly value: number;
  /** The reads that returned this value, in call order. */
  readonly reads: readonly Operation[];
  /**
   * The time of the last call among the reads that returned this value or less. The counter cannot
   * rise above this value any earlier.
   */
  readonly from: number;
  /**
   * The time by which the counter must have reached `value`, because a read returned `value` or
   * more at that time.
   */
  readonly to: number;
  /**
   * The answered adds that a read of `value` may have seen, but a read of a lower value cannot.
   * They were called by the time `to`, but after the `to` of the next lower value.
   */
  readonly called: readonly Operation[];
  /**
   * The part of this value that must come from running or info adds. For example, it is 3 if the
   * value is 10, and the adds that returned before the time `from` total 7.
   */
  readonly room: number;
  /**
   * The smallest `room` of this value and all higher values that were read. When the counter is at
   * this value, the info adds that have taken effect cannot total more than this.
   */
  readonly minRoom: number;
}

export function getAmount({ input }: Operation): number {
  return Math.abs(Number(input));
}

export function sumAmounts(adds: readonly Operation[]): number {
  let sum = 0;
  for (const add of adds) sum += getAmount(add);
  return sum;
}

/**
 * Groups the reads by the value that they returned. All these values and all added amounts must
 * have the same sign.
 *
 * @param answered the adds that returned `ok`, in call order
 */
export function buildLevels(
  reads: readonly Operation[],
  answered: readonly Operation[],
): CounterLevel[] {
  const byValue = new Map<number, Operation[]>();
  for (const read of reads) {
    const value = Math.abs(Number(read.output));
    const same = byValue.get(value);
    if (same === undefined) byValue.set(value, [read]);
    else same.push(read);
  }
  const values = [...byValue.keys()].sort((a, b) => a - b);
  const to = new Map<number, number>();
  let earliest = Number.POSITIVE_INFINITY;
  for (const value of values.toReversed()) {
    for (const { returnAt } of byValue.get(value) ?? []) earliest = Math.min(earliest, returnAt);
    to.set(value, earliest);
  }
  const byReturn = answered.toSorted((a, b) => a.returnAt - b.returnAt);
  let from = Number.NEGATIVE_INFINITY;
  let called = 0;
  let returned = 0;
  let finished = 0;
  const levels = values.map((value) => {
    const same = byValue.get(value) ?? [];
    const until = to.get(value) ?? 0;
    for (const { callAt } of same) from = Math.max(from, callAt);
    const first = called;
    while ((answered[called]?.callAt ?? Number.POSITIVE_INFINITY) <= until) called += 1;
    for (; (byReturn[returned]?.returnAt ?? Number.POSITIVE_INFINITY) < from; returned++) {
      finished += getAmount(byReturn[returned] as Operation);
    }
    const room = value - finished;
    const own = answered.slice(first, called);
    return { value, reads: same, from, to: until, called: own, room, minRoom: room };
  });
  let minRoom = Number.POSITIVE_INFINITY;
  for (const level of levels.toReversed()) {
    minRoom = Math.min(minRoom, level.room);
    level.minRoom = minRoom;
  }
  return levels;
}
