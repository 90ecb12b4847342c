import { isRegularFile, STANDARD_INPUT } from '../../../checker/formats/bytes/standard-input.ts';
import { EventStream, refuseMissing } from '../../../checker/formats/event-stream.ts';
import { FileFormatError, locateErrors } from '../../../checker/formats/file-format-error.ts';
import { readPart } from '../../../checker/formats/file-part.ts';
import { settleDoubts } from '../../../checker/formats/reading/doubts.ts';
import { isTransaction } from '../../../checker/history/steps.ts';
import {
  Checker,
  check,
  type HistoryEvent,
  type Model,
  type StreamResult,
  type StreamViolation,
} from '../../../checker/index.ts';
import { UsageError } from '../../base/errors.ts';
import type { Checked, CheckFileOptions } from './check-file.ts';
import { atOf, hasEarlierEvent } from './earlier-event.ts';
import { EvidenceCounter, isAnswer } from './evidence.ts';
import { RW_REGISTER } from './model-for.ts';
import { timeUnitOf } from './time-unit.ts';

/** Objects with more events than this are not read a second time. */
const MAX_READ_AGAIN = 400_000;
const NO_TRANSACTIONS = 'transactions are checked as a whole; leave out --stream';

/**
 * Checks a file or standard input while it is read, without keeping it in memory. Stops reading at the first
 * violation. If the checker has not kept enough operations for a small counterexample, the file's operations
 * on that object are read again.
 *
 * @throws FileFormatError if the file or its history is malformed before the first violation, or if later events
 *   of an earlier time could explain it
 */
export async function streamFile(
  file: string,
  model: string | Model,
  options: CheckFileOptions,
): Promise<Checked> {
  if (options.consistency !== undefined || model === RW_REGISTER)
    throw new UsageError(NO_TRANSACTIONS);
  const { doubts, ...checked } = await streamReading(file, model, options);
  const { format, notes, result } = checked;
  const again = async (fields: string) => {
    const changed = { ...options, format, fields };
    // A time may order the events in another way than the lines, and a stream cannot sort them.
    const { verdict } = await streamReading(file, model, changed).then(
      ({ result }) => result,
      (error: unknown) => {
        if (!(error instanceof UnsortedError)) throw error;
        return readPart(file, changed).then((part) =>
          locateErrors(part.placeOf, () => check(part.history, model, options)),
        );
      },
    );
    return verdict;
  };
  const judge = isRegularFile(file) ? again : null;
  const others = await settleDoubts({
    file,
    verdict: result.verdict,
    operations: result.operations,
    fields: options.fields,
    doubts,
    judge,
  });
  return { ...checked, notes: { ...notes, remarks: [...notes.remarks, ...others] } };
}

