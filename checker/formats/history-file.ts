import { check } from '../check.ts';
import type { HistoryEvent } from '../history/event.ts';
import type { History } from '../history/operations.ts';
import type { Paired } from '../history/pairing.ts';
import { namedModels } from '../models/index.ts';
import type { EventStreamOptions, FileFacts, HistoryFileOptions } from './event-stream.ts';
import { EventStream, refuseMissing } from './event-stream.ts';
import { FileFormatError, locateErrors } from './file-format-error.ts';
import { readPart, withCopy } from './file-part.ts';
import { type Doubted, settleDoubts, withUnused } from './reading/doubts.ts';
import type { ReadingNotes } from './reading/notes.ts';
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
  /** What was guessed or left out. */
  readonly notes?: ReadingNotes;
}

/** A history file and its events. */
export interface HistoryFile extends ReadFile {
  readonly events: HistoryEvent[];
}

/** A history file and its operations. */
export interface OperationsFile extends ReadFile {
  /** Pass it to `check` instead of events. */
  readonly history: Paired;
}

/**
 * Reads a history file, which may be compressed. This checks every event by itself. Whether the events fit together is
 * checked later, by `check`; use `lineOf` to find the line of its `HistoryError`.
 *
 * @throws FileFormatError if the file cannot be read or holds no events, if something in it is not an event, if its last
 *   event is incomplete, or if its verdict depends on a field that is not used
 */
export async function readHistoryFile(
  file: string,
  given: HistoryFileOptions = {},
): Promise<HistoryFile> {
  const options = withCopy(file, given);
  const { events, stream } = await readEvents(file, options);
  const lineOf = (event: number): number => stream.lineOf(event);
  return { events, ...(await settle({ ...stream.facts, lineOf }, events, options)) };
}

/**
 * Like `readHistoryFile`, but pairs the events to operations while it reads, and does not keep them. For a long history
 * this saves most of the memory, and much of the time for garbage collection. The events may be in another order than
 * their times.
 *
 * @throws FileFormatError like `readHistoryFile`, and if events contradict each other
 */
export async function readOperations(
  file: string,
  given: HistoryFileOptions = {},
): Promise<OperationsFile> {
  const options = withCopy(file, given);
  const part = await readPart(file, options);
  return { history: part.history, ...(await settle(part, part.history, options)) };
}

/** Reads the `history.jsonl` of a run. This package wrote it, so there is only one reading. */
export async function readHistory(
  file: string,
  options: Pick<HistoryFileOptions, 'allowTruncated'> = {},
): Promise<Pick<HistoryFile, 'events' | 'truncated'>> {
  const own = { ...options, format: 'jsonl', independent: false } as const;
  const { events, stream } = await readEvents(file, own);
  return { events, truncated: stream.facts.truncated };
}

async function readEvents(file: string, options: EventStreamOptions): Promise<Events> {
  const stream = new EventStream(file, options);
  const events: HistoryEvent[] = [];
  for await (const batch of stream.batches()) for (const event of batch) events.push(event);
  if (stream.facts.hasFloats) return readEvents(file, { ...options, hasFloats: true });
  return { events, stream };
}

type Events = { readonly events: HistoryEvent[]; readonly stream: EventStream };

/** Checks other readings with the caller's model, or else with the first built-in one that knows the operations. */
async function settle(facts: FileFacts & ReadFile, history: History, options: EventStreamOptions) {
  refuseMissing([facts]);
  const { file, format, truncated, independent, lineOf, notes, doubts } = facts;
  const decide = (one: History, model: string) => {
    const placeOf = (event: number) => ({ file, line: lineOf(event) });
    return locateErrors(placeOf, () => check(one, model, { minimizingMs: 0 }).verdict);
  };
  let doubted: Doubted = {
    file,
    fields: options.fields,
    doubts,
    verdict: 'inconclusive',
    operations: 'table' in history ? history.table.length : (history as HistoryEvent[]).length / 2,
    recheck: null,
  };
  for (const { name } of doubts.some(({ otherwise }) => otherwise) ? namedModels : []) {
    if (doubted.recheck !== null || name !== (options.model ?? name)) continue;
    const recheck = async (fields: string) =>
      decide((await readPart(file, { ...options, format, fields })).history, name);
    try {
      doubted = { ...doubted, recheck, verdict: await decide(history, name) };
    } catch (error) {
      if (!(error instanceof FileFormatError)) throw error;
      if (options.model !== undefined) throw withUnused(error, notes.unused, doubts);
    }
  }
  const remarks = [...notes.remarks, ...(await settleDoubts(doubted))];
  return { lineOf, format, truncated, independent, notes: { ...notes, remarks } };
}
