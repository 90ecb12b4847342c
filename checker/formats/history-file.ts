import type { HistoryEvent } from '../history/event.ts';
import { EventStream, type HistoryFileOptions } from './event-stream.ts';
import { withFloats } from './floats.ts';
import { refuseMissing } from './log/missing.ts';
import type { FormatName } from './records/format.ts';

/** What is known of a file after reading it. */
export interface ReadFile {
  /** The line on which an event begins, from 1. Events count from 0. */
  readonly lineOf: (event: number) => number;
  readonly format: FormatName;
  /** Whether an incomplete last event was dropped. */
  readonly truncated: boolean;
  /** Whether values were `[key value]` tuples of `jepsen.independent`, which were split. */
  readonly independent: boolean;
}

/** A history file and its events. */
export interface HistoryFile extends ReadFile {
  readonly events: HistoryEvent[];
}

/**
 * Reads a history file, which may be compressed with gzip. This checks every event by itself.
 * Whether the events fit together is checked later, by `check`; use `lineOf` to find the line of
 * its `HistoryError`.
 *
 * @throws FileFormatError if the file cannot be read or holds no events, if something in it is not
 *   an event, or if its last event is incomplete
 */
export async function readHistoryFile(
  file: string,
  options: HistoryFileOptions = {},
): Promise<HistoryFile> {
  const stream = new EventStream(file, options);
  const events: HistoryEvent[] = [];
  for await (const batch of stream.batches()) for (const event of batch) events.push(event);
  if (stream.hasFloats) return readHistoryFile(file, withFloats(file, options));
  const { truncated, independent, missing } = stream;
  refuseMissing([{ file, missing }]);
  const lineOf = (event: number): number => stream.lineOf(event);
  return { events, lineOf, format: stream.format ?? 'jsonl', truncated, independent };
}
