import type { Operation } from '../../history/operation.ts';
import { countLeading } from '../count-leading.ts';
import {
  type CriticalSection,
  getReleaseReturn,
  getSectionTimes,
  type SectionTimes,
} from './critical-sections.ts';

/** A critical section with the times at which its acquire and its release take effect. */
export interface Hold extends SectionTimes {
  readonly from: number;
  readonly until: number;
}

/** The periods in which the lock is held, in time order. */
interface Holds {
  readonly holds: readonly Hold[];
}

/**
 * Acquires or releases that were refused, although no timing of the critical sections explains why.
 */
export interface UnexplainedRefusals {
  readonly unexplained: readonly Operation[];
  /** The periods in which the lock was held before the refused operations. */
  readonly before: readonly Hold[];
  /**
   * The critical section that follows those in `before`, if any. Either it begins too late, so a
   * refused acquire found the lock free. Or it ends too late, so the holder's release was refused.
   */
  readonly next: CriticalSection | null;
}

/**
 * Chooses when each acquire and release takes effect, so that every refused acquire finds the lock
 * held, and every refused release finds that its process is not the holder.
 *
 * Each operation takes effect as late as possible, that is, at the first of its deadlines:
 *
 * - for an acquire: its return, or the return of a refused acquire that no earlier section
 *   justifies
 * - for a release: its return, the latest start of the next section, or the return of a refused
 *   release by the same process
 *
 * This greedy choice is optimal: the longer a section holds the lock, the fewer refused acquires
 * remain for later sections to explain.
 *
 * @param order the sections; zero-length sections at the same instant may be reordered in place
 * @param spare a crashed acquire that may take effect after all sections
 */
export function findHolds(
  order: SectionTimes[],
  refused: RefusedOperations,
  spare: Operation | null,
): Holds | UnexplainedRefusals {
  const holds: Hold[] = [];
  let heldUntil = Number.NEGATIVE_INFINITY;
  for (let at = 0; at < order.length; at++) {
    const waiting = refused.acquireAfter(heldUntil);
    const holdBy = waiting?.returnAt ?? Number.POSITIVE_INFINITY;
    const { section, firstReturn, lastCall } = chooseNext(order, at, holdBy);
    if (waiting !== undefined && holdBy < section.acquire.callAt) {
      return { unexplained: [waiting], before: holds, next: section };
    }
    const from = Math.min(firstReturn, holdBy);
    const release = refused.releaseAfter(from, section.acquire.process);
    const releaseBy = release?.returnAt ?? Number.POSITIVE_INFINITY;
    if (release !== undefined && releaseBy < lastCall) {
      // `waiting` is a refused acquire, so it needs the lock to be held. Blame it too if it forced
      // this section to begin early. With a later start, the refused release could have come before
      // the section.
      const isBoth = waiting !== undefined && release.callAt === firstReturn;
      const unexplained = isBoth ? [release, waiting] : [release];
      return { unexplained, before: holds, next: section };
    }
    const next = order[at + 1]?.firstReturn ?? Number.POSITIVE_INFINITY;
    heldUntil = Math.min(getReleaseReturn(section), releaseBy, next);
    holds.push({ section, firstReturn, lastCall, from, until: heldUntil });
  }
  const waiting = refused.acquireAfter(heldUntil);
  if (waiting === undefined) return { holds };
  if (spare === null || waiting.returnAt < spare.callAt) {
    return { unexplained: [waiting], before: holds, next: null };
  }
  const times = getSectionTimes({ acquire: spare, release: null });
  holds.push({ ...times, from: waiting.returnAt, until: Number.POSITIVE_INFINITY });
  return { holds };
}

/**
 * Picks the critical section for position `at` of the order. There is a choice only if several
 * sections can all begin and end at one instant. These are sorted by the return of their release,
 * so that the last one can hold the lock longest. Normally the first one is picked.
 *
 * But a refused acquire may require that the lock is held before that instant. Then the first of
 * these sections that can begin early enough is moved to position `at`.
 *
 * @param holdBy the return time of the next refused acquire: the lock must be held by then
 */
function chooseNext(order: SectionTimes[], at: number, holdBy: number): SectionTimes {
  const first = order[at] as SectionTimes;
  const instant = first.firstReturn;
  if (holdBy >= instant) return first;
  for (let index = at; order[index]?.lastCall === instant; index++) {
    const one = order[index] as SectionTimes;
    if (one.section.acquire.callAt > holdBy) continue;
    order.copyWithin(at + 1, at, index);
    order[at] = one;
    return one;
  }
  return first;
}

/** An index of the refused acquires and releases, for lookups by time. */
export class RefusedOperations {
  /** All refused operations, in call order. */
  readonly all: readonly Operation[];
  readonly #acquires: readonly Operation[];
  /** Entry i is the first to return among `#acquires[i]` and all acquires called after it. */
  readonly #firstReturns: readonly Operation[];
  readonly #releases = new Map<Operation['process'], Operation[]>();

  constructor(operations: readonly Operation[]) {
    this.all = operations.filter(({ outcome }) => outcome === 'mismatch');
    this.#acquires = this.all.filter(({ f }) => f === 'acquire');
    const firstReturns = [...this.#acquires];
    for (let at = firstReturns.length - 2; at >= 0; at--) {
      const [one, next] = [firstReturns[at] as Operation, firstReturns[at + 1] as Operation];
      if (next.returnAt < one.returnAt) firstReturns[at] = next;
    }
    this.#firstReturns = firstReturns;
    for (const release of this.all) {
      if (release.f !== 'release') continue;
      const own = this.#releases.get(release.process);
      if (own === undefined) this.#releases.set(release.process, [release]);
      else own.push(release);
    }
  }

  /** Returns the first to return among the refused acquires that were called after `moment`. */
  acquireAfter(moment: number): Operation | undefined {
    return this.#firstReturns[countCalledBy(this.#acquires, moment)];
  }

  /** Returns the first refused release that `process` called after `moment`. */
  releaseAfter(moment: number, process: Operation['process']): Operation | undefined {
    const own = this.#releases.get(process);
    return own?.[countCalledBy(own, moment)];
  }
}

function countCalledBy(operations: readonly Operation[], moment: number): number {
  return countLeading(operations.length, (at) => (operations[at] as Operation).callAt <= moment);
}
