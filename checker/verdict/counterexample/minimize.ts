import type { Operation } from '../../core/history/operation.ts';
import { isRefuted, type RefuteContext } from './refute.ts';
import { listUnits, type RemovalUnit, removeUnits } from './units.ts';

/** A few operations that contradict each other: a history of only these is not linearizable. */
export interface Culprits {
  readonly operations: readonly Operation[];
  /** True if it is proven that no further unit can be removed. */
  readonly minimal: boolean;
}

/**
 * Minimizes a violation by delta debugging (Zeller and Hildebrandt 2002). It removes groups of
 * operations (see `RemovalUnit`) as long as the rest has no linearization: many at a time at first,
 * and finally one by one. If time runs out, it returns the smallest result so far.
 *
 * @param operations in the order of their calls, known to have no linearization
 * @param kept operations that must stay. With these, `minimal` says nothing about them
 */
export function minimize(
  operations: readonly Operation[],
  context: RefuteContext,
  kept: readonly Operation[] = [],
): Culprits {
  if (!context.canContinue()) return { operations, minimal: false };
  let smallest = operations;
  let size = Math.ceil(listUnits(operations, context.model).length / 2);
  for (;;) {
    const pass = runPass(smallest, Math.max(1, size), context, kept);
    const isSmaller = pass.operations.length < smallest.length;
    smallest = pass.operations;
    if (!context.canContinue()) return { operations: smallest, minimal: false };
    if (size <= 1 && !isSmaller) return { operations: smallest, minimal: !pass.isUnsure };
    size = Math.ceil(size / 2);
    if (size > 1) size = Math.min(size, Math.ceil(smallest.length / 2));
  }
}

/** The operations that are left after one attempt to remove some. */
interface RemainingOperations {
  readonly operations: readonly Operation[];
  /** True if the result may not be minimal, because a search ran out of budget. */
  readonly isUnsure: boolean;
}

/** Tries to remove `size` units at a time, and keeps each removal that leaves a violation. */
function runPass(
  operations: readonly Operation[],
  size: number,
  context: RefuteContext,
  kept: readonly Operation[],
): RemainingOperations {
  let smallest = operations;
  let isUnsure = false;
  let units: readonly RemovalUnit[] = listUnits(smallest, context.model);
  for (let start = 0; start < units.length && context.canContinue(); ) {
    const rest = removeUnits(smallest, units.slice(start, start + size), context.model);
    const isAllowed = rest.length > 0 && kept.every((operation) => rest.includes(operation));
    const refuted = isAllowed && isRefuted(rest, context);
    isUnsure ||= refuted === null;
    if (refuted === true) {
      smallest = rest;
      units = listUnits(smallest, context.model);
    } else start += size;
  }
  return { operations: smallest, isUnsure };
}
