import type { Operation } from '../history/operation.ts';
import { isRefuted, type RefuteContext } from './refute.ts';
import { type Unit, unitsOf, without } from './units.ts';

/** A few operations that have no linearization by themselves. */
export interface Culprits {
  readonly operations: readonly Operation[];
  /** True if it is known that removing any one `Unit` makes the operations linearizable. */
  readonly minimal: boolean;
}

/**
 * Minimizes a violation by delta debugging (Zeller and Hildebrandt 2002). It removes groups of
 * operations (see `Unit`) as long as the rest has no linearization: many at a time at first, and
 * finally one by one. If time runs out, it returns the smallest result so far.
 *
 * @param operations in the order of their calls, known to have no linearization
 */
export function minimize(operations: readonly Operation[], context: RefuteContext): Culprits {
  if (!context.goOn()) return { operations, minimal: false };
  let least = operations;
  let size = Math.ceil(unitsOf(operations, context.model).length / 2);
  for (;;) {
    const pass = onePass(least, Math.max(1, size), context);
    const isSmaller = pass.operations.length < least.length;
    least = pass.operations;
    if (!context.goOn()) return { operations: least, minimal: false };
    if (size <= 1 && !isSmaller) return { operations: least, minimal: !pass.isUnsure };
    size = Math.ceil(size / 2);
    if (size > 1) size = Math.min(size, Math.ceil(least.length / 2));
  }
}

interface Pass {
  readonly operations: readonly Operation[];
  /** True if some attempt ran out of time or memory, so the result may not be minimal. */
  readonly isUnsure: boolean;
}

/** Tries to remove each group of `size` units once. */
function onePass(operations: readonly Operation[], size: number, context: RefuteContext): Pass {
  let least = operations;
  let isUnsure = false;
  let units: readonly Unit[] = unitsOf(least, context.model);
  for (let start = 0; start < units.length && context.goOn(); ) {
    const rest = without(least, units.slice(start, start + size), context.model);
    const refuted = rest.length > 0 && isRefuted(rest, context);
    isUnsure ||= refuted === null;
    if (refuted === true) {
      least = rest;
      units = unitsOf(least, context.model);
    } else start += size;
  }
  return { operations: least, isUnsure };
}
