import { parseYesNo } from '../../core/models/answer-meanings.ts';
import {
  Checker,
  check,
  type HistoryEvent,
  type Model,
  type Operation,
  type StreamResult,
  type StreamViolation,
} from '../../index.ts';
import { isRegularFile, STANDARD_INPUT } from '../bytes/standard-input.ts';
import { EventStream, refuseMissingFields } from '../event-stream.ts';
import { FileFormatError, hasKind, locateErrors } from '../file-format-error.ts';
import { readPart } from '../file-part.ts';
import { DEFAULT_READING, type Reading } from '../reading/reading.ts';
import { findAnswerKind } from '../reading/vocabulary.ts';
import { EvidenceCounter } from './evidence.ts';
import { keptFiles } from './kept-files.ts';
import { type CheckSettings, findCriterion, SAMPLED_OPERATIONS } from './options.ts';
import type { Source, SourceCheck } from './source.ts';

/** At most this many events are read from the file again to build a counterexample. */
const MAX_REREAD_EVENTS = 400_000;
/** How often to test whether the reader has caught up with a live input. */
const LIVE_TEST_INTERVAL_MS = 1_000;
/**
 * Distinguishes live input from a backlog. If one real second brings at least this many seconds of
 * history, the reader is still working through a backlog. The limit is above 1 because delayed live
 * events can arrive in a burst.
 */
const MAX_LIVE_SPEED = 2;

/**
 * The source of a history that is checked while it is read, until the first violation. Its check
 * throws a FileFormatError if the events are out of time order, which could cause a false
 * violation.
 */
export function streamedFile(file: string, settings: CheckSettings): Source {
  const stream = new EventStream(file, settings);
  const reread = async (reading: Reading): Promise<Source> => {
    const changed = { ...settings, format: stream.facts.format, reading };
    const again = streamedFile(file, changed);
    // With other fields, the events may be out of time order. Only a whole file can be sorted.
    const check = (timeLimitMs: number) =>
      again.check(timeLimitMs).catch(async (error: unknown) => {
        if (!hasKind(error, 'unsorted')) throw error;
        return keptFiles([await readPart(file, changed)], changed).check(timeLimitMs);
      });
    return { ...again, check };
  };
  return {
    reading: settings.reading ?? DEFAULT_READING,
    isRead: false,
    listFiles: () => [{ ...stream.facts, times: stream.times }],
    check: (timeLimitMs) => checkStream(file, stream, { ...settings, timeLimitMs }),
    reread: isRegularFile(file) ? reread : null,
  };
}

async function checkStream(
  file: string,
  stream: EventStream,
  settings: CheckSettings & { readonly timeLimitMs: number },
): Promise<SourceCheck> {
  const startMs = performance.now();
  const criterion = await findCriterion(file, settings, []);
  const model = criterion.objectModel;
  if (model === undefined) throw new Error('internal error: a stream without a model');
  const sample: Pick<Operation, 'f' | 'input'>[] = [];
  const locate = (event: number) => ({ file, line: stream.lineOf(event) });
  const counter = new EvidenceCounter(typeof model === 'string' ? model : model.name, settings);
  const checker = new Checker(model, {
    ...settings,
    observe: (operation) => counter.add(operation),
  });
  const isLive = file === STANDARD_INPUT;
  // On Ctrl-C, stop reading standard input and report the verdict for the events so far.
  const endInput = () => void process.stdin.push(null);
  if (isLive) process.once('SIGINT', endInput);
  const batches = stream.batches();
  let lastNs: number | null = null;
  try {
    for (let next = await batches.next(); next.done !== true; next = await batches.next()) {
      const events = next.value;
      if (sample.length < SAMPLED_OPERATIONS) {
        addToSample(sample, events);
        // This refuses transactions.
        await findCriterion(file, settings, sample);
      }
      const position = await locateErrors(locate, () => checker.pushAll(events)).catch(
        (error: unknown) => {
          throw goesBackInTime(events, lastNs ?? 0) ? createUnsortedError(file, error) : error;
        },
      );
      lastNs = events.at(-1)?.time ?? lastNs;
      const violating = events[position];
      if (violating === undefined) continue;
      const later = { next: events.slice(position), rest: batches, end: isLive ? endInput : null };
      if (await hasEarlierEvent(violating, later)) throw createUnsortedError(file);
      break;
    }
  } catch (error) {
    // The rest of the file may show that it needs another reading.
    if (hasKind(error, 'invalid event') && isRegularFile(file))
      await skipRest(batches).catch(() => {});
    throw error;
  } finally {
    await batches.return(undefined);
    process.off('SIGINT', endInput);
  }
  const { facts } = stream;
  if (facts.hasFloats) throw createFloatsError(file);
  const streamed = await locateErrors(locate, () => checker.verdict());
  refuseMissingFields([facts]);
  const timeLimitMs = Math.max(0, settings.timeLimitMs - streamed.durationMs);
  const result = await addCounterexample(file, streamed, model, { ...settings, timeLimitMs });
  const readMs = performance.now() - startMs - streamed.durationMs;
  return {
    result,
    criterion,
    history: null,
    lastNs,
    readMs,
    locate,
    countEvidence: () => counter,
    countExplained: () => counter.answers - Number(result.verdict === 'violation'),
  };
}

