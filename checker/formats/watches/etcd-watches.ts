/** Reads the watches in a report of etcd's robustness tests, and the writes that they must show. */
import { basename, dirname } from 'node:path';
import { restoreTime } from '../../core/history/event-order.ts';
import type { Paired } from '../../core/history/paired.ts';
import type { Accesses, Write } from '../../other-criteria/watches/accesses.ts';
import type { WatchEvent, WatchItem, WatchRecord } from '../../other-criteria/watches/records.ts';
import { readLines } from '../bytes/lines.ts';
import type { EventStreamOptions } from '../event-stream.ts';
import { FileFormatError } from '../file-format-error.ts';
import { formatValue, isEtcdRecord, listEtcdWrites } from '../records/json/etcd-record.ts';
import { JsonObjects } from '../records/json/json-objects.ts';

type BeforeParse = EventStreamOptions['beforeParse'];

/** One watch in a `watch.json`. */
interface EtcdWatch {
  readonly Request?: {
    readonly Key?: string;
    readonly Revision?: number;
    readonly WithPrefix?: boolean;
  };
  readonly Responses?: readonly EtcdResponse[] | null;
}

/** One answer of etcd to a watch. */
interface EtcdResponse {
  readonly Events?: readonly EtcdEvent[] | null;
  readonly IsProgressNotify?: boolean;
  readonly Revision: number;
  readonly Time: number;
  readonly Error?: string;
}

type EtcdEvent = {
  readonly Type: string;
  readonly Key: string;
  readonly Value?: object;
  readonly Revision: number;
};

/** @throws FileFormatError if a file has something else than watches */
export async function readEtcdWatches(
  files: readonly string[],
  beforeParse: BeforeParse,
): Promise<WatchRecord[]> {
  const records: WatchRecord[] = [];
  for (const file of files) {
    let count = 0;
    await forEachObject(file, beforeParse, ({ Request, Responses }: EtcdWatch) => {
      if (typeof Request?.Key !== 'string') throw new SyntaxError('a watch without a request');
      const { Key, Revision = 0, WithPrefix } = Request;
      const watch = `${++count} of ${basename(dirname(file))}`;
      // The file does not say when the watch was ready, but it was by its first answer.
      const start = { watch, time: Responses?.[0]?.Time ?? 0 };
      const keys = WithPrefix ? { prefix: Key } : { key: Key };
      records.push({
        ...start,
        type: 'open',
        ...keys,
        ...(Revision > 0 && { after: Revision - 1 }),
      });
      records.push({ ...start, type: 'ready', level: 'every', oneOrder: true });
      for (const response of Responses ?? [])
        records.push({ watch, time: response.Time, ...toItem(response) });
    });
  }
  return records;
}

function toItem(response: EtcdResponse): WatchItem {
  const { Events, IsProgressNotify, Revision, Time } = response;
  if (typeof Time !== 'number') throw new SyntaxError('an answer without a time');
  if (response.Error) return { type: 'gap' };
  if (IsProgressNotify) return { type: 'progress', position: Revision };
  return { type: 'events', events: (Events ?? []).map(toEvent) };
}

function toEvent({ Type, Key: key, Value = {}, Revision: position }: EtcdEvent): WatchEvent {
  const isKnown = Type === 'put-operation' || Type === 'delete-operation';
  if (!isKnown || typeof key !== 'string' || typeof position !== 'number')
    throw new SyntaxError('an event of an unknown form');
  return { key, value: Type === 'put-operation' ? formatValue(Value) : null, position };
}

/** Reads the clients' files again, because the operations of the history lack their revisions. */
export async function readEtcdAccesses(
  files: readonly string[],
  { table }: Paired,
): Promise<Accesses> {
  const ids = new Map<string, number>();
  for (const { id, f, key, callAt } of table) {
    const name = `${restoreTime(callAt)} ${key}`;
    if (f !== 'read' && !ids.has(name)) ids.set(name, id);
  }
  const writes: Write[] = [];
  for (const file of files) {
    await forEachObject(file, undefined, (record) => {
      for (const write of isEtcdRecord(record) ? listEtcdWrites(record) : []) {
        const id = ids.get(`${write.callAt} ${write.key}`) ?? ids.get(`${write.callAt} ${null}`);
        writes.push({ ...write, id: id ?? -1 });
      }
    });
  }
  return { writes, reads: [] };
}

async function forEachObject(
  file: string,
  beforeParse: BeforeParse,
  use: (object: object) => void,
): Promise<void> {
  const objects = new JsonObjects();
  for await (const { text, number } of readLines(file, beforeParse)) {
    try {
      for (const object of objects.add(text, number)) use(JSON.parse(object.text));
    } catch (error) {
      if (!(error instanceof SyntaxError || error instanceof TypeError)) throw error;
      throw new FileFormatError(file, number, `cannot be read: ${error.message}`);
    }
  }
  if (objects.openLine !== null) throw new FileFormatError(file, objects.openLine, 'is cut off');
}
