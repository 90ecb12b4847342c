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

/** Refused acquires or releases that no timing of the critical sections can explain. */
export interface UnexplainedRefusals {
  readonly unexplained: readonly Operation[];
  /** The critical sections that come before the wrongly refused operations, in time order. */
  readonly before: readonly Hold[];
  /**
   * The critical section that conflicts with the refused operations, if any. It either begins too
   * late to explain a refused acquire, or ends too late to explain a refused release.
   */
  readonly next: CriticalSection | null;
}

/**
 * Chooses when each acquire and release takes effect. The times must explain the refusals. A
 * refused acquire needs a moment at which the lock is held. A refused release needs a moment at
 * which its process is not the holder.
 *
 * Each critical section keeps the lock as long as possible. This greedy choice is optimal, because
 * it leaves the fewest refused acquires for later sections to explain.
 *
 * @param order the critical sections in time order. Ties may be reordered in place.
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
      // Violation: a release was refused while its process held the lock. Usually the acquire and
      // the refused release prove this. But if the release was called just as the acquire returned,
      // it could have come first. Then we also need the refused acquire (`waiting`), which shows
      // that the lock was already held.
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
 * Returns the critical section that takes the lock next, and moves it to `order[at]`. If real time
 * allows several, it prefers one whose acquire was called by `holdBy`.
 *
 * @param holdBy the time by which the lock must be held, because a refused acquire returned then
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
  /** Entry i is the acquire with the earliest return in `#acquires.slice(i)`. */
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

  /** Among the refused acquires called after `moment`, finds the one that returned first. */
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
