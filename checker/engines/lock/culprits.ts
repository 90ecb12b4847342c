import type { Operation } from '../../history/operation.ts';
import {
  type CriticalSection,
  findCriticalSections,
  getReleaseReturn,
} from './critical-sections.ts';
import type { Hold, RefusedOperations, UnexplainedRefusals } from './hold.ts';

/**
 * Finds where one process first acquires a lock that it already holds, or releases a lock that it
 * does not hold. Returns a few consecutive operations of the process around that point.
 *
 * @returns null if those few operations alone do not prove the violation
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
 * Returns the acquire and release of `section`, for use in a counterexample. If they overlap other
 * operations of the same process in time, it returns those too. Without them, acquires and releases
 * could pair up differently.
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
 * Returns the indexes at which the operations of one process (`own`) can be split without
 * separating an acquire from its release. Index i qualifies if the process does not hold the lock
 * before `own[i]`, and `own[i]` does not overlap its neighbors in time.
 */
function findCutPoints(own: readonly Operation[]): number[] {
  let held = 0;
  return [...own.keys()].filter((index) => {
    const isCut = held === 0 && !touchesPrevious(own, index) && !touchesPrevious(own, index + 1);
    held += own[index]?.f === 'acquire' ? 1 : -1;
    return isCut;
  });
}

/** True if `own[index]` overlaps the previous operation in time, so either may come first. */
function touchesPrevious(own: readonly Operation[], index: number): boolean {
  const [before, operation] = [own[index - 1], own[index]];
  return before !== undefined && operation !== undefined && before.returnAt >= operation.callAt;
}

/**
 * Collects the operations that prove that an acquire or release was wrongly refused:
 *
 * - the refused operations themselves
 * - the critical section that was running at the time, or that came next
 * - for a refused acquire, the earlier sections that show that the lock was already free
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
  /** The proof needs every critical section whose release was called at this time or later. */
  let since = isHeldTooShort ? before.at(-1)?.lastCall : undefined;
  for (let at = before.length - 1; at >= 0 && since !== undefined; at--) {
    const { section, firstReturn, lastCall, from, until } = before[at] as Hold;
    if (lastCall < since) {
      // This section's release was called before `since`. The proof needs the section only if that
      // release was still running at `since`, and its process has overlapping operations.
      const releasedAt = getReleaseReturn(section);
      if (releasedAt < since || releasedAt === Number.POSITIVE_INFINITY) continue;
      const around = expandToCutPoints(operations, section);
      if (around.length > 2) add(around);
      continue;
    }
    add(expandToCutPoints(operations, section));
    if (until > lastCall || until === getReleaseReturn(section)) continue;
    // The lock was freed at the very call of this section's release, although the release ran
    // longer. Add the refused operations that rule out a later moment.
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
 * Returns the time at which a refusal is known to be wrong. Normally that is when the refused
 * operation returns. But another acquire may still be running then, and might already hold the
 * lock. In that case, the proof must wait until the acquire of the critical section `next` returns.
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
