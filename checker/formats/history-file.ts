import type { HistoryEvent } from '../core/history/event.ts';
import type { Paired } from '../core/history/paired.ts';
import { namedModels } from '../core/models/index.ts';
import { chooseReading, readAsUsual } from './choice/choose-reading.ts';
import { listQuestions } from './choice/list-questions.ts';
import { describeUntried } from './choice/messages.ts';
import type { EventStreamOptions, FileFacts, HistoryFileOptions } from './event-stream.ts';
import { EventStream, parseOptions, refuseMissingFields } from './event-stream.ts';
import { FileFormatError, hasKind } from './file-format-error.ts';
import { addPipeCopy, type FilePart, readPart } from './file-part.ts';
import { collectNotes } from './files/check-source.ts';
import { keptFiles } from './files/kept-files.ts';
import type { ReadingNotes } from './reading/notes.ts';
import { DEFAULT_READING, type Reading } from './reading/reading.ts';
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
  const options = addPipeCopy(file, parseOptions(given));
  const first = await readEvents(file, options);
  const { facts } = first.stream;
  const { reading, notes } = await settleReading(facts, options, () => readPart(file, options));
  const { format } = facts;
  const { events, stream } =
    reading === options.reading ? first : await readEvents(file, { ...options, format, reading });
  const { truncated, independent } = stream.facts;
  return { events, lineOf: (event) => stream.lineOf(event), format, truncated, independent, notes };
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
  const options = parseOptions(given);
  const first = await readPart(file, options);
  const { reading, notes } = await settleReading(first, options, async () => first);
  const { history, lineOf, truncated, independent } =
    reading === options.reading ? first : await first.readAgain(reading);
  return { history, lineOf, format: first.format, truncated, independent, notes };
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
 * Finds the reading of a file that the caller will check. If the file allows several, they are
 * checked here: with `options.model`, or else the first built-in model that accepts the operations.
 *
 * @throws FileFormatError if the verdict depends on the reading
 */
async function settleReading(
  facts: FileFacts,
  options: EventStreamOptions,
  getPart: () => Promise<FilePart>,
): Promise<{ readonly reading: Reading; readonly notes: ReadingNotes }> {
  refuseMissingFields([facts]);
  const { model, reading: given = DEFAULT_READING } = options;
  const finish = (files: readonly FileFacts[], reading: Reading, remarks: readonly string[]) => {
    const notes = collectNotes(files, reading, given, model);
    return { reading, notes: { ...notes, remarks: [...notes.remarks, ...remarks] } };
  };
  const questions = listQuestions([facts], given, model);
  if (questions.every(({ usual, alternatives }) => !usual.effect && alternatives.length === 0))
    return finish([facts], given, describeUntried(questions, given));
  const part = await getPart();
  const usual = await readAsUsual(keptFiles([part], options), model);
  const asked = usual.choices.map(({ question }) => question);
  const isOpen = asked.some(({ alternatives }) => alternatives.length > 0);
  for (const { name } of isOpen ? namedModels : []) {
    if (name !== (model ?? name)) continue;
    const settings = { ...options, model: name, minimizingMs: 0 };
    try {
      const { source, remarks } = await chooseReading(keptFiles([part], settings), model);
      return finish(source.listFiles(), source.reading, remarks);
    } catch (error) {
      const isOtherModel = error instanceof FileFormatError && !hasKind(error, 'ambiguous');
      if (!isOtherModel || model !== undefined) throw error;
    }
  }
  const { reading } = usual.source;
  return finish(usual.source.listFiles(), reading, describeUntried(asked, reading));
}
