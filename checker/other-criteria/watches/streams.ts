import type { Json } from '../../core/history/event.ts';
import type { Write } from './accesses.ts';
import { groupBy } from './lists.ts';
import {
  covers,
  type WatchEvent,
  type WatchLevel,
  type WatchRecord,
  type WatchRequest,
} from './records.ts';

/** What one watch has delivered without a gap. */
export interface DeliveredStream {
  readonly watch: number | string;
  readonly request: WatchRequest;
  readonly level: WatchLevel;
  readonly hasOneOrder: boolean;
  /** Where it begins: after a position, or else by a time. It has neither after a gap. */
  readonly after: Json | undefined;
  readonly readyAt: number | undefined;
  readonly items: (Delivery | Mark)[];
  /** The items without the marks. */
  readonly events: Delivery[];
}

/** A progress mark that has arrived. */
export interface Mark {
  readonly stream: DeliveredStream;
  readonly time: number;
  /** In the items of its stream. */
  readonly index: number;
  readonly position: Json | undefined;
  /** Set by `matchEvents` and `matchMarks`, if exactly one fits. */
  write: Write | undefined;
}

/** An event that has arrived. */
export interface Delivery extends Mark, Pick<WatchEvent, 'key' | 'value'> {
  readonly isFirstOfBatch: boolean;
}

/**
 * Sorts records into streams. Those of a watch must be in order, and begin with `open` and `ready`.
 */
export function listStreams(records: readonly WatchRecord[]): readonly DeliveredStream[] {
  const requests = new Map<DeliveredStream['watch'], WatchRequest>();
  const current = new Map<DeliveredStream['watch'], DeliveredStream>();
  const streams: DeliveredStream[] = [];
  const begin = (facts: Omit<DeliveredStream, 'items' | 'events'>) => {
    const stream = { ...facts, items: [], events: [] };
    current.set(facts.watch, stream);
    streams.push(stream);
  };
  for (const record of records) {
    const { watch, time } = record;
    const [request, stream] = [requests.get(watch), current.get(watch)];
    if (record.type === 'open') {
      requests.set(watch, record);
      current.delete(watch);
    } else if (stream === undefined) {
      if (record.type !== 'ready' || request === undefined) continue;
      const after = request.after ?? undefined;
      const readyAt = after === undefined ? time : undefined;
      begin({
        watch,
        request,
        level: record.level,
        hasOneOrder: record.oneOrder === true,
        after,
        readyAt,
      });
    } else if (record.type === 'gap') begin({ ...stream, after: undefined, readyAt: undefined });
    else append(stream, record);
  }
  return streams;
}

function append(stream: DeliveredStream, record: WatchRecord): void {
  const { items, events } = stream;
  const { time } = record;
  if (record.type === 'progress')
    items.push({ stream, time, index: items.length, position: record.position, write: undefined });
  if (record.type !== 'events') return;
  for (const [at, { key, value, position }] of record.events.entries()) {
    const event = {
      stream,
      time,
      index: items.length,
      position: position ?? undefined,
      key,
      value,
      isFirstOfBatch: at === 0,
      write: undefined,
    };
    items.push(event);
    events.push(event);
  }
}

export function isEvent(item: Delivery | Mark): item is Delivery {
  return 'key' in item;
}

/** Groups the streams that have asked for the same keys. */
export function groupByRequest(
  streams: readonly DeliveredStream[],
): readonly (readonly [DeliveredStream, ...DeliveredStream[]])[] {
  return [...groupBy(streams, nameKeys).values()];
}

/** A text that is equal for streams that have asked for the same keys. */
export function nameKeys({ request }: DeliveredStream): string {
  return JSON.stringify([request.key, request.prefix ?? '']);
}

/** What belongs to the keys of a request. */
export function selectCovered<T>(
  byKey: ReadonlyMap<string, readonly T[]>,
  request: WatchRequest,
): readonly T[] {
  if (request.key !== undefined) return byKey.get(request.key) ?? [];
  return [...byKey].flatMap(([key, some]) => (covers(request, key) ? some : []));
}
