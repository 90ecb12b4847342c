import { basename, dirname } from 'node:path';
import { ArgumentError } from '../../criteria.ts';
import type { HistoryEvent } from '../../index.ts';
import { appendArgument } from '../bytes/standard-input.ts';
import { EventStream, type EventStreamOptions } from '../event-stream.ts';
import { CHECK_COMMAND, FileFormatError } from '../file-format-error.ts';
import { type FilePart, readPart } from '../file-part.ts';
import { canReadAgain, ETCD_CLIENT_FILE, findHistory, mayBePart } from './find-history.ts';
import {
  addTime,
  findSplitLog,
  type JoinedLog,
  joinLogs,
  previewFile,
  toLog,
} from './join-logs.ts';
import { findKeyUse, isOnlyReading, writesFor } from './key-use.ts';
import type { CheckSettings } from './options.ts';

/** The files of one history. */
export interface FileGroup {
  readonly files: readonly string[];
  /** A message that tells the user why the files were merged, or why a file was checked alone. */
  readonly reading: string;
  /** The contents of the files, or the error of the first file that could not be read. */
  readonly parts: readonly FilePart[] | { readonly error: unknown };
  /**
   * Set for files that look like a whole test, but may come from one of several hosts. The groups
   * with the same number were recorded at the same time, by a clock that they may share.
   */
  readonly period?: number;
}

/** When a log was recorded, and by which processes. */
interface LogSummary {
  readonly log: JoinedLog;
  /** The time of the log's first event, in nanoseconds. */
  readonly startsAt: bigint;
  /** The time of the last event read so far, in nanoseconds. */
  readonly endsAt: bigint;
  readonly processes: ReadonlySet<number | string>;
}

/** A log that was read to its end. */
interface LoadedLog extends LogSummary {
  /** The log's operations. Null if it could not be read; `error` then says why. */
  readonly part: FilePart | null;
  readonly error?: unknown;
}

/** When an operation was pending. */
interface Interval {
  readonly callAt: number;
  /** The return time, or Infinity if the operation never returned. */
  readonly returnAt: number;
}

/** A clock that shows more than a minute at the first event did not start with the test. */
const MIN_SHARED_CLOCK_NS = 60_000_000_000n;

const MERGED_ON_REQUEST = 'read as one history, as --merge says';
const JOINED =
  'read as one log, because each file continues the one before; --no-merge checks each alone';
const MERGED =
  'read as one history, because their times overlap and no process is in two files; --no-merge checks each alone';
const MERGED_FOLDER =
  'read as one history, because no process is in two files of the folder; --no-merge checks each alone';
const NO_TIMES =
  'checked alone, because only files with a time in each event can be merged, and those of Jepsen only with --merge';
const OTHER_TIMES =
  'checked alone, because no other file has times that overlap with it; --merge reads all files as one history';
const SAME_PROCESSES =
  'checked alone, because files that overlap in time have the same processes; if they are clients of one test, pass --merge';
const SEVERAL_CLIENTS =
  'checked alone, because each file has operations at the same time, like a whole test; if they are clients of one test, pass --merge';

/**
 * Works out which files belong to the same history, reads them, and yields one group per history.
 * Some files end up in no group. The caller must check those files separately.
 *
 * @param filesByPath one list per path that the user gave: a single file, or the files of a folder
 * @throws ArgumentError if files need to be merged, but `stream` is set
 */
export async function* groupFiles(
  filesByPath: readonly (readonly string[])[],
  settings: CheckSettings,
): AsyncGenerator<FileGroup> {
  if (settings.merge === true) {
    if (settings.stream) throw new ArgumentError('--merge reads whole files; leave out --stream');
    return yield await groupAll(filesByPath.flat(), settings);
  }
  // Look for groups within each folder, and among the files that the user named directly.
  const named = filesByPath.filter(({ length }) => length === 1).flat();
  for (const candidates of [named, ...filesByPath.filter(({ length }) => length > 1)]) {
    const files = [...new Set(candidates)].filter(mayBePart);
    if (settings.stream) await refuseToStreamParts(files, settings);
    else if (files.length > 1) {
      const logs = await joinLogs(files, settings);
      yield* groupByTime(logs, candidates !== named, await addClockStarts(logs, settings));
    }
  }
}

/** Reads all files as one history, because the user said that they are one. */
export async function groupAll(
  paths: readonly string[],
  options: EventStreamOptions,
): Promise<FileGroup> {
  const group = { files: paths, reading: MERGED_ON_REQUEST };
  try {
    const files = paths.map((path) => findHistory(path)[0]);
    const logs = await joinLogs(files.filter(canReadAgain), options);
    const withClocks = await addClockStarts(logs, options);
    const pipes = files.filter((file) => !canReadAgain(file)).map(toLog);
    const parts: FilePart[] = [];
    for (const log of [...logs, ...pipes]) {
      parts.push(log.part ?? (await readPart(log.files[0], withClocks)));
    }
    return { ...group, parts };
  } catch (error) {
    return { ...group, parts: { error } };
  }
}

