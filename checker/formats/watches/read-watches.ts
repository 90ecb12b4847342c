import type { Json } from '../../core/history/event.ts';
import { findValueProblem, TOO_DEEP } from '../../core/history/event-shape.ts';
import { isList, isMap } from '../../core/history/json.ts';
import { NO_KEY } from '../../other-criteria/watches/accesses.ts';
import {
  isWatchLevel,
  type WatchEvent,
  type WatchRecord,
} from '../../other-criteria/watches/records.ts';
import { type FileLine, readLines } from '../bytes/lines.ts';
import type { EventStreamOptions } from '../event-stream.ts';
import { FileFormatError, hasKind, LimitError, locateSyntaxError } from '../file-format-error.ts';
import type { Conventions } from '../file-part.ts';
import { MAX_COLUMNS } from '../profile/profile.ts';
import { toText } from '../reading/ending.ts';
import { reportCutLine } from '../records/records.ts';
import { parseExactJson } from '../values/exact-json.ts';

type Fields = Readonly<Record<string, Json | undefined>>;
type Options = Pick<EventStreamOptions, 'allowTruncated' | 'beforeParse' | 'reading'>;

/** A type of record: its own fields, what it needs, and a test of that. */
type Shape = readonly [fields: readonly string[], needs: string, test: (fields: Fields) => boolean];

const isOptional = (value: unknown, type: string) =>
  typeof value === type || (value ?? null) === null;
/** A list of short events takes this many times the memory of a history of the same size. */
const MEMORY_FACTOR = 4;
const LONG_LINE =
  'a line is longer than 512 MiB, which is the limit; divide its events among several records, or record a hash in place of each long value, here and in the history';
const COMMON_FIELDS = ['watch', 'time', 'type'];
const EVENT_FIELDS = ['key', 'value', 'position'];
const SHAPES = new Map<unknown, Shape>([
  [
    'open',
    [
      ['key', 'prefix', 'after', 'node'],
      'a text as its prefix, and a number as its node',
      ({ prefix, node }) => isOptional(prefix, 'string') && isOptional(node, 'number'),
    ],
  ],
  [
    'ready',
    [
      ['level', 'oneOrder'],
      'the level "every" or "latest", and true or false as oneOrder',
      ({ level, oneOrder }) => isWatchLevel(level) && isOptional(oneOrder, 'boolean'),
    ],
  ],
  [
    'events',
    [
      ['events'],
      'a list of events such as {"key":"x","value":5}',
      ({ events }) => isList(events) && events.every(isMap),
    ],
  ],
  ['progress', [['position'], 'a position', ({ position }) => position !== undefined]],
  ['gap', [[], '', () => true]],
  ['end', [['error'], '', () => true]],
]);

/** Those of the files that a run writes. */
const OWN_CONVENTIONS: Conventions = {
  hasKeys: true,
  readTime: ({ time }) => Number(time),
  readValue: (value) => value,
};

/** What a `watches.jsonl` holds. */
interface WatchFile {
  readonly records: readonly WatchRecord[];
  /** The names of the fields that mean nothing here. */
  readonly unused: readonly string[];
}

/**
 * Reads a `watches.jsonl`. Its fields have fixed names, but their contents are read like those of
 * its history.
 *
 * @throws FileFormatError if a line is malformed or out of place, or if `beforeParse` refuses it
 */
export async function readWatches(
  file: string,
  { allowTruncated = false, beforeParse, reading }: Options,
  conventions: Conventions = OWN_CONVENTIONS,
): Promise<WatchFile> {
  const reader = new WatchReader(conventions);
  const reserve = (_: string, bytes: number) => beforeParse?.(file, MEMORY_FACTOR * bytes);
  const add = ({ text, number, ended }: FileLine) => {
    try {
      if (text.trim() !== '') reader.add(Object(parseExactJson(text)));
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      if (!ended && allowTruncated) return;
      if (ended || text.trimEnd().endsWith('}')) throw locateSyntaxError(error, file, number);
      const hint = 'the file seems to be cut off; --allow-truncated leaves this line out';
      throw new FileFormatError(file, number, `${reportCutLine(number).problem}; ${hint}`);
    }
  };
  try {
    for await (const line of readLines(file, reserve)) add(line);
  } catch (error) {
    if (hasKind(error, 'needs conversion')) throw new FileFormatError(file, null, LONG_LINE);
    if (!allowTruncated || !hasKind(error, 'cut off')) throw error;
  }
  const unused = [...reader.unused].filter((name) => !reading?.ignored.includes(name));
  return { records: reader.records, unused };
}

