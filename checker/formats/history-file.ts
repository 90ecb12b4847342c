import type { HistoryEvent } from '../history/event.ts';
import type { Paired } from '../history/paired.ts';
import { namedModels } from '../models/index.ts';
import type { EventStreamOptions, FileFacts, HistoryFileOptions } from './event-stream.ts';
import { EventStream, refuseMissingFields } from './event-stream.ts';
import { FileFormatError, hasKind } from './file-format-error.ts';
import { addPipeCopy, type FilePart, readPart } from './file-part.ts';
import { keptFiles } from './files/kept-files.ts';
import { checkSource } from './files/source.ts';
import { type RevisedReading, reviseReading, startReading } from './reading/answers/revise.ts';
import { settleDoubts } from './reading/doubts.ts';
import { addRevision, type ReadingNotes } from './reading/notes.ts';
import type { FormatName } from './records/format.ts';

/** What is known about a file after it has been read. */
export interface ReadFile {
  /** Returns the 1-based line on which the event with this 0-based index begins. */
  readonly lineOf: (event: number) => number;
  readonly format: FormatName;
  /** Whether an incomplete last event was dropped. */
  readonly truncated: boolean;
  /** Whether the keys were taken from the `[key value]` tuples of `jepsen.independent`. */
  readonly independent: boolean;
  /** What the reader guessed or ignored. */
  readonly notes?: ReadingNotes;
}

/** A history file and its events. */
export interface HistoryFile extends ReadFile {
  readonly events: HistoryEvent[];
}

/** A history file and its operations. */
export interface OperationsFile extends ReadFile {
  /** The file's events, paired into operations. `check` accepts this in place of events. */
  readonly history: Paired;
}

/**
 * Reads the events of a history file, which may be compressed. Pairing calls with completions is
 * left to `check`. If `check` throws a `HistoryError`, use the returned `lineOf` to find the line.
 *
 * @throws FileFormatError if the file cannot be read, has no events, has a malformed record or an
 *   incomplete last event, or if the verdict depends on an unused field
 */
export async function readHistoryFile(
  file: string,
  given: HistoryFileOptions = {},
): Promise<HistoryFile> {
  const { read, options, reading } = await readRevised(file, given, async (options) => {
    const { events, stream } = await readEvents(file, options);
    return { ...stream.facts, events, lineOf: (event: number) => stream.lineOf(event) };
  });
  const getPart = () => readPart(file, options);
  return { events: read.events, ...(await finishReading(read, getPart, options, reading)) };
}

/**
 * Like `readHistoryFile`, but pairs events into operations while reading, and does not keep the
 * events. This saves most of the memory for a long history. The events need not be in time order.
 *
 * @throws FileFormatError like `readHistoryFile`, and also if events contradict each other
 */
export async function readOperations(
  file: string,
  given: HistoryFileOptions = {},
): Promise<OperationsFile> {
  const { read, options, reading } = await readRevised(file, given, (all) => readPart(file, all));
  return { history: read.history, ...(await finishReading(read, () => read, options, reading)) };
}

/** Reads a file, and again if its contents show that its flags or answers mean something else. */
async function readRevised<Read extends FileFacts>(
  file: string,
  given: HistoryFileOptions,
  readFile: (options: EventStreamOptions) => Promise<Read>,
): Promise<{ read: Read; options: EventStreamOptions; reading: RevisedReading }> {
  const first = addPipeCopy(file, given);
  const read = await readFile(first);
  const { format } = read;
  const reading = reviseReading([read], startReading(given.fields, given.model));
  if (reading.entries.length === 0 || !reading.fields) return { read, options: first, reading };
  const options = { ...first, format, fields: reading.fields };
  return { read: { ...(await readFile(options)), format }, options, reading };
}

/** Reads the `history.jsonl` of a run. This package wrote the file, so nothing is guessed. */
export async function readHistory(
  file: string,
  options: Pick<HistoryFileOptions, 'allowTruncated'> = {},
): Promise<Pick<HistoryFile, 'events' | 'truncated'>> {
  const own = { ...options, format: 'jsonl', independent: false } as const;
  const { events, stream } = await readEvents(file, own);
  return { events, truncated: stream.facts.truncated };
}

async function readEvents(file: string, options: EventStreamOptions): Promise<EventsWithStream> {
  const stream = new EventStream(file, options);
  const events: HistoryEvent[] = [];
  for await (const batch of stream.batches()) for (const event of batch) events.push(event);
  if (stream.facts.hasFloats) return readEvents(file, { ...options, hasFloats: true });
  return { events, stream };
}

type EventsWithStream = { readonly events: HistoryEvent[]; readonly stream: EventStream };

/**
 * Returns the file's format and notes, after testing the reader's guesses. For example, if an
 * unused field `id` may be the key, the history is checked both with and without that key. These
 * checks use `options.model`, or else the first built-in model that accepts the operations.
 *
 * @throws FileFormatError if the verdict depends on a guess
 */
async function finishReading(
  facts: FileFacts & ReadFile,
  getPart: () => FilePart | Promise<FilePart>,
  options: EventStreamOptions,
  reading: RevisedReading,
): Promise<ReadFile> {
  refuseMissingFields([facts]);
  const { file, format, truncated, independent, lineOf } = facts;
  const notes = addRevision(facts.notes, reading);
  const doubts = [...reading.doubts, ...facts.doubts];
  const known = { lineOf, format, truncated, independent };
  const part = doubts.some(({ otherwise }) => otherwise) ? await getPart() : null;
  for (const { name: model } of namedModels) {
    if (part === null || model !== (options.model ?? model)) continue;
    const settings = { ...options, model, minimizingMs: 0 };
    try {
      const checked = await checkSource(keptFiles([part], settings), settings, reading);
      return { ...known, notes: checked.notes };
    } catch (error) {
      const isOtherModel = error instanceof FileFormatError && !hasKind(error, 'ambiguous');
      if (!isOtherModel || options.model !== undefined) throw error;
    }
  }
  // Without a check, only the fields that were not used are worth a remark.
  const open = doubts.filter(({ fields }) => !fields.startsWith('ignore='));
  const untested = { file, fields: options.fields, doubts: open, operations: 0, recheck: null };
  const remarks = await settleDoubts({ ...untested, verdict: 'inconclusive' });
  return { ...known, notes: { ...notes, remarks: [...notes.remarks, ...remarks] } };
}