/**
 * Refuses files that may belong to one history, because a streaming check cannot merge them.
 *
 * @throws ArgumentError if there are such files
 */
async function refuseToStreamParts(files: readonly string[], options: EventStreamOptions) {
  const fix = 'or pass --no-merge to check each alone';
  const splitLog = await findSplitLog(files, options);
  if (splitLog.length > 0) {
    const command = `${splitLog.reduce(appendArgument, 'cat')} | ${CHECK_COMMAND} --stream -`;
    const problem = `${splitLog.join(', ')} seem to be parts of one log`;
    throw new ArgumentError(`${problem}; join them: ${command}, ${fix}`);
  }
  const starts = [];
  for (const file of files.length > 1 ? files : []) {
    const { events, format } = await previewFile(file, options);
    const calls = events.filter(({ type, process }) => type === 'invoke' && process !== 'nemesis');
    starts.push({ file, isReader: isOnlyReading(calls), ...findKeyUse(calls, format) });
  }
  for (const reader of starts.filter(({ isReader }) => isReader)) {
    const writer = starts.find((other) => writesFor(other, reader));
    if (writer === undefined) continue;
    const problem = `${reader.file} may only read what ${writer.file} writes, but --stream cannot merge files`;
    throw new ArgumentError(`${problem}; leave out --stream, ${fix}`);
  }
  const earlier: LogSummary[] = [];
  for (const file of files) {
    const summary = await summarizeStart(toLog(file), options);
    if (summary === null) continue;
    for (const other of earlier) {
      const mayBeOne =
        areDisjoint(other.processes, summary.processes) ||
        (await areSimultaneous(other, summary, options));
      if (!mayBeOne) continue;
      const problem = `${other.log.files[0]} and ${file} may be files of one history, which --stream cannot merge`;
      throw new ArgumentError(`${problem}; leave out --stream, ${fix}`);
    }
    earlier.push(summary);
  }
}

/**
 * Yields the logs in groups, one for each history. Logs belong to the same history if their times
 * overlap and they share no process.
 *
 * @param isFolder whether the logs come from one folder. If so, their times need not overlap.
 */
async function* groupByTime(
  logs: readonly JoinedLog[],
  isFolder: boolean,
  options: EventStreamOptions,
): AsyncGenerator<FileGroup> {
  const summaries: LogSummary[] = [];
  for (const log of logs) {
    const summary = await summarizeStart(log, options);
    if (summary !== null) summaries.push(summary);
    else {
      const untimed = { log, startsAt: 0n, endsAt: 0n, processes: new Set<never>() };
      yield groupAlone(await loadLog(untimed, options), NO_TIMES);
    }
  }
  summaries.sort((a, b) => Number(a.startsAt - b.startsAt));
  const pending: LoadedLog[] = [];
  const takePending = () => {
    const inGivenOrder = pending
      .splice(0)
      .sort((a, b) => logs.indexOf(a.log) - logs.indexOf(b.log));
    return groupTogether(inGivenOrder, isFolder ? MERGED_FOLDER : MERGED);
  };
  let endsAt = -1n;
  let areSeparateTests = false;
  let period: number | undefined;
  for (const summary of summaries) {
    const mayFollow =
      isFolder && !sharesProcess(pending, summary) && !isOtherTest(pending, summary);
    if (summary.startsAt > endsAt && !mayFollow) {
      yield* takePending();
      areSeparateTests = false;
    }
    const loaded = await loadLog(summary, options);
    if (loaded.endsAt > endsAt) endsAt = loaded.endsAt;
    if (!areSeparateTests && sharesProcess(pending, loaded)) {
      areSeparateTests = true;
      period = hasSharedClock(loaded) ? Number(loaded.startsAt) : undefined;
    }
    pending.push(loaded);
    if (!areSeparateTests) continue;
    for (const log of pending.splice(0)) {
      const reason = log.part?.isUnnamed === true ? SEVERAL_CLIENTS : SAME_PROCESSES;
      yield { ...groupAlone(log, reason), ...(period !== undefined && { period }) };
    }
  }
  yield* takePending();
}

/**
 * Returns a copy of `options` in which `clockStarts` lists the start time of each log. A log with
 * few events may not reveal its time unit, and then the other logs' start times decide the unit.
 */
async function addClockStarts(
  logs: readonly JoinedLog[],
  options: EventStreamOptions,
): Promise<EventStreamOptions> {
  const summaries = [];
  for (const log of logs) summaries.push(await summarizeStart(log, options));
  return { ...options, clockStarts: summaries.flatMap((summary) => summary?.clockStart ?? []) };
}

