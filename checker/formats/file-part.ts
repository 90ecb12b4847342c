import type { HistoryEvent } from '../history/event.ts';
import { type Paired, Pairing } from '../history/pairing.ts';
import { isRegularFile } from './bytes/standard-input.ts';
import { EventStream, type EventStreamOptions, type FileFacts } from './event-stream.ts';
import { type FileLocation, locateErrors } from './file-format-error.ts';
import type { EventTimes } from './values/event-times.ts';

/** The operations in a file that may be a part of a history. */
export interface FilePart extends FileFacts {
  readonly history: Paired;
  /** When its clock was at 0, in nanoseconds. */
  readonly origin: bigint;
  readonly times: EventTimes;
  /** Whether its operations name no client. */
  readonly isUnnamed: boolean;
  /** How many events it has. */
  readonly events: number;
  /** Whether the events are in the order of their times. */
  readonly isSorted: boolean;
  readonly lineOf: (event: number) => number;
  readonly placeOf: (event: number) => FileLocation;
  readonly readMs: number;
  /** Reads the same file with other fields. */
  readonly readAgain: (fields: string) => Promise<FilePart>;
}

/** Options with which even a pipe can be read again. */
export function withCopy(file: string, options: EventStreamOptions): EventStreamOptions {
  const isNeeded =
    options.copy === undefined && options.continuedBy === undefined && !isRegularFile(file);
  return isNeeded ? { ...options, copy: { chunks: [], isComplete: false } } : options;
}

/** Pairs the events of a file to operations while it reads them. Whoever checks these has to settle its doubts. */
export async function readPart(file: string, given: EventStreamOptions = {}): Promise<FilePart> {
  const options = withCopy(file, given);
  const startMs = performance.now();
  const stream = new EventStream(file, options);
  const batches = stream.batches();
  let pairing = new Pairing();
  let count = 0;
  let isReversed = false;
  const positionOf = (event: number) => (isReversed ? count - 1 - event : event);
  const lineOf = (event: number): number => stream.lineOf(positionOf(event));
  const placeOf = (event: number): FileLocation => stream.placeOf(positionOf(event));
  const add = (events: readonly HistoryEvent[]) =>
    locateErrors(placeOf, () => {
      for (const event of events) pairing.addShaped(event);
    });
  for (let next = await batches.next(); next.done !== true; next = await batches.next()) {
    const events = next.value;
    try {
      await add(events);
      count += events.length;
    } catch (error) {
      if (count > 0 || !isNewestFirst(events)) throw error;
      const all = await reversed(events, batches);
      [pairing, count, isReversed] = [new Pairing(), all.length, true];
      await add(all);
    }
  }
  const { facts, times, isUnnamed } = stream;
  if (facts.hasFloats) return readPart(file, { ...options, hasFloats: true });
  const history = await locateErrors(placeOf, () => pairing.paired);
  return {
    ...{ ...facts, history, lineOf, placeOf, isUnnamed, events: count },
    ...{ origin: times.origin ?? 0n, times },
    readAgain: (fields) => readPart(file, { ...options, format: facts.format, fields }),
    isSorted: !pairing.isUnsorted,
    readMs: performance.now() - startMs,
  };
}

/** Whether no event is later than the one before it, as in a search of a log server. */
function isNewestFirst(events: readonly HistoryEvent[]): boolean {
  const [first, last] = [events[0]?.time ?? 0, events.at(-1)?.time ?? 0];
  return (
    first > last &&
    events.every(({ time = 0 }, index) => time <= (events[index - 1]?.time ?? first))
  );
}

/** The events in the order in which they happened. */
async function reversed(
  first: readonly HistoryEvent[],
  rest: AsyncIterable<HistoryEvent[]>,
): Promise<HistoryEvent[]> {
  const all = [...first];
  for await (const events of rest) for (const event of events) all.push(event);
  return all.reverse().map((event, index) => ({ ...event, index }));
}
