import type { Operation } from '../../history/operation.ts';

/** An acquire and its release. `release` is null if the lock is never released. */
export interface CriticalSection {
  readonly acquire: Operation;
  readonly release: Operation | null;
}

/** The critical sections of a lock, or the operations that cannot be paired into sections. */
type CriticalSections =
  | {
      readonly sections: readonly CriticalSection[];
      /**
       * A crashed acquire that may have taken the lock and never released it. If there are several,
       * this is the one that was called first.
       */
      readonly spare: Operation | null;
    }
  /** The operations of a process whose acquires and releases cannot be paired. */
  | { readonly notAlternating: readonly Operation[] };

/**
 * Pairs each process's first acquire with its first release, its second with its second, and so on.
 * No other pairing needs to be tried, because a process's acquires are identical and sequential.
 *
 * A crashed acquire is included if an answered release would otherwise have no acquire. A crashed
 * release is included if its process holds the lock. An acquire or release that the lock refused is
 * ignored.
 *
 * @returns null if a process continued after a crashed operation
 */
export function findCriticalSections(operations: readonly Operation[]): CriticalSections | null {
  const byProcess = new Map<Operation['process'], Operation[]>();
  for (const operation of operations) {
    const own = byProcess.get(operation.process);
    if (own?.at(-1)?.outcome === 'info') return null;
    if (operation.outcome === 'mismatch') continue;
    if (own === undefined) byProcess.set(operation.process, [operation]);
    else own.push(operation);
  }
  const sections: CriticalSection[] = [];
  let spare: Operation | null = null;
  for (const own of byProcess.values()) {
    const pairs = pairUp(own);
    if (pairs === null) return { notAlternating: own };
    for (const pair of pairs) sections.push(pair);
    const last = own.at(-1);
    if (last?.outcome !== 'info' || last.f !== 'acquire') continue;
    const isFree = pairs.every(({ acquire, release }) => release !== null && acquire !== last);
    if (isFree && (spare === null || last.callAt < spare.callAt)) spare = last;
  }
  return { sections, spare };
}

function pairUp(own: readonly Operation[]): CriticalSection[] | null {
  const answered = own.filter(({ outcome }) => outcome === 'ok');
  const acquires = answered.filter(({ f }) => f === 'acquire');
  const releases = answered.filter(({ f }) => f === 'release');
  const crashed = own.at(-1);
  if (crashed?.outcome === 'info') {
    // If there is one release too many, the crashed acquire must have taken effect.
    if (crashed.f === 'acquire' && releases.length === acquires.length + 1) acquires.push(crashed);
    // Assume that the crashed release took effect. This is safe: it never returned, so it can still
    // be linearized after everything else.
    if (crashed.f === 'release' && acquires.length > releases.length) releases.push(crashed);
  }
  const open = acquires.length - releases.length;
  if (open !== 0 && open !== 1) return null;
  return acquires.map((acquire, i) => ({ acquire, release: releases[i] ?? null }));
}

/**
 * A critical section, and the time in which it certainly held the lock. Usually that is from the
 * return of the acquire (`firstReturn`) to the call of the release (`lastCall`). In general, these
 * are the earlier of the two returns and the later of the two calls.
 */
export interface SectionTimes {
  readonly section: CriticalSection;
  readonly firstReturn: number;
  /** The later of the two call times; Infinity if the lock is never released. */
  readonly lastCall: number;
}

/** The sections in an order that real time allows, or two sections that certainly overlap. */
type SectionOrder =
  | { readonly order: SectionTimes[] }
  | { readonly conflict: readonly [SectionTimes, SectionTimes] };

/**
 * Orders critical sections by real time. Section A must precede section B if A's acquire or release
 * returned before B's acquire or release was called. If B must also precede A, the two sections
 * held the lock at the same time, which is a conflict.
 *
 * Gibbons and Korach use the same test for registers: "Testing shared memories", 1997.
 */
export function orderSections(sections: readonly CriticalSection[]): SectionOrder {
  const order = sections.map(getSectionTimes);
  order.sort(
    (a, b) =>
      a.firstReturn - b.firstReturn ||
      compare(a.lastCall, b.lastCall) ||
      compare(getReleaseReturn(a.section), getReleaseReturn(b.section)),
  );
  for (const [i, one] of order.entries()) {
    const next = order[i + 1];
    if (next !== undefined && next.firstReturn < one.lastCall) return { conflict: [one, next] };
  }
  return { order };
}

/** Returns the time at which the release returned; Infinity if it never did. */
export function getReleaseReturn({ release }: CriticalSection): number {
  return release?.returnAt ?? Number.POSITIVE_INFINITY;
}

/** Compares two times for sorting. `a - b` would be NaN if both are Infinity. */
function compare(a: number, b: number): number {
  return a < b ? -1 : Number(a > b);
}

export function getSectionTimes(section: CriticalSection): SectionTimes {
  const { acquire, release } = section;
  if (release === null) {
    return { section, firstReturn: acquire.returnAt, lastCall: Number.POSITIVE_INFINITY };
  }
  return {
    section,
    firstReturn: Math.min(acquire.returnAt, release.returnAt),
    lastCall: Math.max(acquire.callAt, release.callAt),
  };
}
