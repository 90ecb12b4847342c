/** Finds the entry that says why a program has ended, where the last lines of its log do not. */
import { stripVTControlCharacters } from 'node:util';
import { type LogEntry, listEntries, TRACEBACK } from './entries.ts';
import {
  FATAL,
  findLastLine,
  findStamp,
  hasLevel,
  isSignalCode,
  readMessage,
  splitLine,
} from './lines.ts';

const MAX_WORDS_LENGTH = 500;
/** Other threads may still log after a farewell. */
const LAST_ENTRIES = 3;
const ENDS =
  /^(exit|abort|leav|shut|terminat|stop|halt|quit|bye|goodbye|giv|bail|clos|end(s|ed|ing)?$)/;
/** These words say nothing about a cause. */
const EMPTY =
  /^(a|an|the|is|has|was|be|will|to|of|with|due|after|because|now|down|up|out|code|status|ready|complete[d]?|abnormally|unexpected(ly)?|unrecoverable|fatal|errors?|exception|failure|server|process|node|service|system|application|program|[a-z])$/;
/** What a logger adds, such as a thread, a class or a file. */
const ASIDE = /\[[^[\]]*\]|\([^()]*\)|<[^<>]*>|(?<!\S)(?=\S*[./\d@]\w)\S+|^\S+/g;
/** Such a line is only a heading. */
const BANNER = /(?<![=*-])[=*-]{3,} ?$/;

/**
 * Undefined if the line of `findLastLine` says it all. That line may be only a part of its entry.
 * Or it is a farewell or a part of a crash report, which come long after their cause.
 *
 * @param code of the exit
 */
export function findCauseEntry(log: readonly string[], code: number): LogEntry | undefined {
  const lines = log.map((line) => stripVTControlCharacters(line));
  const line = findLastLine(lines, code);
  const entries = listEntries(lines);
  if (line === undefined) {
    if (!isSignalCode(code)) return undefined;
    const isAnnounced = entries.slice(-LAST_ENTRIES).some((logged) => isFarewell(logged.line));
    return findReportStart(entries) ?? (isAnnounced ? findLastError(entries) : undefined);
  }
  const at = entries.findLastIndex((logged) => logged.lines.includes(line));
  const entry = entries[at] ?? entries.at(-1);
  if (entry === undefined) return undefined;
  const isPart = entry.line !== line;
  if (entry.exception !== undefined && (isPart || isFarewell(line))) return entry;
  if (isPart && !isSevere(entry)) return undefined;
  if (BANNER.test(entry.line) && isSevere(entry)) return entries[at + 1];
  if (code === 0) return isPart ? entry : undefined;
  const isMild = !isSevere(entry) && hasLevel(entry.line);
  if (!isMild && !isFarewell(entry.line)) return isPart ? entry : undefined;
  const cause = findLastError(entries);
  return cause === entry ? undefined : cause;
}

/** What such an entry says, on one line. */
export function describeCause({ line, level, exception, rootCause }: LogEntry): string {
  const isSaid = exception === undefined || (level !== 'other' && line !== TRACEBACK);
  const { text } = splitLine(line);
  const parts = [isSaid && (exception ? text : line), exception, rootCause];
  const words = parts.flatMap((part) => (part ? readMessage(part) : []));
  // The innermost cause says most, so it is the last to be cut.
  const roomEach = Math.floor(MAX_WORDS_LENGTH / words.length);
  return words.map((part) => part.slice(0, roomEach)).join(' · ');
}

function findLastError(entries: readonly LogEntry[]): LogEntry | undefined {
  return entries.findLast(
    (entry) => isSevere(entry) && (entry.exception !== undefined || !isFarewell(entry.line)),
  );
}

/** A program that reports its own crash logs nothing ordinary after that. */
function findReportStart(entries: readonly LogEntry[]): LogEntry | undefined {
  const isOrdinary = (logged: LogEntry) =>
    logged.level === 'other' && findStamp(logged.line) !== undefined;
  const report = entries.slice(
    entries.findLastIndex((logged) => isOrdinary(logged) && !FATAL.test(logged.line)) + 1,
  );
  const at = report.findLastIndex(({ line }) => FATAL.test(line));
  const entry = report[at];
  return entry && BANNER.test(entry.line) ? report[at + 1] : entry;
}

function isSevere({ level, line }: LogEntry): boolean {
  return level === 'error' || (FATAL.test(line) && (level === 'warning' || !hasLevel(line)));
}

/** Whether a line only says that its program ends. One word may be the name of that program. */
function isFarewell(line: string): boolean {
  const { prefix, text } = splitLine(readMessage(line));
  // The level comes first, and the name of a logger may end in a dash.
  const said = (prefix || hasLevel(text) ? text : `- ${text}`).replaceAll(ASIDE, ' ');
  const words =
    said
      .split(' - ')
      .at(-1)
      ?.toLowerCase()
      .match(/[a-z]+/g) ?? [];
  const others = words.filter((word) => !ENDS.test(word) && !EMPTY.test(word));
  return words.some((word) => ENDS.test(word)) && others.length <= 1;
}
