import { jsonKey } from '../history/json.ts';
import type { Access, Accesses, Write } from './accesses.ts';
import type { Problem } from './problem.ts';
import { covers } from './records.ts';
import { type Delivery, groupBy, type Stream } from './streams.ts';

type KeyAndValue = Pick<Access, 'key' | 'value'>;

/** The writes of one value to one key. */
interface Sources {
  readonly first: Write;
  /** Those that have not failed. */
  readonly count: number;
  readonly byPosition: ReadonlyMap<unknown, readonly [Write, ...Write[]]>;
  readonly only: Write | undefined;
}

/** Finds the write that an event or a read shows. */
export class WriteIndex {
  readonly #sources = new Map<string, ReadonlyMap<unknown, Sources>>();

  constructor({ writes }: Accesses) {
    const sorted = writes.toSorted((a, b) => a.callAt - b.callAt);
    for (const [key, ofKey] of groupBy(sorted, (write) => write.key)) {
      const byValue = [...groupBy(ofKey, ({ value }) => jsonKey(value))];
      this.#sources.set(key, new Map(byValue.map(([value, some]) => [value, toSources(some)])));
    }
  }

  find({ key, value }: KeyAndValue): Sources | undefined {
    return this.#sources.get(key)?.get(jsonKey(value));
  }

  /** The only write that can have left this value. A key also begins as null. */
  findSource(read: KeyAndValue): Write | undefined {
    return read.value === null ? undefined : this.find(read)?.only;
  }
}

function toSources(writes: readonly [Write, ...Write[]]): Sources {
  const possible = writes.filter(({ hasFailed }) => !hasFailed);
  return {
    first: possible[0] ?? writes[0],
    count: possible.length,
    byPosition: groupBy(possible, ({ position }) => position),
    only: possible.length === 1 ? possible[0] : undefined,
  };
}

/** Gives the events of a stream their writes, until one shows no write that had begun and did not fail. */
export function matchEvents({ events, request }: Stream, index: WriteIndex): Problem | null {
  for (const wrong of events) {
    if (!covers(request, wrong.key)) return { rule: 'other key', wrong };
    const sources = index.find(wrong);
    const exact = sources && findExact(sources, wrong);
    const earliest = exact ?? sources?.byPosition.get(undefined)?.[0];
    if (earliest === undefined || earliest.callAt > wrong.time)
      return { rule: 'no write', wrong, write: sources?.count === 0 ? sources.first : earliest };
    wrong.write = exact;
  }
  return null;
}

function findExact({ only, byPosition }: Sources, { position }: Delivery): Write | undefined {
  return only ?? (position === undefined ? undefined : byPosition.get(position)?.[0]);
}
