import type { HistoryEvent } from '../../index.ts';
import { EventStream, type EventStreamOptions } from '../event-stream.ts';
import { FileFormatError } from '../file-format-error.ts';
import { type FilePart, readPart } from '../file-part.ts';
import type { FormatName } from '../records/format.ts';
import { isRotated, sortOldestFirst, stripRotation } from './find-history.ts';

/** A single file, or several files that continue each other because a log was rotated or split. */
export interface JoinedLog {
  /** The paths of the files, oldest first. */
  readonly files: readonly [string, ...string[]];
  /** The operations of the joined files. Null for a single file, which has not been read yet. */
  readonly part: FilePart | null;
}

/** The first batch of events in a file. */
interface Preview {
  readonly file: string;
  readonly events: readonly HistoryEvent[];
  /** The file's format, or null if no event could be read. */
  readonly format: FormatName | null;
  /** Whether the first line is malformed, which suggests that a log was split in mid-line. */
  readonly isCut: boolean;
  /** The time of the first event in nanoseconds; null if it has no time. */
  readonly startsAt: bigint | null;
  /** The stream that read `events`, now closed. It is kept for facts such as the time unit. */
  readonly stream: EventStream;
}

export function toLog(file: string): JoinedLog {
  return { files: [file], part: null };
}

/** Returns one `JoinedLog` for each rotated or split log, and one for each remaining file. */
export async function joinLogs(
  files: readonly string[],
  options: EventStreamOptions,
): Promise<JoinedLog[]> {
  const logs: JoinedLog[] = [];
  for (const family of groupByName(files)) {
    const joined = await tryToJoin(await guessOrder(family, options), options);
    if (joined === null) logs.push(...family.map(toLog));
    else logs.push(joined);
  }
  return logs.sort((a, b) => files.indexOf(a.files[0]) - files.indexOf(b.files[0]));
}

/**
 * Looks for a log that was rotated or split into several files. Returns its files, oldest first, or
 * [] if there is none. Reads only the first events of each file.
 */
export async function findSplitLog(
  files: readonly string[],
  options: EventStreamOptions,
): Promise<readonly string[]> {
  for (const family of groupByName(files)) {
    const order = await guessOrder(family, options);
    if (order.length > 0) return order;
  }
  return [];
}

/** Reads the first events of a file. Errors are ignored here, and reported by the full read. */
export async function previewFile(file: string, options: EventStreamOptions): Promise<Preview> {
  const stream = new EventStream(file, { ...options, keepsLoneInfos: true });
  const empty = { file, events: [], format: null, isCut: false, startsAt: null, stream };
  try {
    for await (const events of stream.batches()) {
      const [first] = events;
      if (first === undefined) continue;
      // A file of Jepsen holds a whole test or a whole key, so its times tie it to no other file.
      const isWhole = stream.format === 'edn' && !options.reading?.paths.has('time');
      const startsAt =
        first.time === undefined || isWhole ? null : addTime(stream.times.origin, first.time);
      return { ...empty, events, format: stream.format, startsAt };
    }
  } catch (error) {
    return { ...empty, isCut: error instanceof FileFormatError && error.line === 1 };
  }
  return empty;
}

/** Converts a time that counts from `origin` to an absolute time, in nanoseconds. */
export function addTime(origin: bigint | null, time: number): bigint {
  return (origin ?? 0n) + BigInt(Math.floor(time));
}

/** Groups rotated files by log, such as `a.log` with `a.log.1`. All other files form one group. */
function groupByName(files: readonly string[]): string[][] {
  const byLog = new Map<string, string[]>();
  for (const file of files) {
    const log = stripRotation(file);
    byLog.set(log, [...(byLog.get(log) ?? []), file]);
  }
  const families = [...byLog.values()];
  const others = families.filter(({ length }) => length === 1).flat();
  return [...families.filter(({ length }) => length > 1), ...(others.length > 0 ? [others] : [])];
}

/** Reads the files as one log, in the given order. Returns null if they do not fit together. */
async function tryToJoin(
  [first, ...continuedBy]: readonly string[],
  options: EventStreamOptions,
): Promise<JoinedLog | null> {
  if (first === undefined) return null;
  try {
    const part = await readPart(first, { ...options, continuedBy });
    return part.isSorted ? { files: [first, ...continuedBy], part } : null;
  } catch {
    // The files cannot be joined. The caller will read each one alone and report its errors.
    return null;
  }
}

/** Sorts the files of a rotated or split log, oldest first. Returns [] if they seem unrelated. */
async function guessOrder(
  files: readonly string[],
  options: EventStreamOptions,
): Promise<readonly string[]> {
  if (files.length < 2) return [];
  const previews: Preview[] = [];
  for (const file of sortOldestFirst(files)) previews.push(await previewFile(file, options));
  const haveTimes = previews.every(({ startsAt }) => startsAt !== null);
  if (haveTimes) previews.sort((a, b) => Number((a.startsAt ?? 0n) - (b.startsAt ?? 0n)));
  const haveOneName = new Set(files.map(stripRotation)).size === 1;
  const areRotated = haveOneName || (haveTimes && files.some(isRotated));
  const [first, ...others] = previews;
  if (first === undefined || !others.every((other) => haveSameFormat(first, other))) return [];
  const isLog = areRotated || others.some((other) => isContinuation(other, first));
  return isLog ? previews.map(({ file }) => file) : [];
}

function haveSameFormat(first: Preview, { format, isCut }: Preview): boolean {
  // The format of a file that begins in mid-line is unknown, so assume that the formats match. The
  // exception is `jepsen-log`. Its parser skips lines that it does not know, so joining an
  // unrelated file would cause no error.
  return format === first.format || (isCut && first.format !== 'jepsen-log');
}

/** Whether a file seems to continue another one, for example by starting with a completion. */
function isContinuation({ events, isCut }: Preview, earliest: Preview): boolean {
  const processes = new Set<HistoryEvent['process']>();
  for (const { process, type } of events) {
    if (process === 'nemesis') continue;
    if (type !== 'invoke' && !processes.has(process)) return true;
    processes.add(process);
  }
  const startsAboveZero = (events[0]?.index ?? 0) > 0;
  const sharesProcess = earliest.events.some(({ process }) => processes.has(process));
  return isCut || (startsAboveZero && sharesProcess);
}
