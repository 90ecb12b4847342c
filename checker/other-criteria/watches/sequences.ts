import { jsonKey } from '../../core/history/json.ts';
import { countLeading } from '../../count-leading.ts';
import type { Write } from './accesses.ts';
import { groupBy } from './lists.ts';
import { type DeliveredStream, type Delivery, isEvent, type Mark, nameKeys } from './streams.ts';
import type { WriteIndex } from './write-index.ts';

/** An event or a mark whose write is known. */
export type Matched = (Delivery | Mark) & { readonly write: Write };

/** Any event, or a mark whose write is known. */
type Change = Delivery | Matched;

/** Items of one stream that must be in the order of their writes. */
export interface Sequence {
  readonly stream: DeliveredStream;
  /** After a resume, the first may be the last one of the stream that it continues. */
  readonly items: readonly [Change, ...Change[]];
  /** The stream covers all writes that began after this time. */
  readonly sinceAt: number;
}

/** Two items that follow each other. */
export interface Succession {
  readonly earlier: Matched;
  readonly wrong: Matched;
}

/** Splits streams into sequences, and joins each to what came before its resume. */
export class Sequences {
  readonly #all = new Map<DeliveredStream, readonly Change[]>();
  readonly #byKey = new Map<DeliveredStream, ReadonlyMap<string, readonly Change[]>>();
  /** Where each position first arrived that a stream resumes from. */
  readonly #origins = new Map<unknown, Mark | undefined>();
  readonly #overtaken: ReadonlySet<Change>;

  constructor(streams: readonly DeliveredStream[], index: WriteIndex) {
    for (const { after } of streams)
      if (after !== undefined) this.#origins.set(jsonKey(after), undefined);
    for (const stream of streams) {
      const changes = listChanges(stream);
      this.#all.set(stream, changes);
      this.#byKey.set(stream, groupBy(changes, getKey));
      for (const item of stream.items) this.#noteOrigin(item);
    }
    this.#overtaken = new Set(streams.flatMap((stream) => listOvertakenDeletes(stream, index)));
  }

  /** One for each key of the stream. */
  listByKey(stream: DeliveredStream): readonly Sequence[] {
    const keys = [...(this.#byKey.get(stream)?.keys() ?? [])];
    return keys.flatMap((key) => this.#join(stream, (joined) => this.#byKey.get(joined)?.get(key)));
  }

  /** One for all keys, unless the stream has no events. */
  listAcrossKeys(stream: DeliveredStream): readonly Sequence[] {
    // A watch of other keys may have passed changes that this one covers.
    const isAlike = (other: DeliveredStream) =>
      other.hasOneOrder && nameKeys(other) === nameKeys(stream);
    return this.#join(stream, (joined) => (isAlike(joined) ? this.#all.get(joined) : undefined));
  }

  /** The pairs of items whose writes must have happened in this order. */
  listSteps({ items, stream }: Sequence): readonly Succession[] {
    const steps: Succession[] = [];
    let earlier: Matched | undefined;
    for (const wrong of items) {
      if (this.#overtaken.has(wrong)) earlier = undefined;
      if (!isMatched(wrong)) continue;
      const mayRepeat = stream.level === 'latest' || !isEvent(wrong);
      if (earlier && !(mayRepeat && earlier.write === wrong.write)) steps.push({ earlier, wrong });
      earlier = wrong;
    }
    return steps;
  }

  #noteOrigin(item: Mark): void {
    const position = jsonKey(item.position ?? null);
    if (!this.#origins.has(position)) return;
    const known = this.#origins.get(position);
    if (!known || known.stream === item.stream || item.time < known.time)
      this.#origins.set(position, item);
  }

  #join(
    stream: DeliveredStream,
    select: (joined: DeliveredStream) => readonly Change[] | undefined,
  ): Sequence[] {
    const [first, ...others] = select(stream) ?? [];
    if (first === undefined) return [];
    const { after, readyAt, level } = stream;
    const origin = after === undefined ? undefined : this.#origins.get(jsonKey(after));
    const sinceAt = readyAt ?? origin?.time ?? Infinity;
    // Numbers have stronger rules, which also allow for a stream that ends within a position.
    const isJoined =
      origin?.stream.level === 'every' && level === 'every' && typeof after !== 'number';
    const old = (isJoined && select(origin.stream)) || [];
    const last =
      old[countLeading(old.length, (i) => (old[i]?.index ?? 0) <= (origin?.index ?? 0)) - 1];
    return [{ stream, sinceAt, items: last ? [last, first, ...others] : [first, ...others] }];
  }
}

export function isMatched(item: Delivery | Mark): item is Matched {
  return item.write !== undefined;
}

export function getKey(change: Change): string {
  return isEvent(change) ? change.key : change.write.key;
}

/** Leaves out the events that only repeat the last one of their key. */
function listChanges({ items }: DeliveredStream): readonly Change[] {
  const latest = new Map<string, Write | undefined>();
  return items.filter((item): item is Change => {
    if (!isEvent(item)) return isMatched(item);
    if (isMatched(item) && latest.get(item.key) === item.write) return false;
    latest.set(item.key, item.write);
    return true;
  });
}

/**
 * A watch for the latest value may look up the value of an update when it delivers it, as MongoDB's
 * `updateLookup` does. That value can be newer than a delete whose event is still to come. Such a
 * watch has at most one event for each write, and an update needs two writes before the delete.
 */
function listOvertakenDeletes(
  { level, events }: DeliveredStream,
  index: WriteIndex,
): readonly Delivery[] {
  if (level === 'every') return [];
  return [...groupBy(events, ({ key }) => key).values()].flatMap((some) =>
    some.filter(({ key, value, time, write }, earlierEvents) => {
      if (value !== null) return false;
      const earlierWrites = index.countUntil(key, Math.min(time, write?.returnAt ?? time)) - 1;
      return earlierWrites >= Math.max(2, earlierEvents);
    }),
  );
}
