import type { Operation } from '../../../core/history/operation.ts';
import { type InfoAdds, type UsedAddCounts, withUsed } from './info-adds.ts';
import { type CounterLevel, getAmount, sumAmounts } from './levels.ts';

/**
 * `extendOrder` stops a pass when it has found this many ways to reach the next counter value. It
 * makes two passes: one without info adds and one with them.
 */
const MAX_EXTENSIONS = 16;
/** The maximum number of adds that `extendOrder` tries in one pass. */
const MAX_SUBSET_ATTEMPTS = 800;

/** A partial linearization. If reads returned 3, 7 and 9, it may explain only those of 3 and 7. */
export interface PrefixOrder {
  /** Answered adds that were called but are not linearized yet, sorted by return time. */
  readonly open: readonly Operation[];
  /**
   * The answered adds that took effect early: they are already linearized, but were still running
   * when the last linearized read was called.
   */
  readonly ahead: readonly Operation[];
  /** The info adds that this partial linearization uses, counted by amount. */
  readonly used: UsedAddCounts;
  readonly usedSum: number;
  readonly usedCount: number;
  /** The time at which the last operation took effect. */
  readonly at: number;
  readonly path: AddsPath | null;
}

/**
 * The adds of a partial linearization, as a linked list from last to first. If reads returned 3 and
 * then 7, one node has the adds from 0 to 3, and the next has the adds from 3 to 7.
 */
export interface AddsPath {
  readonly adds: readonly Operation[];
  readonly before: AddsPath | null;
}

/**
 * Extends a partial linearization with adds that raise the counter to the next value that a read
 * returned. Returns several alternative extensions, or none at a dead end.
 */
export function extendOrder(
  order: PrefixOrder,
  levels: readonly CounterLevel[],
  number: number,
  infos: InfoAdds,
): PrefixOrder[] {
  const level = levels[number] as CounterLevel;
  const open = [...order.open, ...level.called].sort((a, b) => a.returnAt - b.returnAt);
  // Give up if the last operation of `order` took effect too late: after a read had already
  // returned the next value, or after an add that is not linearized yet had returned.
  if (order.at > level.to || (open[0]?.returnAt ?? order.at) < order.at) return [];
  const urgent = open.filter(({ returnAt }) => returnAt < level.from);
  const missing = level.value - (levels[number - 1]?.value ?? 0) - sumAmounts(urgent);
  if (missing < 0) return [];
  const earliest = Math.max(order.at, level.from);
  const found: PrefixOrder[] = [];
  let tries = 0;
  let maxFound = 0;

  const add = (chosen: readonly Operation[], unanswered: readonly Operation[]) => {
    const adds = [...urgent, ...chosen, ...unanswered].sort((a, b) => a.callAt - b.callAt);
    const at = Math.max(earliest, adds.at(-1)?.callAt ?? earliest);
    const left = open.filter((add) => !adds.includes(add));
    if ((left[0]?.returnAt ?? at) < at) return;
    const ahead = [...order.ahead, ...chosen].filter(({ returnAt }) => returnAt >= level.from);
    const usedSum = order.usedSum + sumAmounts(unanswered);
    if (!hasRoom(ahead, usedSum, levels, number + 1)) return;
    const used = withUsed(order.used, unanswered);
    const usedCount = order.usedCount + unanswered.length;
    const path = { adds, before: order.path };
    found.push({ open: left, ahead, used, usedSum, usedCount, at, path });
  };

  const choose = (
    from: number,
    sum: number,
    chosen: readonly Operation[],
    skipped: readonly number[],
    usesInfo: boolean,
  ) => {
    if (usesInfo && sum > 0 && sum <= level.minRoom - order.usedSum) {
      const unanswered = infos.find(sum, order.used, level.to);
      if (unanswered !== null) add(chosen, unanswered);
    }
    if (sum === 0 && !usesInfo) add(chosen, []);
    if (sum === 0) return;
    const passed = [...skipped];
    for (let index = from; index < open.length && found.length < maxFound && tries > 0; index++) {
      tries -= 1;
      const add = open[index] as Operation;
      const amount = getAmount(add);
      if (amount === 0 || amount > sum || passed.includes(amount)) continue;
      choose(index + 1, sum - amount, [...chosen, add], passed, usesInfo);
      // Of several add(5), the first to return is the best choice, so skip the remaining add(5).
      // But do try them if this add was called so late that it would delay the reads.
      if (add.callAt <= earliest) passed.push(amount);
    }
  };

  for (const usesInfo of [false, true]) {
    tries = MAX_SUBSET_ATTEMPTS;
    maxFound = found.length + MAX_EXTENSIONS;
    choose(urgent.length, missing, [], [], usesInfo);
  }
  return found;
}

/**
 * True if the adds linearized so far keep the counter at or below the value of each later read.
 *
 * @param ahead the linearized adds that may still be pending during later reads
 * @param usedSum the total amount of the linearized info adds
 * @param first the index of the first entry of `levels` to check
 */
function hasRoom(
  ahead: readonly Operation[],
  usedSum: number,
  levels: readonly CounterLevel[],
  first: number,
): boolean {
  for (let number = first; number < levels.length; number++) {
    const { from, room } = levels[number] as CounterLevel;
    const sum = sumAmounts(ahead.filter(({ returnAt }) => returnAt >= from));
    if (sum === 0) return true;
    if (usedSum + sum > room) return false;
  }
  return true;
}
