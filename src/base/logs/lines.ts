/** Reads single lines of logs, in the formats of the usual loggers. */
import { stripVTControlCharacters } from 'node:util';
import type { NodeNames } from '../network.ts';
import { PROSE, quoteMessage } from './quote.ts';

/** `error` also stands for all that is worse. */
export type Level = 'error' | 'warning' | 'other';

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
const WARNING_LEVEL = /^(w$|warn|wrn|40$)/i;
const MESSAGE_FIELD = compileField('@?message|msg');
const ERROR_FIELD = compileField('error|err|reason');
const TIME_FIELD = /(?:"(?:ts?|time|@?timestamp)":\s*|^(?:ts?|time)=)("[^"]*"|[\d.]+|\{[^{}]*\})/;

function findLevelWord(line: string): string {
  return (LEVEL_FIELD.exec(line) ?? LEVEL_WORD.exec(line))?.slice(1).find(Boolean) ?? '';
}

/** Whether its level is worse than that of an error. */
export function isCritical(line: string): boolean {
  return /^(f|crit|d?panic|60$)/i.test(findLevelWord(line));
}

export function readLevel(line: string): Level {
  const level = findLevelWord(line);
  return ERROR_LEVEL.test(level) ? 'error' : WARNING_LEVEL.test(level) ? 'warning' : 'other';
}

/** The same for lines that differ only in their values. Stored names of bugs depend on it. */
export function readKind(line: string, nodeNames: NodeNames): string {
  return quoteMessage(readMessage(line), nodeNames);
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
    const prefix = line.slice(0, LEVEL_WORD.exec(line)?.index ?? 0).replace(/\[$/, '');
    if (prefix.trim() === '' || PROSE.test(prefix)) return { text: line };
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
  const text = [MESSAGE_FIELD, ERROR_FIELD].flatMap(take).join(': ');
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
