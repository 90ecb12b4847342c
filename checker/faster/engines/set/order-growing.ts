import { type JsonKey, jsonKey } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import type { NeverAdded, WrongSetOrder } from '../../../core/models/set/explain.ts';
import { minBy, type ValueOperations } from './group-by-value.ts';
import type { LinearizationPoint } from './order-one-value.ts';
import { getReadValues, type SortedReads } from './reads.ts';

/**
 * The time span in which an add can take effect: after the call of the operation `from`, and before
 * the return of the operation `to`. Each is the add itself, or a read that limits it.
 */
interface Window {
  readonly operations: ValueOperations;
  readonly add: Operation;
  /** The index of the smallest read that saw the value, or `reads.length` if none did. */
  readonly readIndex: number;
  readonly from: Operation;
  readonly to: Operation;
}

/** The reason why a grow-only set is not linearizable. */
export type GrowthConflict = NeverAdded | WrongSetOrder;

/**
 * Linearizes a grow-only set. The reads take effect from smallest to largest. For example, with
 * reads of {1} and {1, 2}, add(2) must go between the two. Each add takes effect as early as it
 * can.
 */
export function orderGrowing(
  { reads, seen }: SortedReads,
  byValue: ReadonlyMap<JsonKey, ValueOperations>,
): LinearizationPoint[] | GrowthConflict {
  for (const [value, { first }] of seen) {
    const seenBy = reads[first];
    const add = byValue.get(value)?.add ?? null;
    if (add !== null || seenBy === undefined) continue;
    const unknown = getReadValues(seenBy).find((element) => jsonKey(element) === value) ?? null;
    return { kind: 'never added', seenBy, value: unknown };
  }
  const points: LinearizationPoint[] = [];
  const windows: Window[] = [];
  const bounds = findBounds(reads);
  for (const [value, operations] of byValue) {
    const { add, found, missed } = operations;
    for (const operation of missed) points.push({ operation, at: operation.callAt, rank: -1 });
    const readIndex = seen.get(value)?.first ?? reads.length;
    const isSeen = readIndex < reads.length || found.length > 0;
    const [seenBy] = found;
    if (add === null && seenBy !== undefined) {
      return { kind: 'never added', seenBy, value: seenBy.input ?? null };
    }
    if (add === null || (add.outcome === 'info' && !isSeen)) continue;
    windows.push(buildWindow(operations, add, readIndex, bounds));
  }
  windows.sort((a, b) => a.readIndex - b.readIndex);
  return orderGroups(reads, windows, points);
}

function orderGroups(
  reads: readonly Operation[],
  windows: readonly Window[],
  points: LinearizationPoint[],
): LinearizationPoint[] | GrowthConflict {
  /** Among the adds processed so far, the one whose earliest possible time is the latest. */
  let latest: Window | null = null;
  let next = 0;
  for (let readIndex = 0; readIndex <= reads.length; readIndex++) {
    const latestBefore: Window | null = latest;
    for (let window = windows[next]; window?.readIndex === readIndex; window = windows[next]) {
      const isDelayed = latestBefore !== null && latestBefore.from.callAt > window.from.callAt;
      const start = isDelayed ? latestBefore : window;
      if (start.from.callAt > window.to.returnAt) return wrongOrder(start, window, reads);
      addPoints(points, window, start.from.callAt);
      if (latest === null || window.from.callAt > latest.from.callAt) latest = window;
      next += 1;
    }
    const read = reads[readIndex];
    const at = Math.max(read?.callAt ?? 0, latest?.from.callAt ?? 0);
    if (read !== undefined) points.push({ operation: read, at, rank: 2 * readIndex + 1 });
  }
  return points;
}

function addPoints(
  points: LinearizationPoint[],
  { add, operations, readIndex }: Window,
  at: number,
): void {
  points.push({ operation: add, at, rank: 2 * readIndex });
  for (const operation of operations.found) {
    const rank = Number.POSITIVE_INFINITY;
    points.push({ operation, at: Math.max(operation.callAt, at), rank });
  }
}

function wrongOrder(first: Window, second: Window, reads: readonly Operation[]): GrowthConflict {
  const between = first === second ? null : (reads[first.readIndex] ?? null);
  return {
    kind: 'wrong order',
    first: first.from,
    second: second.to,
    firstAdd: first.add,
    secondAdd: second.add,
    between,
  };
}

/**
 * The reads that limit when an add can take effect. The add must follow every read that lacks its
 * value, and precede every read that has it. Indexes refer to the reads sorted by size.
 */
interface Bounds {
  /** Entry i is the read that was called last in `reads.slice(0, i)`. */
  readonly lastBefore: readonly (Operation | null)[];
  /** Entry i is the read that returned first in `reads.slice(i)`. */
  readonly firstFrom: readonly (Operation | null)[];
}

function findBounds(reads: readonly Operation[]): Bounds {
  const lastBefore: (Operation | null)[] = [null];
  for (const [readIndex, read] of reads.entries()) {
    const before = lastBefore[readIndex] ?? null;
    lastBefore.push(before !== null && before.callAt >= read.callAt ? before : read);
  }
  const firstFrom: (Operation | null)[] = Array.from({ length: reads.length + 1 }, () => null);
  for (let readIndex = reads.length - 1; readIndex >= 0; readIndex--) {
    const after = firstFrom[readIndex + 1] ?? null;
    const read = reads[readIndex] ?? null;
    firstFrom[readIndex] =
      after !== null && read !== null && after.returnAt <= read.returnAt ? after : read;
  }
  return { lastBefore, firstFrom };
}

function buildWindow(
  operations: ValueOperations,
  add: Operation,
  readIndex: number,
  { lastBefore, firstFrom }: Bounds,
): Window {
  const missed = minBy(operations.missed, ({ callAt }) => -callAt);
  const found = minBy(operations.found, ({ returnAt }) => returnAt);
  const before = [add, missed, lastBefore[readIndex] ?? null].filter(
    (operation) => operation !== null,
  );
  const after = [add, found, firstFrom[readIndex] ?? null].filter(
    (operation) => operation !== null,
  );
  const from = minBy(before, ({ callAt }) => -callAt) ?? add;
  const to = minBy(after, ({ returnAt }) => returnAt) ?? add;
  return { operations, add, readIndex, from, to };
}