function addToSample(
  sample: Pick<Operation, 'f' | 'input'>[],
  events: readonly HistoryEvent[],
): void {
  const calls = events.filter(({ type, process }) => type === 'invoke' && process !== 'nemesis');
  for (const { f, value } of calls.slice(0, SAMPLED_OPERATIONS - sample.length))
    sample.push({ f, input: value });
}

async function skipRest(batches: AsyncIterator<unknown>): Promise<void> {
  while ((await batches.next()).done !== true);
}

/** Whether any event is older than the one before it. The first is compared to `previousNs`. */
function goesBackInTime(events: readonly HistoryEvent[], previousNs: number): boolean {
  return events.some(({ time = 0 }, at) => time < (events[at - 1]?.time ?? previousNs));
}

function createFloatsError(file: string): FileFormatError {
  const problem = 'has whole numbers like 5 in one column and like 5.0 in another';
  const fix = 'to read them as the same numbers, leave out --stream';
  return new FileFormatError(file, null, `${problem}; ${fix}`);
}

function createUnsortedError(file: string, cause?: unknown): FileFormatError {
  const problem =
    'its events are not in the order in which they happened, as in concatenated files';
  const fix = 'leave out --stream, which cannot sort them';
  return new FileFormatError(file, null, `${problem}; ${fix}`, {
    cause,
    facts: { kind: 'unsorted' },
  });
}

/** The input that follows a violation. */
interface RemainingInput {
  /** The events that follow in the current batch. */
  readonly next: readonly HistoryEvent[];
  /** All later batches. */
  readonly rest: AsyncIterable<readonly HistoryEvent[]>;
  /** A function that stops reading standard input, which may never end. Null for a file. */
  readonly end: (() => void) | null;
}

/**
 * Whether the rest of the input has an event with an earlier time than `violating`. If so, the
 * input is unsorted and the violation may be false. A live input may never end, so it is read only
 * until the reader has caught up with the writer.
 *
 * @param violating the event that made the violation certain
 */
export async function hasEarlierEvent(
  violating: HistoryEvent,
  input: RemainingInput,
): Promise<boolean> {
  const violationAt = getTime(violating);
  let latest = violationAt;
  let latestAtLastTest = violationAt;
  const isEarlier = (event: HistoryEvent) => {
    latest = getTime(event);
    return latest < violationAt;
  };
  const endIfLive = () => {
    if (latest - latestAtLastTest < MAX_LIVE_SPEED * LIVE_TEST_INTERVAL_MS * 1e6) input.end?.();
    latestAtLastTest = latest;
  };
  const timer = setInterval(endIfLive, LIVE_TEST_INTERVAL_MS);
  try {
    if (input.next.some(isEarlier)) return true;
    for await (const events of input.rest) if (events.some(isEarlier)) return true;
  } catch (error) {
    // Ignore malformed lines after a violation. But a compressed file with a wrong checksum is an
    // error, because the lines before the violation may be corrupted too.
    if (hasKind(error, 'corrupted')) throw error;
  } finally {
    clearInterval(timer);
  }
  return false;
}

/** Returns the event's time, or its index if the history has no times. */
function getTime({ time, index }: HistoryEvent): number {
  return time ?? index;
}

/**
 * Adds a counterexample to a violation that lacks one. The streaming checker discards old
 * operations, so this function reads them from the file again. A pipe cannot be read twice.
 */
async function addCounterexample(
  file: string,
  result: StreamResult,
  model: string | Model,
  settings: CheckSettings,
): Promise<StreamResult> {
  const { violation } = result;
  if (violation === null || violation.counterexample !== null || !isRegularFile(file)) {
    return result;
  }
  const events = await readEventsUpTo(violation, new EventStream(file, settings));
  if (events === null) return result;
  const { verdict, counterexample } = check(events, model, settings);
  // Only the rest of the history may show that these answers are more than acknowledgements.
  const mayBeYesOrNo = ({ type, f, value }: HistoryEvent) =>
    type === 'ok' && findAnswerKind(f) === 'changed' && parseYesNo(value) !== undefined;
  if (verdict === 'valid' && !events.some(mayBeYesOrNo)) {
    const { violatingOperation } = violation;
    throw new Error(
      `internal error: the stream refuted operation ${violatingOperation}, check did not`,
    );
  }
  if (counterexample === null) return result;
  const { explanation, refutedBy } = counterexample;
  return { ...result, violation: { ...violation, explanation, refutedBy, counterexample } };
}

/**
 * Returns the events of the violating key, or null if there are too many. Reading stops once all
 * operations that were running at the time of the violation have completed.
 */
async function readEventsUpTo(
  { key, violatingOperation }: StreamViolation,
  stream: EventStream,
): Promise<HistoryEvent[] | null> {
  const taken: HistoryEvent[] = [];
  const openCalls = new Map<HistoryEvent['process'], HistoryEvent>();
  let violationAt = Number.POSITIVE_INFINITY;
  const isLater = (event: HistoryEvent) => getTime(event) > violationAt;
  for await (const events of stream.batches()) {
    for (const event of events) {
      if (event.process === 'nemesis' || (event.key ?? null) !== key) continue;
      if (isLater(event) && [...openCalls.values()].every(isLater)) return taken;
      taken.push(event);
      if (taken.length > MAX_REREAD_EVENTS) return null;
      if (openCalls.get(event.process)?.index === violatingOperation) violationAt = getTime(event);
      if (event.type === 'invoke') openCalls.set(event.process, event);
      else openCalls.delete(event.process);
    }
  }
  return taken;
}
