/** Reads single lines of logs, in the formats of the usual loggers. */
import { stripVTControlCharacters } from 'node:util';

const MAX_LENGTH = 500;
/** A program prints few lines between the reason for its exit and the exit, apart from stacks. */
const LAST_LINES = 10;

const FATAL =
  /\b(fatal|panic(ked)?|crit(ical)?|emerg|assert(ion)?|FTL)\b|^F\d{4,8} |"s":"F"|^# [CVJj] |^\s+what\(\):/i;
const COMPLAINT = /panic|fatal|error|corrupt|fail/i;
/** Go's `log.Fatal` prints no level, and nothing follows it. */
const GO_LOG = /^\d{4}\/\d\d\/\d\d [\d:.]+ (?!\[)/;
/** Stacks, indented details, the frame of a JVM's crash report, and what shells and `go run` add. */
const FILLER =
  /^($|\s(?!\s*what\(\):)|goroutine \d|created by |[\w./-]+\.(\(\S+\)\.)?[\w.]+(\(.*\))?$|panic\(|\*\*\* |#(?! [CVJj] )|exit status \d+$|npm (error|ERR!)|Aborted|Segmentation fault)/;

const LEVEL_FIELD = /(?:"(?:@?level|severity|lvl|s)":\s*|\b(?:level|lvl)=)"?(\w+)/;
const LEVEL_WORD =
  /\b(TRACE|DEBUG|INFO?|NOTICE|LOG|WARN(?:ING)?|WRN|ERR(?:OR?)?|SEVERE|CRIT(?:ICAL)?|FATAL?|FTL|PANIC)\b|(?:^|[[\t<])(debug|info|warn|error|crit|fatal|panic)\b|^([IWEF])\d{4,8} |^[\w.]*(Error|Exception)\b/;
const ERROR_LEVEL = /^([ef]$|err|exception|severe|crit|fata|ftl|d?panic|[56]0$)/i;
const MESSAGE_FIELD = compileField('@?message|msg');
const ERROR_FIELD = compileField('error|err|reason');

/** Whether a line has the level of an error, or a worse one. */
export function isErrorLine(line: string): boolean {
  const level = (LEVEL_FIELD.exec(line) ?? LEVEL_WORD.exec(line))?.slice(1).find(Boolean);
  return ERROR_LEVEL.test(level ?? '');
}

/**
 * The line of a log that most likely says why its program ended.
 *
 * @param code of the exit. After a signal, only a line that announces a crash is more than chance
 */
export function findLastLine(log: readonly string[], code: number): string | undefined {
  const last = log.filter((line) => !FILLER.test(line)).slice(-LAST_LINES);
  const find = (pattern: RegExp, lines = last) =>
    lines.findLast((line) => pattern.test(stripVTControlCharacters(line)));
  if (code > 128 && code < 160) return find(FATAL);
  return find(FATAL) ?? find(GO_LOG, last.slice(-1)) ?? find(COMPLAINT) ?? last.at(-1);
}

/** What a line says. A line of JSON or of `key=value` has much else, such as its time and a stack. */
export function readMessage(line: string): string {
  const text = stripVTControlCharacters(line).trim();
  const message = MESSAGE_FIELD.exec(text)?.[1];
  const parts = [message, ERROR_FIELD.exec(text)?.[1]].filter(Boolean);
  const isStructured = message !== undefined || text.startsWith('{');
  return ((isStructured && parts.join(': ')) || text).slice(0, MAX_LENGTH);
}

/** Moves the message and the error of a line of JSON before its other fields, so that a cut spares them. */
export function putMessageFirst(line: string): string {
  if (!line.startsWith('{')) return line;
  const parts: string[] = [];
  let rest = line;
  for (const field of [MESSAGE_FIELD, ERROR_FIELD]) {
    const found = field.exec(rest);
    if (found === null) continue;
    parts.push(found[1] ?? '');
    const [before, after] = [rest.slice(0, found.index), rest.slice(found.index + found[0].length)];
    rest = after.startsWith(',')
      ? before + after.slice(1).trimStart()
      : before.replace(/, ?$/, '') + after;
  }
  return parts.length === 0 ? line : `${parts.join(': ')} ${rest}`;
}

function compileField(names: string): RegExp {
  return new RegExp(`(?:"(?:${names})":\\s*|\\b(?:${names})=)"((?:[^"\\\\]|\\\\.)+)"`);
}

/**
 * A user's regular expression for lines. As in Go and Java, `(?i)` at its start ignores case.
 *
 * @throws SyntaxError
 */
export function compilePattern(text: string): RegExp {
  return text.startsWith('(?i)') ? new RegExp(text.slice('(?i)'.length), 'i') : new RegExp(text);
}
