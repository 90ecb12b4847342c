import type { Json } from '../../history/event.ts';
import { isMap } from '../../history/json.ts';
import { isWatchLevel, type WatchRecord } from '../../watches/records.ts';
import { readLines } from '../bytes/lines.ts';
import { FileFormatError, locateSyntaxError } from '../file-format-error.ts';
import { parseExactJson } from '../values/exact-json.ts';
import type { RawTime } from '../values/time-units.ts';

type Fields = Readonly<Record<string, Json | undefined>>;

const isOptional = (value: unknown, type: string) => value === undefined || typeof value === type;
const isEvent = (event: Json) =>
  isMap(event) && typeof event.key === 'string' && event.value !== undefined;

/** For each type of record: what it needs, and a test of that. */
const SHAPES = new Map<unknown, readonly [string, (fields: Fields) => boolean]>([
  [
    'open',
    [
      'a text as its prefix or key, and a number as its node',
      ({ prefix, key, node }) =>
        isOptional(prefix, 'string') && isOptional(key, 'string') && isOptional(node, 'number'),
    ],
  ],
  ['ready', ['the level "every" or "latest"', ({ level }) => isWatchLevel(level)]],
  [
    'events',
    [
      'a list of events such as {"key":"x","value":5}',
      ({ events }) => Array.isArray(events) && events.every(isEvent),
    ],
  ],
  ['progress', ['a position', ({ position }) => position !== undefined]],
  ['gap', ['', () => true]],
  ['end', ['', () => true]],
]);

/**
 * Reads a `watches.jsonl`.
 *
 * @param convertTime to the clock of the history
 * @throws FileFormatError if a line is malformed, or out of place
 */
export async function readWatches(
  file: string,
  convertTime: (time: RawTime) => number,
  allowTruncated = false,
): Promise<WatchRecord[]> {
  const records: WatchRecord[] = [];
  const isReady = new Map<unknown, boolean>();
  for await (const { text, number, ended } of readLines(file)) {
    if (text.trim() === '') continue;
    try {
      const fields: Fields = Object(parseExactJson(text));
      const problem = findProblem(fields, isReady.get(fields.watch));
      if (problem !== null) throw new FileFormatError(file, number, `expected ${problem}`);
      if (fields.type === 'open' || fields.type === 'ready')
        isReady.set(fields.watch, fields.type === 'ready');
      const time = convertTime(fields.time as RawTime);
      if (!Number.isFinite(time))
        throw new SyntaxError('expected a time like those of the history');
      records.push({ ...fields, time } as WatchRecord);
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      if (ended || !allowTruncated) throw locateSyntaxError(error, file, number);
    }
  }
  return records;
}

/** @param isReady undefined if the watch has not been opened */
function findProblem(fields: Fields, isReady: boolean | undefined): string | null {
  const { watch, type, time } = fields;
  if (![watch, time].every((one) => typeof one === 'number' || typeof one === 'string'))
    return 'a record such as {"watch":1,"time":1500,"type":"open"}';
  const [needs, test] = SHAPES.get(type) ?? [];
  if (test === undefined) return `one of the types ${[...SHAPES.keys()].join(', ')}`;
  if (!test(fields)) return `"${type}" to have ${needs}`;
  if (type !== 'open' && isReady === undefined) return 'an "open" of this watch first';
  return (type === 'events' || type === 'progress') && !isReady
    ? 'a "ready" of this watch first'
    : null;
}
