import type { Operation } from '../../history/operation.ts';
import {
  type CriticalSection,
  findCriticalSections,
  getReleaseReturn,
} from './critical-sections.ts';
import type { Hold, RefusedOperations, UnexplainedRefusals } from './hold.ts';

/**
 * Finds a short run of one process's operations in which acquires and releases cannot alternate.
 * The run contains the first acquire of a lock that the process already holds, or the first release
 * of a lock that it does not hold. It also contains neighboring operations whose order is ambiguous
 * because their times touch (see `touchesPrevious`).
 *
 * @returns null if the run alone does not prove the violation
 */
export function findNonAlternatingRun(own: readonly Operation[]): Operation[] | null {
  let held = 0;
  for (const [index, { f }] of own.entries()) {
    held += f === 'acquire' ? 1 : -1;
    if (held === 0 || held === 1) continue;
    const start = findCutPoints(own).findLast((at) => at <= index - (held < 0 ? 2 : 1)) ?? 0;
    let end = index + 1;
    while (touchesPrevious(own, end)) end += 1;
    const few = own.slice(start, end);
    const found = findCriticalSections(few);
    return found !== null && 'notAlternating' in found ? few : null;
  }
  return null;
}

/**
 * Returns the section's acquire and release, plus the neighboring operations of the same process
 * that could be paired with them instead (see `findCutPoints`).
 */
export function expandToCutPoints(
  operations: readonly Operation[],
  section: CriticalSection,
): Operation[] {
  const own = operations.filter(
    ({ process, outcome }) => process === section.acquire.process && outcome !== 'mismatch',
  );
  const indexes = listOperations(section).map((operation) => own.indexOf(operation));
  const cuts = findCutPoints(own);
  const start = cuts.findLast((at) => at <= Math.min(...indexes)) ?? 0;
  return own.slice(
    start,
    cuts.find((at) => at > Math.max(...indexes)),
  );
}

function listOperations({ acquire, release }: CriticalSection): Operation[] {
  return release === null ? [acquire] : [acquire, release];
}

/**
 * Returns the indexes at which one process's operations can be split into independent parts. A part
 * may begin with an operation if the process does not hold the lock before it, and the operation
 * touches neither of its neighbors.
 *
 * Two operations touch if one is called at the instant when the other returns. They can then take
 * effect in either order, so a release could belong to either of two acquires.
 */
function findCutPoints(own: readonly Operation[]): number[] {
  let held = 0;
  return [...own.keys()].filter((index) => {
    const isCut = held === 0 && !touchesPrevious(own, index) && !touchesPrevious(own, index + 1);
    held += own[index]?.f === 'acquire' ? 1 : -1;
    return isCut;
  });
}

/** True if the operation was called the instant the previous one returned, so the two can swap. */
function touchesPrevious(own: readonly Operation[], index: number): boolean {
  const [before, operation] = [own[index - 1], own[index]];
  return before !== undefined && operation !== undefined && before.returnAt >= operation.callAt;
}

/**
 * Collects the culprits for acquires or releases that were refused without reason. These are the
 * refused operations themselves, and the critical section during or before which they ran. For a
 * refused acquire, earlier sections are added to show that the lock was already free.
 */
export function collectRefusalCulprits(
  operations: readonly Operation[],
  refused: RefusedOperations,
  { unexplained, before, next }: UnexplainedRefusals,
): Operation[] {
  const culprits = new Set(unexplained);
  const add = (some: readonly Operation[]) => {
    for (const one of some) culprits.add(one);
  };
  if (next !== null) add(expandToCutPoints(operations, next));
  const isHeldTooShort = unexplained.some(({ f }) => f === 'acquire');
  /**
   * The loop below goes through the earlier critical sections from last to first. It adds a section
   * to the culprits if the section certainly held the lock until `since` or later.
   */
  let since = isHeldTooShort ? before.at(-1)?.lastCall : undefined;
  for (let at = before.length - 1; at >= 0 && since !== undefined; at--) {
    const { section, firstReturn, lastCall, from, until } = before[at] as Hold;
    if (lastCall < since) {
      // This section may have ended before `since`. It matters only if its release touches the next
      // acquire of the same process in time, so that the two can take effect in either order.
      const releasedAt = getReleaseReturn(section);
      if (releasedAt < since || releasedAt === Number.POSITIVE_INFINITY) continue;
      const around = expandToCutPoints(operations, section);
      if (around.length > 2) add(around);
      continue;
    }
    add(expandToCutPoints(operations, section));
    if (until > lastCall || until === getReleaseReturn(section)) continue;
    // This section had to end the instant its release was called. Add the operations that forced it
    // to end so early.
    const release = refused.releaseAfter(from, section.acquire.process);
    if (release?.returnAt === until) add([release]);
    if (from === firstReturn) continue;
    const previous = before[at - 1];
    const waiting = refused.acquireAfter(previous?.until ?? Number.NEGATIVE_INFINITY);
    if (waiting !== undefined) add([waiting]);
    since = previous?.lastCall;
  }
  const end = findProofTime(operations, unexplained[0] as Operation, next);
  return [...culprits].filter(({ callAt }) => callAt <= end);
}

/**
 * Returns the time at which it becomes certain that an operation was wrongly refused. Normally that
 * is when the operation returns. But an acquire that is still pending then might already hold the
 * lock. In that case it becomes certain only when the acquire of the section `next` returns.
 */
function findProofTime(
  operations: readonly Operation[],
  { returnAt }: Operation,
  next: CriticalSection | null,
): number {
  const isPending = operations.some(
    ({ f, outcome, callAt, returnAt: end }) =>
      f === 'acquire' && outcome !== 'mismatch' && callAt <= returnAt && returnAt < end,
  );
  return isPending && next !== null ? Math.max(returnAt, next.acquire.returnAt) : returnAt;
}