/** Summarizes the first events of a log. Returns null if it has no times or cannot be read. */
async function summarizeStart(log: JoinedLog, options: EventStreamOptions) {
  const { events, startsAt, stream } = await previewFile(log.files[0], options);
  const lastTime = events.at(-1)?.time;
  if (startsAt === null || lastTime === undefined) return null;
  const processes = stream.isUnnamed
    ? guessProcesses(toIntervals(events))
    : events.map(({ process }) => process).filter((process) => process !== 'nemesis');
  const { origin, clockStart } = stream.times;
  const endsAt = addTime(origin, lastTime);
  return { log, startsAt, endsAt, processes: new Set(processes), clockStart };
}

async function loadLog(summary: LogSummary, options: EventStreamOptions): Promise<LoadedLog> {
  try {
    const part = summary.log.part ?? (await readPart(summary.log.files[0], options));
    const { table } = part.history;
    const processes = new Set<number | string>(part.isUnnamed ? guessProcesses(table) : []);
    let lastTime = 0;
    for (const { process, callAt, returnAt } of table) {
      if (!part.isUnnamed) processes.add(process);
      lastTime = Math.max(lastTime, callAt, Number.isFinite(returnAt) ? returnAt : 0);
    }
    return { ...summary, processes, part, endsAt: addTime(part.origin, lastTime) };
  } catch (error) {
    return { ...summary, part: null, error };
  }
}

/**
 * Returns the call and return time of each operation. Assumes that each call is directly followed
 * by its return, as in a file with one record per operation.
 */
function toIntervals(events: readonly HistoryEvent[]): Interval[] {
  return events.flatMap(({ type, time = 0 }, at) => {
    return type === 'invoke' ? [{ callAt: time, returnAt: events[at + 1]?.time ?? time }] : [];
  });
}

/**
 * Guesses the processes of a file that names none. Files that share a process are never merged.
 *
 * - If no operations overlap, the file is probably from one client. It gets no process name, so it
 *   can be merged with any file.
 * - Otherwise it may be a whole test. All such files get the same name, which keeps them apart.
 */
function guessProcesses(operations: Iterable<Interval>): readonly string[] {
  const sorted = Array.from(operations, ({ callAt, returnAt }) => ({ callAt, returnAt }));
  sorted.sort((a, b) => a.callAt - b.callAt || a.returnAt - b.returnAt);
  const isSequential = sorted.every(({ callAt }, at) => {
    const previousReturn = sorted[at - 1]?.returnAt ?? 0;
    return previousReturn <= callAt || previousReturn === Number.POSITIVE_INFINITY;
  });
  return isSequential ? [] : ['several clients without names'];
}

/** Times since 1970 or since a boot can be compared between files, and those from 0 cannot. */
function hasSharedClock({ startsAt }: LogSummary): boolean {
  return startsAt > MIN_SHARED_CLOCK_NS;
}

/** Whether the earlier of two logs goes on when the later one begins. It keeps no events. */
async function areSimultaneous(a: LogSummary, b: LogSummary, options: EventStreamOptions) {
  const [first, second] = a.startsAt <= b.startsAt ? [a, b] : [b, a];
  if (!hasSharedClock(first)) return false;
  const stream = new EventStream(first.log.files[0], options);
  try {
    for await (const events of stream.batches()) {
      const { origin } = stream.times;
      if (events.some(({ time = 0 }) => addTime(origin, time) >= second.startsAt)) return true;
    }
  } catch (error) {
    // The check of the file reports this error.
    if (!(error instanceof FileFormatError)) throw error;
  }
  return false;
}

function sharesProcess(others: readonly LogSummary[], { processes }: LogSummary): boolean {
  return others.some((other) => !areDisjoint(other.processes, processes));
}

/**
 * Whether a log seems to come from another test than `others`, as `run2/ops.log` next to
 * `run1/ops.log` may. That is assumed if the log has several processes, and any log in `others` is
 * in a different folder.
 */
function isOtherTest(others: readonly LogSummary[], { log, processes }: LogSummary): boolean {
  const [file] = log.files;
  const isElsewhere = others.some((other) => dirname(other.log.files[0]) !== dirname(file));
  return basename(file) !== ETCD_CLIENT_FILE && processes.size > 1 && isElsewhere;
}

function areDisjoint<T>(a: ReadonlySet<T>, b: ReadonlySet<T>): boolean {
  return [...a].every((item) => !b.has(item));
}

function groupAlone({ log: { files }, part, error }: LoadedLog, reason: string): FileGroup {
  const reading = files.length > 1 ? JOINED : reason;
  return { files, reading, parts: part === null ? { error } : [part] };
}

function groupTogether(logs: readonly LoadedLog[], reading: string): FileGroup[] {
  if (logs.length < 2) return logs.map((log) => groupAlone(log, OTHER_TIMES));
  const files = logs.flatMap(({ log }) => log.files);
  // One unreadable file fails the whole group: reads in other files may depend on its writes.
  const failed = logs.find(({ part }) => part === null);
  const parts = logs.flatMap(({ part }) => part ?? []);
  return [{ files, reading, parts: failed === undefined ? parts : { error: failed.error } }];
}
