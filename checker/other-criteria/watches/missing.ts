import { jsonKey } from '../../core/history/json.ts';
import { countLeading } from '../../count-leading.ts';
import type { Write } from './accesses.ts';
import { groupBy } from './lists.ts';
import type { Problem } from './problem.ts';
import { isMatched, type Matched, type Sequence } from './sequences.ts';
import { isEvent } from './streams.ts';
import type { Window, WriteGraph } from './write-graph.ts';

/** From the place of an event to that of the next one with its key, the watcher has its value. */
interface Stretch {
  readonly value: unknown;
  readonly from: number;
  until: number;
}

/**
 * Finds the first write that a sequence of every change has passed without having its value. A
 * write needs no event of its own, because the key may have had that value already.
 *
 * @param isChange whether a write has certainly changed its key. It decides before the key's first
 *   event
 */
export function findMissing(
  graph: WriteGraph,
  { items, sinceAt }: Sequence,
  isChange: (write: Write) => boolean,
): Problem | null {
  const matched = items.filter(isMatched);
  const [first, last] = [matched[0], matched.at(-1)];
  if (first === undefined || last === undefined) return null;
  const shown = new Set(matched.filter(isEvent).map(({ write }) => write));
  // A stream may begin with a mark at a change from before its time.
  if (first.write.callAt <= sinceAt) shown.add(first.write);
  const between = graph.listBetween(first.write, sinceAt, last.write);
  if (between.every((write) => shown.has(write))) return null;
  const places = new Map<Write, number>();
  for (const [place, { write }] of items.entries())
    if (write && !places.has(write)) places.set(write, place);
  const mayHaveHad = indexValues(items, isChange);
  const window = graph
    .listWindows(first.write, sinceAt, last.write, places)
    .find((gap) => !shown.has(gap.write) && !mayHaveHad(gap));
  if (window === undefined) return null;
  return { rule: 'missing', wrong: items[window.before] as Matched, missed: window.write };
}

/**
 * Returns a test of whether the watcher may have had the value of a write somewhere in its window.
 */
function indexValues(items: Sequence['items'], isChange: (write: Write) => boolean) {
  const stretches = new Map<string, Stretch[]>();
  for (const [from, item] of items.entries()) {
    if (!isEvent(item)) continue;
    const ofKey = stretches.get(item.key) ?? [];
    const previous = ofKey.at(-1);
    if (previous !== undefined) previous.until = from;
    ofKey.push({ value: jsonKey(item.value), from, until: Infinity });
    stretches.set(item.key, ofKey);
  }
  const byValue = new Map(
    [...stretches].map(([key, some]) => [key, groupBy(some, ({ value }) => value)]),
  );
  return ({ write, after, before }: Window): boolean => {
    const firstPlace = stretches.get(write.key)?.[0]?.from ?? Infinity;
    if (after < firstPlace && !isChange(write)) return true;
    const some = byValue.get(write.key)?.get(jsonKey(write.value)) ?? [];
    const count = countLeading(some.length, (i) => (some[i] as Stretch).from < before);
    return (some[count - 1]?.until ?? after) > after;
  };
}
