/** Finds the write that each event and each progress mark stands for. */
import type { Json } from '../../core/history/event.ts';
import { jsonKey } from '../../core/history/json.ts';
import type { Write } from './accesses.ts';
import { groupBy } from './lists.ts';
import type { Problem } from './problem.ts';
import { covers } from './records.ts';
import { type DeliveredStream, type Delivery, isEvent } from './streams.ts';
import type { Sources, WriteIndex } from './write-index.ts';

/**
 * Gives the events of a stream their writes, until one shows no write that had begun and did not
 * fail.
 */
export function matchEvents(
  { events, request, level }: DeliveredStream,
  index: WriteIndex,
): Problem | null {
  for (const wrong of events) {
    if (!covers(request, wrong.key)) return { rule: 'other key', wrong };
    const sources = index.find(wrong);
    if (sources === undefined)
      return { rule: 'no write', wrong, write: undefined, similar: findSimilar(wrong, index) };
    const exact = findExact(sources, wrong);
    const earliest = exact ?? sources.findByPosition(undefined);
    if (earliest === undefined || earliest.callAt > wrong.time)
      return { rule: 'no write', wrong, write: sources.first.hasFailed ? sources.first : earliest };
    wrong.write = exact;
  }
  if (events.every(({ write }) => write !== undefined)) return null;
  if (level === 'latest') for (const event of events) matchByTimes([event], index);
  else for (const some of groupBy(events, ({ key }) => key).values()) matchByTimes(some, index);
  return null;
}

function findExact(sources: Sources, { position }: Delivery): Write | undefined {
  return sources.only ?? (position === undefined ? undefined : sources.findByPosition(position));
}

/** A write that differs only in that one of the two values is the JSON text of the other. */
function findSimilar({ key, value }: Delivery, index: WriteIndex): Write | undefined {
  const values: Json[] = [JSON.stringify(value)];
  try {
    if (typeof value === 'string') values.push(JSON.parse(value));
  } catch {
    // It is an ordinary text.
  }
  return values.map((written) => index.find({ key, value: written })?.first).find(Boolean);
}

/**
 * Of several writes with its value, an event shows one that lies between those of its neighbours.
 * If none does, it gets one that is close, and the rules of order report that.
 *
 * @param events of one key, in the order of their writes
 */
function matchByTimes(events: readonly Delivery[], index: WriteIndex): void {
  let untilAt = Infinity;
  const limits = events.toReversed().map(({ time, write }) => {
    untilAt = Math.min(untilAt, time, write?.returnAt ?? Infinity);
    return untilAt;
  });
  let fromAt = -Infinity;
  for (const event of events) {
    const limit = limits.pop() as number;
    const { count, earliest } = event.write
      ? { count: 1, earliest: event.write }
      : (index.find(event) as Sources).search(fromAt, limit);
    if (count < 2) event.write = earliest;
    fromAt = Math.max(fromAt, earliest.callAt);
  }
}

/**
 * A position that is no number says something only by the event that has it, in any stream of every
 * change.
 */
export function matchMarks(all: readonly DeliveredStream[]): void {
  const streams = all.filter(({ level }) => level === 'every');
  const marks = streams.flatMap(({ items }) =>
    items.filter((item) => !isEvent(item) && typeof item.position !== 'number'),
  );
  if (marks.length === 0) return;
  const byPosition = groupBy(
    streams.flatMap(({ events }) => events.filter(({ position }) => position !== undefined)),
    ({ position = null }) => jsonKey(position),
  );
  for (const [position, some] of groupBy(marks, ({ position = null }) => jsonKey(position))) {
    const [write, ...others] = new Set(byPosition.get(position)?.map((event) => event.write));
    if (write === undefined || others.length > 0) continue;
    for (const mark of some) if (covers(mark.stream.request, write.key)) mark.write = write;
  }
}
