import { EventStream, type HistoryFileOptions } from '../../../../checker/formats/event-stream.ts';
import { FileFormatError } from '../../../../checker/formats/file-format-error.ts';
import { type FilePart, readPart } from '../../../../checker/formats/file-part.ts';
import type { FormatName } from '../../../../checker/formats/records/format.ts';
import type { HistoryEvent } from '../../../../checker/index.ts';
import { oldestFirst, rotatedFrom } from './rotated.ts';

/** One file, or several that continue each other: the parts of a log that was rotated or split. */
export interface Log {
  /** In their order. */
  readonly files: readonly [string, ...string[]];
  /** What several files hold. They were read to see whether they fit together. */
  readonly part: FilePart | null;
}

/** A log of one file. */
export function logOf(file: string): Log {
  return { files: [file], part: null };
}

/** Finds the files that continue each other. Any other file is a log by itself. */
export async function joinLogs(
  files: readonly string[],
  options: HistoryFileOptions,
): Promise<Log[]> {
  const logs: Log[] = [];
  for (const family of familiesOf(files)) {
    const joined = await joinedLog(await likelyOrder(family, options), options);
    if (joined === null) logs.push(...family.map(logOf));
    else logs.push(joined);
  }
  const placeOf = ({ files: [first] }: Log) => files.indexOf(first);
  return logs.sort((a, b) => placeOf(a) - placeOf(b));
}

/** Files that seem to continue each other, in their order; none if there are no such files. */
export async function possibleLog(
  files: readonly string[],
  options: HistoryFileOptions,
): Promise<readonly string[]> {
  for (const family of familiesOf(files)) {
    const order = await likelyOrder(family, options);
    if (order.length > 0) return order;
  }
  return [];
}

/** The files of each rotated log, and all others together. */
function familiesOf(files: readonly string[]): string[][] {
  const byLog = new Map<string, string[]>();
  for (const file of files) {
    const log = rotatedFrom(file) ?? file;
    byLog.set(log, [...(byLog.get(log) ?? []), file]);
  }
  const families = [...byLog.values()];
  const others = families.filter(({ length }) => length === 1).flat();
  return [...families.filter(({ length }) => length > 1), ...(others.length > 0 ? [others] : [])];
}

/** @returns null if the files are not one history in this order, or if there are none */
async function joinedLog(
  [first, ...continuedBy]: readonly string[],
  options: HistoryFileOptions,
): Promise<Log | null> {
  if (first === undefined) return null;
  try {
    const part = await readPart(first, { ...options, continuedBy });
    return part.isSorted ? { files: [first, ...continuedBy], part } : null;
  } catch {
    // Each file is then read alone, with its own errors.
    return null;
  }
}

/** The first events of a file. */
interface Beginning {
  readonly file: string;
  readonly events: readonly HistoryEvent[];
  /** Null if no event could be read. */
  readonly format: FormatName | null;
  /** Whether its first line cannot be read, as in the middle of a line. */
  readonly isCut: boolean;
  /** In nanoseconds; null without times. */
  readonly startsAt: bigint | null;
}

/** The order in which files may continue each other; empty if nothing shows that they do. */
async function likelyOrder(
  files: readonly string[],
  options: HistoryFileOptions,
): Promise<readonly string[]> {
  if (files.length < 2) return [];
  const all: Beginning[] = [];
  for (const file of oldestFirst(files)) all.push(await beginningOf(file, options));
  const areTimed = all.every(({ startsAt }) => startsAt !== null);
  if (areTimed) all.sort((a, b) => Number((a.startsAt ?? 0n) - (b.startsAt ?? 0n)));
  const isOneLog = new Set(files.map((file) => rotatedFrom(file) ?? file)).size === 1;
  const areRotated = isOneLog || (areTimed && files.some((file) => rotatedFrom(file) !== null));
  const [first, ...others] = all;
  if (first === undefined || !others.every((one) => hasFormatOf(first, one))) return [];
  const isLog = areRotated || others.some((one) => isContinuation(one, first));
  return isLog ? all.map(({ file }) => file) : [];
}

async function beginningOf(file: string, options: HistoryFileOptions): Promise<Beginning> {
  const stream = new EventStream(file, options);
  try {
    for await (const events of stream.batches()) {
      const [first] = events;
      if (first === undefined) continue;
      const { time } = first;
      const startsAt =
        time === undefined ? null : (stream.times.origin ?? 0n) + BigInt(Math.floor(time));
      return { file, events, format: stream.format, isCut: false, startsAt };
    }
  } catch (error) {
    const isCut = error instanceof FileFormatError && error.line === 1;
    return { file, events: [], format: null, isCut, startsAt: null };
  }
  return { file, events: [], format: null, isCut: false, startsAt: null };
}

/** A Jepsen log may have any other lines, so it can be joined with anything and would hide what that is. */
function hasFormatOf(first: Beginning, { format, isCut }: Beginning): boolean {
  return format === first.format || (isCut && first.format !== 'jepsen-log');
}

/** Whether the first events of a file show that others came before them. */
function isContinuation({ events, isCut }: Beginning, earliest: Beginning): boolean {
  const processes = new Set<HistoryEvent['process']>();
  for (const { process, type } of events) {
    if (process === 'nemesis') continue;
    if (type !== 'invoke' && !processes.has(process)) return true;
    processes.add(process);
  }
  const isNumbered = (events[0]?.index ?? 0) > 0;
  return isCut || (isNumbered && earliest.events.some(({ process }) => processes.has(process)));
}