/** Turns the objects of the file into records. Its methods throw a SyntaxError for a wrong one. */
class WatchReader {
  readonly records: WatchRecord[] = [];
  readonly unused = new Set<string>();
  readonly #conventions: Conventions;
  /** The watches that have been opened. */
  readonly #watches = new Map<unknown, { readonly key: Json | undefined; isReady: boolean }>();
  /** What the watches call the one register of a history without keys. */
  #onlyKey: string | undefined;

  constructor(conventions: Conventions) {
    this.#conventions = conventions;
  }

  add(fields: Fields): void {
    const { watch, type, key, prefix, node } = fields;
    const opened = this.#watches.get(watch);
    const problem = findProblem(fields, opened?.isReady);
    if (problem !== null) throw new SyntaxError(`expected ${problem}`);
    this.#noteUnused(fields, [...COMMON_FIELDS, ...(SHAPES.get(type) as Shape)[0]]);
    for (const position of [fields.after, fields.position]) refuseValue(position);
    const record: Record<string, unknown> = { ...fields, time: this.#conventions.readTime(fields) };
    if (type === 'open') {
      this.#watches.set(watch, { key, isReady: false });
      const keys = (key ?? null) === null ? {} : { key: this.#readKey(key) };
      const prefixes = this.#conventions.hasKeys ? { prefix: prefix ?? undefined } : {};
      Object.assign(
        record,
        { key: undefined, prefix: undefined, node: node ?? undefined },
        keys,
        prefixes,
      );
    } else if (type === 'ready' && opened) opened.isReady = true;
    else if (type === 'events')
      record.events = (fields.events as Fields[]).map((event) =>
        this.#readEvent(event, opened?.key),
      );
    this.records.push(record as WatchRecord);
  }

  #readEvent(fields: Fields, watchedKey: Json | undefined): WatchEvent {
    this.#noteUnused(fields, EVENT_FIELDS);
    const { position } = fields;
    const value = this.#conventions.readValue(fields.value) as Json | undefined;
    if (value === undefined)
      throw new SyntaxError('expected each event to have a value, which is null for a delete');
    refuseValue(value);
    refuseValue(position);
    return { key: this.#readKey(fields.key ?? watchedKey), value, position };
  }

  #readKey(key: Json = null): string {
    if (this.#conventions.hasKeys) {
      if (key === null)
        throw new SyntaxError('expected each event to have a key, as the history has');
      return toText(key);
    }
    if (key === null) return NO_KEY;
    this.#onlyKey ??= toText(key);
    if (toText(key) === this.#onlyKey) return NO_KEY;
    const keys = `${JSON.stringify(this.#onlyKey)} and ${JSON.stringify(toText(key))}`;
    throw new SyntaxError(`expected one key, because the history has no keys, got ${keys}`);
  }

  #noteUnused(fields: Fields, known: readonly string[]): void {
    for (const name in fields)
      if (!known.includes(name) && this.unused.size < MAX_COLUMNS) this.unused.add(name);
  }
}

function refuseValue(value: Json | undefined): void {
  const problem = findValueProblem(value);
  if (problem !== null) throw new (problem === TOO_DEEP ? LimitError : SyntaxError)(problem);
}

/** @param isReady undefined if the watch has not been opened */
function findProblem(fields: Fields, isReady: boolean | undefined): string | null {
  const { watch, type, time } = fields;
  if (![watch, time].every((value) => typeof value === 'number' || typeof value === 'string'))
    return 'a record such as {"watch":1,"time":1500,"type":"open"}';
  const [, needs, test] = SHAPES.get(type) ?? [];
  if (test === undefined) return `one of the types ${[...SHAPES.keys()].join(', ')}`;
  if (!test(fields)) return `"${type}" to have ${needs}`;
  if (type !== 'open' && isReady === undefined) return 'an "open" of this watch first';
  return (type === 'events' || type === 'progress') && !isReady
    ? 'a "ready" of this watch first'
    : null;
}
