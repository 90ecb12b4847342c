/** The rules that need no order of the writes: on repeats, and on positions that are numbers. */
import { countLeading } from '../engines/count-leading.ts';
import type { Write } from './accesses.ts';
import type { Problem } from './problem.ts';
import {
  type Delivery,
  groupBy,
  groupByRequest,
  isEvent,
  type Mark,
  type Stream,
  selectCovered,
} from './streams.ts';

type Numbered<T> = T & { readonly position: number };

function isNumbered<T extends { readonly position?: unknown }>(one: T): one is Numbered<T> {
  return typeof one.position === 'number';
}

function identify({ key, position }: Numbered<Delivery | Write>): string {
  return `${position} ${key}`;
}

/** The first event that a stream of every change has delivered before. */
export function findRepeat({ level, events }: Stream): Problem | null {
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

/** The first position of a stream that is not beyond its start, its marks or its earlier events. */
export function findFall({ items, after, hasOneOrder, level }: Stream): Problem | null {
  let earlier: Numbered<Delivery | Mark> | undefined;
  for (const wrong of items.filter(isNumbered)) {
    if (earlier && wrong.position < earlier.position) return { rule: 'falls', wrong, earlier };
    if (isEvent(wrong)) {
      if (typeof after === 'number' && wrong.position <= after) return { rule: 'not after', wrong };
      if (earlier?.position === wrong.position) {
        if (!isEvent(earlier)) return { rule: 'falls', wrong, earlier };
        if (hasOneOrder && level === 'every' && wrong.isFirstOfBatch)
          return { rule: 'split', wrong, earlier };
      }
    }
    earlier = wrong;
  }
  return null;
}

/** A watch can go on at another node only if a write has the same position there. */
export function* findTwoPositions(
  firstEvents: ReadonlyMap<Write, Delivery>,
  streams: readonly Stream[],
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

/** A stream of every change must have all that anybody has seen between its first and last position. */
export function* findSkippedPositions(
  writes: readonly Write[],
  all: readonly Stream[],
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
    for (const stream of group) yield findSkipped(stream, changes);
  }
}

function findSkipped(
  { items, events, after, hasOneOrder }: Stream,
  changes: readonly Numbered<Delivery | Write>[],
): Problem | null {
  if (!events.every(isNumbered)) return null;
  const numbered = items.filter(isNumbered);
  const start = typeof after === 'number' ? after : (numbered[0]?.position ?? Infinity);
  const shown = new Set(events.map(identify));
  let at = countLeading(changes.length, (i) => (changes[i]?.position ?? 0) <= start);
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
