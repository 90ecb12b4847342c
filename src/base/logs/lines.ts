/** Reads single lines of logs, in the formats of the usual loggers. */

import { stripVTControlCharacters } from 'node:util';
import type { NodeNames } from '../network.ts';
import { matchesMasked, unmaskSecrets } from '../secrets/known-secrets.ts';
import { PROSE, quoteMessage } from './quote.ts';

/** `error` also stands for all that is worse. */
export type LogLevel = 'error' | 'warning' | 'other';

const MAX_LENGTH = 500;
/** A program prints few lines between the reason for its exit and the exit, apart from stacks. */
const LAST_LINES = 10;

export const FATAL: RegExp =
  /\b(fatal|panic(ked)?|crit(ical)?|emerg|assert(ion)?|FTL)\b|^F\d{4,8} |"s":"F"|^# [CVJj] |^\s+what\(\):/i;
const COMPLAINT = /panic|fatal|error|corrupt|fail/i;
/** Go's `log.Fatal` prints no level, and nothing follows it. */
const GO_LOG = /^\d{4}\/\d\d\/\d\d [\d:.]+ (?!\[)/;
/** A frame of Go, with or without its arguments. */
export const GO_FUNCTION: RegExp = /^[\w./-]+\.(\w+|\w*\.|\([^\s()]+\)\.[\w.]+)(\(.*\))?$/;
/**
 * Stacks, indented details, the frame of a JVM's crash report, and what shells and `go run` add.
 */
const FILLER =
  /^($|\s(?!\s*what\(\):)|goroutine \d|created by |panic\(|\*\*\* |#(?! [CVJj] )|exit status \d+$|npm (error|ERR!)|Aborted|Segmentation fault)/;

const LEVEL_FIELD = /(?:"(?:@?level|severity|lvl|s)":\s*|\b(?:level|lvl)=)"?(\w+)/;
/** A line may wrap one of another program, with a level of its own. */
const INNER_LEVEL_FIELD = /"\w{0,20}_severity":\s*"(\w+)/;
const LEVEL_WORD = new RegExp(
  [
    /\b(TRACE|DEBUG|INFO?|NOTICE|LOG|WARN(?:ING)?|WRN|ERR(?:OR?)?|SEVERE|CRIT(?:ICAL)?|FATAL?|FTL|PANIC)\b/,
    /(?:^|[[\t<])(debug|info|notice|warn(?:ing)?|error|crit(?:ical)?|fatal|panic)\b/,
    /[[<](Trace|Debug|Info(?:rmation)?|Not(?:ic)?e|Warn(?:ing)?|Error|Critical|Fatal)[\]>]/,
    // A single mark: at the start, before an angle bracket, or after the time.
    /^([IWEF])\d{4,8} |(?<= )([DIWEF])> |(?<=:\d\d(?:[.,]\d{1,9})? )(?:([DINWEC]) \||([#*])) /,
    /^[\w.]*(Error|Exception)\b/,
  ]
    .map(({ source }) => source)
    .join('|'),
);
/** What may follow the time: the rest of its stamp, and then a level of one letter. */
const LEVEL_LETTER = /^((?:Z| ?[+-]\d\d:?\d\d| UTC)?\]?\s+)(?:([DIWEF])!?|\[([DIWEF])\])\s+(?=\S)/;
/** Such a letter is a node's name or the word "I" if the rest of the line says what it does. */
const PREDICATE =
  /^(?:[-=<]+>|<-|(?:am|is|was|ha[sd]|have|will|and|bec[ao]mes?|leads|follows|(?:join|vot|elect)(?:e?s|ed)|won|wins|steps|stepped)\b)/;
const ERROR_LEVEL = /^([cef]$|err|exception|severe|crit|fata|ftl|d?panic|[56]0$)/i;
const WARNING_LEVEL = /^([w#]$|warn|wrn|40$)/i;
/** The time of day, or seconds since 1970 or since a start. Few loggers put much before it. */
const STAMP = /^(?:\S.{0,60}?)??\d\d:\d\d:\d\d(?:[.,]\d+)?|^\[? *(?:\d{10}|\d+\.\d{3})[\d.]*[\] ]/;
const MESSAGE_FIELD = compileField('@?message|msg');
const ERROR_FIELD = compileField('error|err|reason');
const TIME_FIELD = /(?:"(?:ts?|time|@?timestamp)":\s*|^(?:ts?|time)=)("[^"]*"|[\d.]+|\{[^{}]*\})/;

function findLevelWord(saved: string): string {
  const line = unmaskSecrets(saved);
  const found = INNER_LEVEL_FIELD.exec(line) ?? LEVEL_FIELD.exec(line) ?? LEVEL_WORD.exec(line);
  return found?.slice(1).find(Boolean) ?? findLevelLetter(line)?.letter ?? '';
}

/** A letter may also be a node's name, so it counts only in a line without another level. */
function findLevelLetter(line: string): { letter: string; index: number } | undefined {
  const stamp = STAMP.exec(line)?.[0];
  if (stamp === undefined || PROSE.test(stamp)) return undefined;
  // Some stamps end with the space that must come before the letter.
  const start = stamp.trimEnd().length;
  const [found, gap = '', bare, bracketed = ''] = LEVEL_LETTER.exec(line.slice(start)) ?? [];
  if (found === undefined || PREDICATE.test(line.slice(start + found.length))) return undefined;
  return { letter: bare ?? bracketed, index: start + gap.length };
}

export function hasLevel(line: string): boolean {
  return findLevelWord(line) !== '';
}

export function beginsWithLevel(line: string): boolean {
  return (LEVEL_WORD.exec(line)?.index ?? Infinity) <= 1;
}

/**
 * The start of a line up to the end of the time that its logger has printed. A line of JSON is
 * whole in itself.
 */
export function findStamp(line: string): string | undefined {
  return line.startsWith('{"') ? line : STAMP.exec(line)?.[0];
}

/** Whether its level is worse than that of an error. */
export function isCritical(line: string): boolean {
  return /^(f|c$|crit|d?panic|60$)/i.test(findLevelWord(line));
}

export function readLevel(line: string): LogLevel {
  const level = findLevelWord(line);
  return ERROR_LEVEL.test(level) ? 'error' : WARNING_LEVEL.test(level) ? 'warning' : 'other';
}

/** The same for lines that differ only in their values. Stored names of bugs depend on it. */
export function readKind(line: string, nodeNames: NodeNames): string {
  return quoteMessage(readMessage(line), nodeNames);
}

/** The same, but lines also differ in a message that they wrap. */
export function readWholeKind(line: string, nodeNames: NodeNames): string {
  return quoteMessage(readWholeMessage(line), nodeNames);
}

/**
 * The line of a log that most likely says why its program ended.
 *
 * @param code of the exit. After a signal, only a line that announces a crash is more than chance
 */
export function findLastLine(log: readonly string[], code: number): string | undefined {
  const last = log
    .filter((line) => !FILLER.test(line) && !GO_FUNCTION.test(line))
    .slice(-LAST_LINES);
  const find = (pattern: RegExp, lines = last) =>
    lines.findLast((line) => matchesMasked(pattern, stripVTControlCharacters(line)));
  if (isSignalCode(code)) return find(FATAL);
  return find(FATAL) ?? find(GO_LOG, last.slice(-1)) ?? find(COMPLAINT) ?? last.at(-1);
}

/** Whether an exit code says that a signal has ended a program. */
export function isSignalCode(code: number): boolean {
  return code > 128 && code < 160;
}

/**
 * What a line says. A line of JSON or of `key=value` has much else, such as its time and a stack.
 */
export function readMessage(line: string): string {
  const text = stripVTControlCharacters(line).trim();
  const message = MESSAGE_FIELD.exec(text)?.[1];
  const parts = [message, ERROR_FIELD.exec(text)?.[1]].filter(Boolean);
  const isStructured = message !== undefined || text.startsWith('{');
  return ((isStructured && parts.join(': ')) || text).slice(0, MAX_LENGTH);
}

/** The same, followed by the message that the line wraps. */
export function readWholeMessage(line: string): string {
  const outer = MESSAGE_FIELD.exec(line);
  const inner = outer && MESSAGE_FIELD.exec(line.slice(outer.index + outer[0].length))?.[1];
  return `${readMessage(line)}${inner ? `: ${inner}` : ''}`.slice(0, MAX_LENGTH);
}

/** A line in parts, so that readers see first what it says. */
export interface LineParts {
  /** What comes before the level of a plain line, such as a time and a thread. */
  readonly prefix?: string;
  readonly text: string;
  /** What a line of JSON or of `key=value` has besides its message, its error and its time. */
  readonly fields?: string;
}

export function splitLine(line: string): LineParts {
  if (!/^(\{|\w+=)/.test(line)) {
    const level = LEVEL_WORD.exec(line) ?? findLevelLetter(line);
    const prefix = line.slice(0, level?.index ?? 0).replace(/\[$/, '');
    // A logger prints a time or a name in brackets.
    if (!/[\d\]]/.test(prefix) || PROSE.test(prefix)) return { text: line };
    return { prefix: prefix.trim(), text: line.slice(prefix.length).trimStart() };
  }
  let fields = line;
  const take = (field: RegExp) => {
    const found = field.exec(fields);
    if (found === null) return [];
    const [before, after] = [
      fields.slice(0, found.index),
      fields.slice(found.index + found[0].length),
    ];
    fields = /^[, ]/.test(after)
      ? before + after.slice(1).trimStart()
      : before.replace(/,? ?$/, '') + after;
    return (found[1] ?? '').replaceAll('\\"', '"');
  };
  const text = [MESSAGE_FIELD, MESSAGE_FIELD, ERROR_FIELD].flatMap(take).join(': ');
  take(TIME_FIELD);
  return text === '' ? { text: line } : { text, fields };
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
