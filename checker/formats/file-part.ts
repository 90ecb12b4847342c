import { statSync } from 'node:fs';
import type { HistoryEvent } from '../core/history/event.ts';
import type { Paired } from '../core/history/paired.ts';
import { Pairing } from '../core/history/pairing.ts';
import { isRegularFile } from './bytes/standard-input.ts';
import { EventStream, type EventStreamOptions, type FileFacts } from './event-stream.ts';
import { type FileLocation, locateErrors } from './file-format-error.ts';
import { completeExcerpt, type RepairedEvents } from './reading/excerpt.ts';
import type { Properties, Reading } from './reading/reading.ts';
import type { EventTimes } from './values/event-times.ts';

const EXCERPT =
  'some calls are missing, and count as made as early as possible; an answer that rests on an operation before this excerpt looks wrong';
/** A little less than two short lines of JSON or EDN. */
const BYTES_PER_OPERATION = 128;
/** A file may have far larger operations, and each row that stays empty takes 16 bytes. */
const MAX_ESTIMATED_OPERATIONS = 2 ** 21;

/** How a history writes keys, times and values. The files beside it are read in the same way. */
export interface Conventions {
  readonly hasKeys: boolean;
  /**
   * Converts the field `time` of a record to the clock of the operations.
   *
   * @throws SyntaxError if it is no time like those of the history
   */
  readTime(record: Properties): number;
  /** Replaces the words for null. Undefined if a value is missing, and must not be. */
  readValue(value: unknown): unknown;
}

/** The operations read from one file. A history may consist of several files, one per client. */
export interface FilePart extends FileFacts {
  readonly history: Paired;
  /** The moment that the times of `history` count from, in nanoseconds. */
  readonly origin: bigint;
  readonly conventions: Conventions;
  readonly times: EventTimes;
  /** The number of events. */
  readonly events: number;
  /** Whether the events appear in time order. */
  readonly isSorted: boolean;
  readonly lineOf: (event: number) => number;
  readonly locate: (event: number) => FileLocation;
  readonly readMs: number;
  /** Reads the file again in another way. */
  readonly readAgain: (reading: Reading) => Promise<FilePart>;
}

/**
 * A pipe can be read only once. For a pipe, this adds the option `copy`, which keeps the bytes in
 * memory for a second read.
 */
export function addPipeCopy(file: string, options: EventStreamOptions): EventStreamOptions {
  const isNeeded =
    options.copy === undefined && options.continuedBy === undefined && !isRegularFile(file);
  return isNeeded ? { ...options, copy: { chunks: [], isComplete: false } } : options;
}

/**
 * Reads a file and pairs its events into operations.
 *
 * The file may allow other readings, such as one in which a field `id` is the key. So a verdict
 * must come from `chooseReading`.
 */
export async function readPart(file: string, given: EventStreamOptions = {}): Promise<FilePart> {
  const options = addPipeCopy(file, given);
  const startMs = performance.now();
  const stream = new EventStream(file, options);
  const batches = stream.batches();
  let pairing = new Pairing(estimateOperations(file));
  let count = 0;
  const remarks: string[] = [];
  let toPosition = (event: number) => event;
  const lineOf = (event: number): number => stream.lineOf(toPosition(event));
  const locate = (event: number): FileLocation => stream.locate(toPosition(event));
  const add = (events: readonly HistoryEvent[]) =>
    locateErrors(locate, () => {
      for (const event of events) pairing.addShaped(event);
    });
  for (let next = await batches.next(); next.done !== true; next = await batches.next()) {
    const events = next.value;
    try {
      await add(events);
      count += events.length;
    } catch (error) {
      const isReversed = count === 0 && isNewestFirst(events);
      const all = isReversed || options.allowTruncated ? await readRest(events, batches) : [];
      // The events that were paired are gone, so read them again.
      const earlier = count > 0 && all.length > 0 ? await readFirst(file, options, count) : [];
      const repaired = isReversed ? reverse(all) : completeExcerpt([...earlier, ...all]);
      if (repaired === null || all.length === 0) throw error;
      if (!isReversed) remarks.push(EXCERPT);
      pairing = new Pairing();
      count = repaired.events.length;
      toPosition = (event) => repaired.positions[event] ?? event;
      await add(repaired.events);
    }
  }
  const { facts, times } = stream;
  if (facts.hasFloats) return readPart(file, { ...options, hasFloats: true });
  const history = await locateErrors(locate, () => pairing.paired);
  const { shiftNs = 0 } = history;
  return {
    ...facts,
    notes: { ...facts.notes, remarks: [...remarks, ...facts.notes.remarks] },
    history,
    lineOf,
    locate,
    events: count,
    origin: (times.origin ?? 0n) - BigInt(Math.round(shiftNs)),
    conventions: {
      hasKeys: facts.independent || facts.profile.shows.keys,
      readTime: (record) => stream.readTime(record) + shiftNs,
      readValue: (value) => stream.readValue(value),
    },
    times,
    readAgain: (reading) => readPart(file, { ...options, format: facts.format, reading }),
    isSorted: !pairing.isUnsorted,
    readMs: performance.now() - startMs,
  };
}

/** A table that begins large enough is never copied. */
function estimateOperations(file: string): number {
  const bytes = isRegularFile(file) ? statSync(file).size : 0;
  return Math.min(Math.floor(bytes / BYTES_PER_OPERATION), MAX_ESTIMATED_OPERATIONS);
}

/** Whether the events are sorted newest first, as in an export from a log server. */
function isNewestFirst(events: readonly HistoryEvent[]): boolean {
  const first = events[0]?.time ?? 0;
  const last = events.at(-1)?.time ?? 0;
  return (
    first > last &&
    events.every(({ time = 0 }, index) => time <= (events[index - 1]?.time ?? first))
  );
}

async function readRest(
  first: readonly HistoryEvent[],
  rest: AsyncIterable<HistoryEvent[]>,
): Promise<HistoryEvent[]> {
  const all = [...first];
  for await (const events of rest) for (const event of events) all.push(event);
  return all;
}

async function readFirst(file: string, options: EventStreamOptions, count: number) {
  return (await readRest([], new EventStream(file, options).batches())).slice(0, count);
}

function reverse(all: readonly HistoryEvent[]): RepairedEvents {
  const events = all.toReversed().map((event, index) => ({ ...event, index }));
  return { events, positions: events.map((_, index) => all.length - 1 - index) };
}