async function streamReading(file: string, model: string | Model, options: CheckFileOptions) {
  const startMs = performance.now();
  const stream = new EventStream(file, options);
  const placeOf = (event: number) => ({ file, line: stream.lineOf(event) });
  const checker = new Checker(model, options);
  // Ctrl-C ends a live history. What was read so far is then checked.
  const endInput = () => void process.stdin.push(null);
  if (file === STANDARD_INPUT) process.once('SIGINT', endInput);
  const batches = stream.batches();
  const counter = new EvidenceCounter(typeof model === 'string' ? model : model.name, options);
  let lastNs: number | null = null;
  try {
    for (let next = await batches.next(); next.done !== true; next = await batches.next()) {
      const events = next.value;
      if (counter.evidence.answers === 0 && events.some(({ f }) => isTransaction(f)))
        throw new UsageError(NO_TRANSACTIONS);
      for (const { f, key = null, type, value } of events.filter(isAnswered)) {
        counter.add(f, key, type === 'ok', value, value);
      }
      const place = await locateErrors(placeOf, () =>
        events.findIndex((event) => checker.push(event) === 'violation'),
      ).catch((error: unknown) => {
        throw timesFall(events, lastNs ?? 0) ? unsorted(file, error) : error;
      });
      lastNs = events.at(-1)?.time ?? lastNs;
      const last = events[place];
      if (last === undefined) continue;
      const isLive = file === STANDARD_INPUT;
      const later = { next: events.slice(place), rest: batches, end: isLive ? endInput : null };
      if (await hasEarlierEvent(last, later)) throw unsorted(file);
      break;
    }
  } finally {
    await batches.return(undefined);
    process.off('SIGINT', endInput);
  }
  const { facts, times } = stream;
  if (facts.hasFloats) {
    const problem = 'has whole numbers like 5 in one column and like 5.0 in another';
    throw new FileFormatError(
      file,
      null,
      `${problem}; to read them as the same numbers, leave out --stream`,
    );
  }
  const found = await locateErrors(placeOf, () => checker.verdict());
  refuseMissing([facts]);
  const result = await withCounterexample(file, found, model, options);
  const readMs = performance.now() - startMs - found.durationMs;
  const { format, truncated, independent, skipped, notes, doubts } = facts;
  return {
    ...{ result, history: null, format, truncated, independent, skipped, notes, doubts, readMs },
    timeUnit: timeUnitOf(times.detected, times.origin === null ? lastNs : null, result),
    evidence: counter.evidence,
  };
}

class UnsortedError extends FileFormatError {}

/** @param lastNs when the event before them happened */
function timesFall(events: readonly HistoryEvent[], lastNs: number): boolean {
  return events.some(({ time = 0 }, place) => time < (events[place - 1]?.time ?? lastNs));
}

function unsorted(file: string, cause?: unknown): FileFormatError {
  const problem = 'its events are not in the order in which they happened, as in joined files';
  const fix = 'leave out --stream, which cannot sort them';
  return new UnsortedError(file, null, `${problem}; ${fix}`, { cause });
}

function isAnswered({ process, type, error }: HistoryEvent): boolean {
  return process !== 'nemesis' && (type === 'ok' || (type === 'fail' && isAnswer(error)));
}

async function withCounterexample(
  file: string,
  result: StreamResult,
  model: string | Model,
  options: CheckFileOptions,
): Promise<StreamResult> {
  const { violation } = result;
  if (violation === null || violation.counterexample !== null || file === STANDARD_INPUT) {
    return result;
  }
  const events = await eventsUpTo(violation, file, options);
  if (events === null) return result;
  const again = check(events, model, options);
  if (again.verdict === 'valid') {
    const { violatingOperation } = violation;
    throw new Error(
      `internal error: the stream refuted operation ${violatingOperation}, check did not`,
    );
  }
  const { counterexample } = again;
  if (counterexample === null) return result;
  const { explanation, refutedBy } = counterexample;
  return { ...result, violation: { ...violation, explanation, refutedBy, counterexample } };
}

/**
 * Returns the events of the violation's object, up to the point where all operations that overlap with the
 * violating one have returned, because the checker may have used their answers. Null if there are too many.
 */
async function eventsUpTo(
  { key, violatingOperation }: StreamViolation,
  file: string,
  options: CheckFileOptions,
): Promise<HistoryEvent[] | null> {
  const taken: HistoryEvent[] = [];
  const open = new Map<HistoryEvent['process'], HistoryEvent>();
  let violationAt = Number.POSITIVE_INFINITY;
  for await (const events of new EventStream(file, options).batches()) {
    for (const event of events) {
      if (event.process === 'nemesis' || (event.key ?? null) !== key) continue;
      const isPast = atOf(event) > violationAt;
      if (isPast && [...open.values()].every((call) => atOf(call) > violationAt)) return taken;
      taken.push(event);
      if (taken.length > MAX_READ_AGAIN) return null;
      if (open.get(event.process)?.index === violatingOperation) violationAt = atOf(event);
      if (event.type === 'invoke') open.set(event.process, event);
      else open.delete(event.process);
    }
  }
  return taken;
}
