import { countLeading } from '../engines/count-leading.ts';
import { jsonKey } from '../history/json.ts';
import type { Write } from './accesses.ts';
import { covers } from './records.ts';
import { type Delivery, groupBy, type Mark, type Stream } from './streams.ts';

/** An event whose write is known. */
export type Matched = Delivery & { readonly write: Write };

/** Events of one stream that must be in the order of their writes. */
export interface Sequence {
  readonly stream: Stream;
  /** After a resume, the first may be the last one of the stream that it continues. */
  readonly events: readonly [Matched, ...Matched[]];
  /** The stream covers all writes that began after this time. */
  readonly sinceAt: number;
}

/** Splits streams into sequences, and joins each to what came before its resume. */
export class Sequences {
  readonly #all = new Map<Stream, readonly Matched[]>();
  readonly #byKey = new Map<Stream, ReadonlyMap<string, readonly Matched[]>>();
  /** Where each position first arrived that a stream resumes from. */
  readonly #origins = new Map<unknown, Mark | undefined>();

  constructor(streams: readonly Stream[]) {
    for (const { after } of streams)
      if (after !== undefined) this.#origins.set(jsonKey(after), undefined);
    for (const stream of streams) {
      const events = listChanges(stream);
      this.#all.set(stream, events);
      this.#byKey.set(
        stream,
        groupBy(events, ({ key }) => key),
      );
      for (const item of stream.items) this.#noteOrigin(item);
    }
  }

  /** One for each key of the stream. */
  listByKey(stream: Stream): readonly Sequence[] {
    const keys = [...(this.#byKey.get(stream)?.keys() ?? [])];
    return keys.flatMap((key) => this.#join(stream, (one) => this.#byKey.get(one)?.get(key)));
  }

  /** One for all keys, unless the stream has no events. */
  listAcrossKeys(stream: Stream): readonly Sequence[] {
    return this.#join(stream, (one) => (one.hasOneOrder ? this.#all.get(one) : undefined));
  }

  #noteOrigin(item: Mark): void {
    const position = jsonKey(item.position ?? null);
    if (!this.#origins.has(position)) return;
    const known = this.#origins.get(position);
    if (!known || known.stream === item.stream || item.time < known.time)
      this.#origins.set(position, item);
  }

  #join(stream: Stream, select: (one: Stream) => readonly Matched[] | undefined): Sequence[] {
    const [first, ...others] = select(stream) ?? [];
    if (first === undefined) return [];
    const { after, readyAt, level, request } = stream;
    const origin = after === undefined ? undefined : this.#origins.get(jsonKey(after));
    const sinceAt = readyAt ?? origin?.time ?? Infinity;
    // Numbers have stronger rules, which also allow for a stream that ends within a position.
    const isJoined =
      origin?.stream.level === 'every' && level === 'every' && typeof after !== 'number';
    const old = (isJoined && select(origin.stream)) || [];
    const last =
      old[countLeading(old.length, (i) => (old[i]?.index ?? 0) <= (origin?.index ?? 0)) - 1];
    const hasLast = last !== undefined && covers(request, last.key);
    return [{ stream, sinceAt, events: hasLast ? [last, first, ...others] : [first, ...others] }];
  }
}

/** The events with a known write, without those that only repeat the last one of their key. */
function listChanges({ events }: Stream): readonly Matched[] {
  const latest = new Map<string, Write>();
  return events.filter((event): event is Matched => {
    const { key, write } = event;
    if (write === undefined || latest.get(key) === write) return false;
    latest.set(key, write);
    return true;
  });
}
