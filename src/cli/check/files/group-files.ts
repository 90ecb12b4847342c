import { basename, dirname } from 'node:path';
import {
  EventStream,
  type EventStreamOptions,
  type HistoryFileOptions,
} from '../../../../checker/formats/event-stream.ts';
import { type FilePart, readPart } from '../../../../checker/formats/file-part.ts';
import type { ClockStart } from '../../../../checker/formats/values/event-times.ts';
import type { HistoryEvent } from '../../../../checker/index.ts';
import { CLIENT_FILE } from './find-history.ts';
import { type Log, logOf } from './join-logs.ts';
import { type Interval, unnamedClients } from './unnamed-clients.ts';

/** Files that hold one history. */
export interface Group {
  readonly files: readonly string[];
  /** Why the files are one history, or why this file is one alone. */
  readonly reading: string;
  /** What the files hold; or the error, if one of them cannot be read. */
  readonly parts: readonly FilePart[] | { readonly error: unknown };
}

const JOINED =
  'read as one log, because each file continues the one before; --no-merge checks each alone';
const MERGED =
  'read as one history, because their times overlap and no process is in two files; --no-merge checks each alone';
const MERGED_FOLDER =
  'read as one history, because no process is in two files of the folder; --no-merge checks each alone';
const NO_TIMES = 'checked alone, because only files with a time in each event can be merged';
const OTHER_TIMES =
  'checked alone, because no other file has times that overlap with it; --merge reads all files as one history';
const SAME_PROCESSES =
  'checked alone, because files of the same time have the same processes; if they are clients of one test, pass --merge';

const SEVERAL_CLIENTS =
  'checked alone, because each file has operations at the same time, like a whole test; if they are clients of one test, pass --merge';

/** What the first events of a file show. */
interface Beginning {
  readonly log: Log;
  /** Its place among the given logs. */
  readonly place: number;
  /** In nanoseconds. */
  readonly startsAt: bigint;
  /** The time of the last event, as far as it is known. */
  readonly endsAt: bigint;
  readonly processes: ReadonlySet<number | string>;
  /** Null if it is not known from this file alone. */
  readonly clockStart: ClockStart | null;
}

/** A log after reading it. */
interface Known extends Beginning {
  readonly part: FilePart | null;
  readonly error?: unknown;
}

/**
 * Finds out which logs are one history: those whose times overlap, if no process is in two of them. In a folder,
 * a client may also have ended before the next one began. Reads each of them once, in the order of their beginnings, and
 * holds only those that may still belong together.
 */
export async function* groupFiles(
  logs: readonly Log[],
  isFolder: boolean,
  given: HistoryFileOptions,
): AsyncGenerator<Group> {
  const reading = isFolder ? MERGED_FOLDER : MERGED;
  const options = await withOthers(logs, given);
  const timed: Beginning[] = [];
  for (const [place, log] of logs.entries()) {
    const beginning = await beginningOf(log, options);
    if (beginning !== null) timed.push({ ...beginning, place });
    else yield alone(await readAll({ log, place, ...NOTHING }, options), NO_TIMES);
  }
  timed.sort((a, b) => Number(a.startsAt - b.startsAt));
  let open: Known[] = [];
  let endsAt = -1n;
  let areRuns = false;
  for (const beginning of timed) {
    const isOther = !isFolder || sharesProcess(open, beginning) || isOtherTest(open, beginning);
    if (beginning.startsAt > endsAt && isOther) {
      yield* together(open, reading);
      [open, areRuns] = [[], false];
    }
    const next = await readAll(beginning, options);
    if (next.endsAt > endsAt) endsAt = next.endsAt;
    areRuns ||= sharesProcess(open, next);
    open.push(next);
    if (areRuns) {
      for (const one of open.splice(0)) {
        yield alone(one, one.part?.isUnnamed === true ? SEVERAL_CLIENTS : SAME_PROCESSES);
      }
    }
  }
  yield* together(open, reading);
}

/** Options for logs that may be one history: a few events show the unit of their times only together with others. */
export async function withOthers(
  logs: readonly Log[],
  options: HistoryFileOptions,
): Promise<EventStreamOptions> {
  const others: ClockStart[] = [];
  for (const log of logs) {
    const beginning = await beginningOf(log, options);
    if (beginning?.clockStart) others.push(beginning.clockStart);
  }
  return { ...options, others };
}

