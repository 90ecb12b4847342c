import type { Operation } from '../../history/operation.ts';
import {
  type CriticalSection,
  findCriticalSections,
  getReleaseReturn,
} from './critical-sections.ts';
import type { Hold, RefusedOperations, UnexplainedRefusals } from './hold.ts';

/**
 * Finds a short run of one process's operations in which acquires and releases cannot alternate.
 * The run contains the first double acquire or surplus release, and the operations that touch it.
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

/** Returns the section's operations, extended within its process to the nearest cut points. */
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
 * Returns the indexes at which a process's operations can be split into independent parts. At such
 * an index the process holds nothing, and the operation touches neither neighbor. Operations that
 * touch can take effect in either order, so a release could belong to either of two acquires.
 */
function findCutPoints(own: readonly Operation[]): number[] {
  let held = 0;
  return [...own.keys()].filter((index) => {
    const isCut = held === 0 && !touchesPrevious(own, index) && !touchesPrevious(own, index + 1);
    held += own[index]?.f === 'acquire' ? 1 : -1;
    return isCut;
  });
}

/** True if the operation touches the previous one: it was called the instant that one returned. */
function touchesPrevious(own: readonly Operation[], index: number): boolean {
  const [before, operation] = [own[index - 1], own[index]];
  return before !== undefined && operation !== undefined && before.returnAt >= operation.callAt;
}

/**
 * Collects the culprits for unexplained refusals: the refused operations themselves, the next
 * critical section, and the earlier sections that ended too soon to explain them.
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
   * The walk back through earlier sections includes those whose last call is at or after `since`.
   */
  let since = isHeldTooShort ? before.at(-1)?.lastCall : undefined;
  for (let at = before.length - 1; at >= 0 && since !== undefined; at--) {
    const { section, firstReturn, lastCall, from, until } = before[at] as Hold;
    if (lastCall < since) {
      // An earlier section matters only if its release touches the next acquire of its process.
      const releasedAt = getReleaseReturn(section);
      if (releasedAt < since || releasedAt === Number.POSITIVE_INFINITY) continue;
      const around = expandToCutPoints(operations, section);
      if (around.length > 2) add(around);
      continue;
    }
    add(expandToCutPoints(operations, section));
    if (until > lastCall || until === getReleaseReturn(section)) continue;
    // The release was forced to take effect as early as possible. Include what forced it.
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
 * Returns the time at which the refusal is proven wrong, which is normally its return. If an
 * acquire is pending then, that acquire might explain the refusal, so the proof also needs the
 * return of the next section's acquire.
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
