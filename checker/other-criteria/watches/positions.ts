/** The rules that need no order of the writes: on repeats, and on positions that are numbers. */

import { sameJson } from '../../core/history/json.ts';
import { countLeading } from '../../count-leading.ts';
import type { Write } from './accesses.ts';
import { groupBy, listRunningMax } from './lists.ts';
import type { Problem } from './problem.ts';
import {
  type DeliveredStream,
  type Delivery,
  groupByRequest,
  isEvent,
  type Mark,
  selectCovered,
} from './streams.ts';

type Numbered<T> = T & { readonly position: number };

function isNumbered<T extends { readonly position?: unknown }>(item: T): item is Numbered<T> {
  return typeof item.position === 'number';
}

function identify({ key, position }: Numbered<Delivery | Write>): string {
  return `${position} ${key}`;
}

/** The first event that a stream of every change has delivered before. */
export function findRepeat({ level, events }: DeliveredStream): Problem | null {
  const seen = new Map<Write | string, Delivery>();
  for (const wrong of level === 'every' ? events : []) {
    const change = wrong.write ?? (isNumbered(wrong) ? identify(wrong) : undefined);
    if (change === undefined) continue;
    const earlier = seen.get(change);
    if (earlier !== undefined) return { rule: 'twice', wrong, earlier };
    seen.set(change, wrong);
  }
  return null;
}

/**
 * The first position of a stream that is behind its start, its marks or its earlier events. A watch
 * for the latest value may list the keys in any order, also those that have not changed, as Consul
 * does.
 */
export function findFall(stream: DeliveredStream): Problem | null {
  const { items, after, hasOneOrder, level } = stream;
  const lastOfKey = new Map<string, Numbered<Delivery>>();
  let highest: Numbered<Delivery | Mark> | undefined;
  let mark: Numbered<Mark> | undefined;
  for (const wrong of items.filter(isNumbered)) {
    let earlier = highest;
    if (isEvent(wrong) && level === 'latest') {
      const previous = lastOfKey.get(wrong.key);
      lastOfKey.set(wrong.key, wrong);
      if (previous ? sameJson(previous.value, wrong.value) : mayBeOlderThanStream(wrong)) continue;
      if (!hasOneOrder) earlier = mark;
      if (previous && previous.position > (earlier?.position ?? -Infinity)) earlier = previous;
    }
    if (earlier && isBehind(wrong, earlier.position, !isEvent(earlier)))
      return { rule: 'falls', wrong, earlier };
    if (typeof after === 'number' && isBehind(wrong, after, true))
      return { rule: 'not after', wrong };
    const isAtomic = hasOneOrder && level === 'every' && earlier?.position === wrong.position;
    if (isAtomic && earlier && isEvent(earlier) && isEvent(wrong) && wrong.isFirstOfBatch)
      return { rule: 'split', wrong, earlier };
    if (!isEvent(wrong)) mark = wrong;
    if (wrong.position >= (highest?.position ?? -Infinity)) highest = wrong;
  }
  return null;
}

/**
 * @param isComplete whether all events of that position have been delivered. A mark may still
 *   repeat it
 */
function isBehind(item: Numbered<Delivery | Mark>, position: number, isComplete: boolean): boolean {
  return item.position < position || (item.position === position && isComplete && isEvent(item));
}

function mayBeOlderThanStream({ stream, position, write }: Numbered<Delivery>): boolean {
  const { after, readyAt = Infinity } = stream;
  return typeof after === 'number' ? position <= after : (write?.callAt ?? -Infinity) <= readyAt;
}

/**
 * After a resume, a watch for the latest value may repeat what a key had at that position, but
 * nothing older.
 */
export function* findOldRepeats(streams: readonly DeliveredStream[]): Iterable<Problem> {
  const resumed = streams.filter(
    ({ level, after }) => level === 'latest' && typeof after === 'number',
  );
  if (resumed.length === 0) return;
  const all = streams.flatMap(({ events }) => events.filter(isNumbered));
  const byKey = groupBy(
    all.sort((a, b) => a.position - b.position),
    ({ key }) => key,
  );
  for (const { events, after } of resumed) {
    for (const wrong of events.filter(isNumbered)) {
      const some = byKey.get(wrong.key) ?? [];
      const last = some[countUpTo(some, after as number) - 1];
      if (last && last.position > wrong.position && !sameJson(last.value, wrong.value))
        yield { rule: 'not after', wrong };
    }
  }
}

function countUpTo(sorted: readonly Numbered<unknown>[], position: number): number {
  return countLeading(sorted.length, (i) => (sorted[i]?.position ?? 0) <= position);
}

/** A watch can go on at another node only if a write has the same position there. */
export function* findTwoPositions(
  firstEvents: ReadonlyMap<Write, Delivery>,
  streams: readonly DeliveredStream[],
): Iterable<Problem> {
  // A watch for the latest value may repeat one under a later position.
  for (const { events } of streams.filter(({ level }) => level === 'every')) {
    for (const wrong of events.filter(isNumbered)) {
      const { write } = wrong;
      const first = write && firstEvents.get(write);
      const other =
        write?.position !== undefined || first?.stream.level !== 'every' ? write : first;
      if (other && isNumbered(other) && other.position !== wrong.position)
        yield { rule: 'two positions', wrong, other };
    }
  }
}

/**
 * A stream of every change must have all that anybody has seen between its start and its last
 * position.
 */
export function* findSkippedPositions(
  writes: readonly Write[],
  all: readonly DeliveredStream[],
): Iterable<Problem | null> {
  const streams = all.filter(({ level }) => level === 'every');
  const known = new Map<string, Numbered<Delivery | Write>>();
  for (const some of [...streams.map(({ events }) => events), writes]) {
    for (const change of some) if (isNumbered(change)) known.set(identify(change), change);
  }
  const byKey = groupBy(known.values(), ({ key }) => key);
  for (const group of groupByRequest(streams)) {
    const changes = selectCovered(byKey, group[0].request).toSorted(
      (a, b) => a.position - b.position,
    );
    const calls = changes.map(
      (change) => ('stream' in change ? change.write : change)?.callAt ?? -Infinity,
    );
    const lastCalls = listRunningMax(calls);
    for (const stream of group) {
      const { readyAt = Infinity } = stream;
      const older = countLeading(changes.length, (i) => (lastCalls[i] as number) <= readyAt);
      yield findSkipped(stream, changes, older);
    }
  }
}

/**
 * @param older how many of the changes come before the first whose write began after the stream was
 *   ready
 */
function findSkipped(
  { items, events, after, hasOneOrder }: DeliveredStream,
  changes: readonly Numbered<Delivery | Write>[],
  older: number,
): Problem | null {
  if (!events.every(isNumbered)) return null;
  const numbered = items.filter(isNumbered);
  const start = typeof after === 'number' ? after : (numbered[0]?.position ?? Infinity);
  const shown = new Set(events.map(identify));
  let at = Math.min(older, countUpTo(changes, start));
  for (const wrong of numbered) {
    // Without one order, more events of the same position may be on their way.
    const isWhole = hasOneOrder || !isEvent(wrong);
    for (let missed = changes[at]; missed !== undefined; missed = changes[++at]) {
      if (missed.position > wrong.position || (missed.position === wrong.position && !isWhole))
        break;
      if (!shown.has(identify(missed))) return { rule: 'missing', wrong, missed };
    }
  }
  return null;
}