/** Two files with times whose first events come from different processes, if there are such files. */
export async function possibleParts(
  files: readonly string[],
  options: HistoryFileOptions,
): Promise<readonly string[]> {
  const known: Omit<Beginning, 'place'>[] = [];
  for (const file of files) {
    const next = await beginningOf(logOf(file), options);
    if (next === null) continue;
    const other = known.find(({ processes }) => areDisjoint(processes, next.processes));
    if (other !== undefined) return [other.log.files[0], file];
    known.push(next);
  }
  return [];
}

const NOTHING = { startsAt: 0n, endsAt: 0n, processes: new Set<never>(), clockStart: null };

/** @returns null if the log has no times, or cannot be read */
async function beginningOf(
  log: Log,
  options: EventStreamOptions,
): Promise<Omit<Beginning, 'place'> | null> {
  const stream = new EventStream(log.files[0], options);
  try {
    for await (const events of stream.batches()) {
      const [first, last] = [events[0], events.at(-1)];
      if (first === undefined || last === undefined) continue;
      if (first.time === undefined || last.time === undefined) return null;
      const clients = stream.isUnnamed
        ? unnamedClients(intervalsOf(events))
        : events.map(({ process }) => process).filter((one) => one !== 'nemesis');
      const startsAt = (stream.times.origin ?? 0n) + whole(first.time);
      const endsAt = (stream.times.origin ?? 0n) + whole(last.time);
      const { clockStart } = stream.times;
      return { log, startsAt, endsAt, processes: new Set(clients), clockStart };
    }
  } catch {
    // Reading the whole file gives the same error.
  }
  return null;
}

/** Of operations that were recorded as a whole, so that each call is followed by its return. */
function intervalsOf(events: readonly HistoryEvent[]): Interval[] {
  return events.flatMap(({ type, time = 0 }, place) => {
    return type === 'invoke' ? [{ callAt: time, returnAt: events[place + 1]?.time ?? time }] : [];
  });
}

async function readAll(beginning: Beginning, options: EventStreamOptions): Promise<Known> {
  try {
    const { log } = beginning;
    const part = log.part ?? (await readPart(log.files[0], options));
    const processes = new Set<number | string>(
      part.isUnnamed ? unnamedClients(part.history.table) : [],
    );
    let last = 0;
    for (const { process, callAt, returnAt } of part.history.table) {
      if (!part.isUnnamed) processes.add(process);
      last = Math.max(last, callAt, Number.isFinite(returnAt) ? returnAt : 0);
    }
    return { ...beginning, processes, part, endsAt: part.origin + whole(last) };
  } catch (error) {
    return { ...beginning, part: null, error };
  }
}

function whole(time: number): bigint {
  return BigInt(Math.floor(time));
}

function sharesProcess(some: readonly Beginning[], { processes }: Beginning): boolean {
  return some.some((one) => !areDisjoint(one.processes, processes));
}

/** Whether a file with several clients is in another folder: then it is a test that began after the others had ended. */
function isOtherTest(some: readonly Beginning[], { log, processes }: Beginning): boolean {
  const folder = dirname(log.files[0]);
  const isEtcd = basename(log.files[0]) === CLIENT_FILE;
  return !isEtcd && processes.size > 1 && some.some((one) => dirname(one.log.files[0]) !== folder);
}

function areDisjoint<T>(a: ReadonlySet<T>, b: ReadonlySet<T>): boolean {
  return [...a].every((one) => !b.has(one));
}

function alone({ log: { files }, part, error }: Known, why: string): Group {
  const reading = files.length > 1 ? JOINED : why;
  return { files, reading, parts: part === null ? { error } : [part] };
}

/** A file that cannot be read may hold what explains the others, so then there is no verdict for any. */
function* together(some: readonly Known[], reading: string): Generator<Group> {
  const [first] = some;
  if (first === undefined) return;
  if (some.length === 1) return yield alone(first, OTHER_TIMES);
  const all = some.toSorted((a, b) => a.place - b.place);
  const files = all.flatMap(({ log }) => log.files);
  const failed = all.find(({ part }) => part === null);
  const parts = all.flatMap(({ part }) => (part === null ? [] : [part]));
  yield { files, reading, parts: failed === undefined ? parts : { error: failed.error } };
}
