import type { Operation } from '../../history/operation.ts';
import {
  type CriticalSection,
  findCriticalSections,
  getReleaseReturn,
} from './critical-sections.ts';
import type { Hold, RefusedOperations, UnexplainedRefusals } from './hold.ts';

/**
 * Finds where one process first acquires a lock that it already holds, or releases a lock that it
 * does not hold. Returns a short run of the process's operations around that point.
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
 * Returns the acquire and release of `section`, plus any neighboring operations of the same process
 * that could change how acquires pair with releases.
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
 * separating an acquire from its release. At such an index the process does not hold the lock, and
 * the operation does not overlap its neighbors in time.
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
 * Collects the culprits for wrongly refused acquires or releases:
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
  /** The cutoff time. A section is a culprit if its release was called at this time or later. */
  let since = isHeldTooShort ? before.at(-1)?.lastCall : undefined;
  for (let at = before.length - 1; at >= 0 && since !== undefined; at--) {
    const { section, firstReturn, lastCall, from, until } = before[at] as Hold;
    if (lastCall < since) {
      // This section is older than the cutoff. It matters only if its release was still running at
      // the cutoff, and the operations of its process overlap each other.
      const releasedAt = getReleaseReturn(section);
      if (releasedAt < since || releasedAt === Number.POSITIVE_INFINITY) continue;
      const around = expandToCutPoints(operations, section);
      if (around.length > 2) add(around);
      continue;
    }
    add(expandToCutPoints(operations, section));
    if (until > lastCall || until === getReleaseReturn(section)) continue;
    // This section gave up the lock at the earliest possible time: the call of its release. Blame
    // the refused operations that kept it from holding the lock longer.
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
 * operation returns. If an acquire is still running then, it might hold the lock, so the proof is
 * complete only when the acquire of the next critical section returns.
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
