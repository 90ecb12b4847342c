import type { Operation } from '../../history/operation.ts';
import { countLeading } from '../count-leading.ts';
import {
  type CriticalSection,
  releasedBy,
  type SectionTimes,
  timesOf,
} from './critical-sections.ts';

/** A critical section with the moments at which its operations take effect. */
export interface Hold extends SectionTimes {
  readonly from: number;
  readonly until: number;
}

/** When the lock is held, in the order of these times. */
interface Holds {
  readonly holds: readonly Hold[];
}

/** Refused operations that no choice of the times explains. */
export interface Unexplained {
  readonly unexplained: readonly Operation[];
  /** What was held before them. */
  readonly before: readonly Hold[];
  /**
   * The section that begins too late for a refused acquire, or ends too late for a refused release.
   */
  readonly next: CriticalSection | null;
}

/**
 * Chooses when the lock is acquired and released, so that every refused acquire finds it held, and
 * every refused release finds that its process does not hold it.
 *
 * Everything takes effect as late as possible:
 *
 * - an acquire when it returns, or already when a refused acquire returns that has not found the lock held yet
 * - a release when it returns, or already when the next section must begin, or when a refused release of its
 *   process returns
 *
 * That is exact. The longer a section holds the lock, the fewer refused acquires are left to the
 * next ones.
 *
 * @param order is changed if sections take the same instant
 * @param spare a crashed acquire that may take effect after all sections
 */
export function findHolds(
  order: SectionTimes[],
  refused: RefusedOperations,
  spare: Operation | null,
): Holds | Unexplained {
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
      // It could come right before the acquire if that did not have to take effect earlier.
      const isBoth = waiting !== undefined && release.callAt === firstReturn;
      const unexplained = isBoth ? [release, waiting] : [release];
      return { unexplained, before: holds, next: section };
    }
    const next = order[at + 1]?.firstReturn ?? Number.POSITIVE_INFINITY;
    heldUntil = Math.min(releasedBy(section), releaseBy, next);
    holds.push({ section, firstReturn, lastCall, from, until: heldUntil });
  }
  const waiting = refused.acquireAfter(heldUntil);
  if (waiting === undefined) return { holds };
  if (spare === null || waiting.returnAt < spare.callAt) {
    return { unexplained: [waiting], before: holds, next: null };
  }
  const times = timesOf({ acquire: spare, release: null });
  holds.push({ ...times, from: waiting.returnAt, until: Number.POSITIVE_INFINITY });
  return { holds };
}

/**
 * Sections that take the same instant are in the order of their releases, because the last of them
 * can hold the lock longest. If the lock must be held before that instant, the first section that
 * can begin by then comes next.
 */
function chooseNext(order: SectionTimes[], at: number, holdBy: number): SectionTimes {
  const first = order[at] as SectionTimes;
  const instant = first.firstReturn;
  if (holdBy >= instant) return first;
  for (let place = at; order[place]?.lastCall === instant; place++) {
    const one = order[place] as SectionTimes;
    if (one.section.acquire.callAt > holdBy) continue;
    order.copyWithin(at + 1, at, place);
    order[at] = one;
    return one;
  }
  return first;
}

/** Finds refused operations by their times. */
export class RefusedOperations {
  /** In the order of their calls. */
  readonly all: readonly Operation[];
  readonly #acquires: readonly Operation[];
  /** For each refused acquire: which of it and those called later returned first. */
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

  /** Of the refused acquires that were called after the moment, the one that returned first. */
  acquireAfter(moment: number): Operation | undefined {
    return this.#firstReturns[countCalledBy(this.#acquires, moment)];
  }

  /** The first refused release of the process that was called after the moment. */
  releaseAfter(moment: number, process: Operation['process']): Operation | undefined {
    const own = this.#releases.get(process);
    return own?.[countCalledBy(own, moment)];
  }
}

function countCalledBy(operations: readonly Operation[], moment: number): number {
  return countLeading(operations.length, (at) => (operations[at] as Operation).callAt <= moment);
}
