import { mergeHistories } from '../../core/history/merged.ts';
import type { Paired } from '../../core/history/paired.ts';
import { ArgumentError } from '../../criteria.ts';
import { checkWithWorkers } from '../../faster/workers/check-with-workers.ts';
import { refuseMissingFields } from '../event-stream.ts';
import { FileFormatError, type FileLocation, locateErrors } from '../file-format-error.ts';
import type { FilePart } from '../file-part.ts';
import { DEFAULT_READING } from '../reading/reading.ts';
import { EvidenceCounter } from './evidence.ts';
import { type CheckSettings, findCriterion, SAMPLED_OPERATIONS } from './options.ts';
import { findViolation } from './result.ts';
import type { Source, SourceCheck } from './source.ts';

/** Later than any real timestamp. */
const MAX_TIME_NS = 2n ** 80n;
/**
 * The limit on how far apart two files may start: about 52 days. With a much larger gap, times in
 * nanoseconds would no longer be exact as JavaScript numbers.
 */
const MAX_EXACT_NS = 2n ** 52n;
/** Half an hour, the smallest common offset between two time zones. */
const MIN_ZONE_OFFSET_NS = 1_800_000_000_000n;

/** The source of a history whose files are in memory. */
export function keptFiles(parts: readonly FilePart[], settings: CheckSettings): Source {
  const [first, ...others] = parts;
  if (first === undefined) throw new Error('internal error: a history without files');
  return {
    reading: settings.reading ?? DEFAULT_READING,
    isRead: true,
    listFiles: () => [first, ...others],
    check: (timeLimitMs) => checkParts([first, ...others], { ...settings, timeLimitMs }),
    reread: async (reading) => {
      const again: FilePart[] = [];
      for (const part of parts) again.push(await part.readAgain(reading));
      return keptFiles(again, { ...settings, reading });
    },
  };
}

async function checkParts(
  parts: readonly [FilePart, ...FilePart[]],
  settings: CheckSettings,
): Promise<SourceCheck> {
  const [{ file, format }] = parts;
  refuseMissingFields(parts);
  if (format === 'steps' && settings.initialValue !== undefined)
    throw new ArgumentError('--initial-value: in this format, every key starts as 0. Leave it out');
  const { history, locate } = parts.length === 1 ? parts[0] : mergeFiles(parts);
  const { table, clock } = history;
  const length = Math.min(SAMPLED_OPERATIONS, table.length);
  const sample = Array.from({ length }, (_, row) => table.at(row));
  const criterion = await findCriterion(file, settings, sample);
  if (settings.maxLatenessMs !== undefined && clock !== 'time')
    throw new ArgumentError(`--max-lateness needs times, and ${file} has none`);
  const { objectModel } = criterion;
  const options = { ...settings, stopAtViolation: false };
  const checked = await locateErrors(locate, async () =>
    objectModel === undefined
      ? criterion.check(history, options)
      : { result: await checkWithWorkers(history, objectModel, options) },
  );
  const count = (before?: number) => {
    const counter = new EvidenceCounter(checked.result.model, settings);
    for (let row = 0; row < table.length; row++) {
      const operation = table.at(row);
      if (before === undefined || operation.returnAt < before) counter.add(operation);
    }
    return counter;
  };
  let explained: number | undefined;
  return {
    ...checked,
    criterion,
    history,
    locate,
    lastNs: clock === 'time' ? (table.callsAt[table.length - 1] ?? 0) : null,
    readMs: parts.reduce((sum, { readMs }) => sum + readMs, 0),
    countEvidence: count,
    countExplained: () => {
      const { result } = checked;
      const row = table.ids.indexOf(findViolation(result)?.violatingOperation ?? Number.NaN);
      if (row < 0 && result.verdict !== 'valid') return 0;
      explained ??= count(row < 0 ? undefined : table.at(row).returnAt).answers;
      return explained;
    },
  };
}

/** A history that was recorded in several files. */
interface MergedFiles {
  readonly history: Paired;
  /** Finds an event's file and line. Events are numbered from 0 across all files, in file order. */
  readonly locate: (event: number) => FileLocation;
}

/**
 * Merges files into one history, in time order. Files never share a client: if two files both have
 * a process 0, the second file's process is renamed to `0 of FILE`.
 *
 * @throws FileFormatError if a file has no times, if the files use different clocks or time zones,
 *   or if only some files have keys
 */
function mergeFiles(files: readonly FilePart[]): MergedFiles {
  const earliest = files.reduce(
    (least, { origin }) => (origin < least ? origin : least),
    MAX_TIME_NS,
  );
  for (const file of files) checkClock(file, earliest);
  checkZones(files);
  checkKeys(files);
  const offsets: { readonly first: number; readonly locate: Locate }[] = [];
  let eventsBefore = 0;
  const parts = files.map(({ file, history, locate, origin, events }) => {
    offsets.push({ first: eventsBefore, locate });
    const startsAt = Number(origin - earliest);
    const part = { history, name: file, startsAt, eventsBefore };
    eventsBefore += events;
    return part;
  });
  const locate = (event: number): FileLocation => {
    const offset = offsets.findLast(({ first }) => first <= event) ?? offsets[0];
    if (offset === undefined) throw new Error('internal error: a history without files');
    return offset.locate(event - offset.first);
  };
  return { history: mergeHistories(parts), locate };
}

type Locate = FilePart['locate'];

function checkClock({ file, history, origin }: FilePart, earliest: bigint): void {
  if (history.clock !== 'time') {
    const problem = 'has no times, so it cannot be merged with other files';
    throw new FileFormatError(file, null, `${problem}; expected a time in each event`);
  }
  if (origin - earliest < MAX_EXACT_NS) return;
  const problem =
    'has times from a different clock: they are more than 50 days after those of other files';
  throw new FileFormatError(file, null, `${problem}; files of one history need the same clock`);
}

/**
 * Refuses files that seem to use different time zones: one has dates without a zone, another has a
 * known zone, and they start more than half an hour apart.
 */
function checkZones(files: readonly FilePart[]): void {
  const local = files.find(({ times }) => times.isLocal);
  if (local === undefined) return;
  const other = files.find(({ times: { isLocal }, origin }) => {
    const distance = origin - local.origin;
    return !isLocal && (distance > MIN_ZONE_OFFSET_NS || -distance > MIN_ZONE_OFFSET_NS);
  });
  if (other === undefined) return;
  const problem = `has dates without a time zone, which are far from the times of ${other.file}`;
  const fix = 'add the time zone to the dates, such as Z for UTC';
  throw new FileFormatError(local.file, null, `${problem}; ${fix}`);
}

function checkKeys(files: readonly FilePart[]): void {
  const [first, ...more] = files.filter(({ history }) => history.table.length > 0);
  const hasKeys = (part: FilePart) => part.history.table.at(0).key !== null;
  const other = more.find((part) => first !== undefined && hasKeys(part) !== hasKeys(first));
  if (first === undefined || other === undefined) return;
  const [has, had] = hasKeys(other) ? ['keys', 'none'] : ['no keys', 'some'];
  const problem = `has ${has}, ${first.file} has ${had}; expected all files of a history to have keys, or none`;
  const fix =
    'pass --independent if values are [key value] tuples of jepsen.independent, or --no-merge if these are two tests';
  throw new FileFormatError(other.file, null, `${problem}; ${fix}`);
}
