import { stripVTControlCharacters } from 'node:util';
import { keepOwnFrames } from '../../base/logs/stacks.ts';
import { stringWidth } from './string-width.ts';

const DEFAULT_WIDTH = 80;
/** Longer lines are tiring to read. */
const MAX_TEXT_WIDTH = 100;

/** Columns of the terminal that a stream goes to. A file or a pipe has no limit. */
export function columnsOf(stream: NodeJS.WriteStream): number {
  if (!stream.isTTY) return Number.POSITIVE_INFINITY;
  // Some pseudo-terminals report a width of 0.
  return stream.columns || DEFAULT_WIDTH;
}

/** Columns for running text such as a help page, also where there is no terminal. */
export function textWidth(): number {
  const width = process.stdout.isTTY ? columnsOf(process.stdout) : Number(process.env.COLUMNS);
  return Math.min(width || DEFAULT_WIDTH, MAX_TEXT_WIDTH);
}

/** Measuring a long text takes time, which a file or a pipe does not need. */
function fits(text: string, columns: number): boolean {
  return columns === Number.POSITIVE_INFINITY || stringWidth(text) <= columns;
}

/** Shortens a text to this many columns; the last one then has an ellipsis. */
export function truncate(text: string, columns: number): string {
  if (fits(text, columns)) return text;
  let start = '';
  let taken = 1;
  for (const { segment } of new Intl.Segmenter().segment(text)) {
    taken += stringWidth(segment);
    if (taken > columns) break;
    start += segment;
  }
  return `${start}…`;
}

/**
 * Breaks a text between words into lines that fit into this many columns. The lines after the first
 * are indented: below the text of `label  text`, otherwise by two more spaces than the first. A
 * command that the reader is told to run stays whole, so that it can be copied.
 */
export function wrap(text: string, columns: number): string[] {
  if (fits(text, columns)) return [text];
  const indent = ' '.repeat(indentOf(text, columns));
  const lines: string[] = [];
  let line = text.slice(0, text.search(/\S|$/));
  for (const word of wordsOf(text)) {
    const isEmpty = line.trim() === '';
    if (!isEmpty && !fits(`${line} ${word}`, columns)) {
      lines.push(line.trimEnd());
      line = indent + word;
    } else {
      line += isEmpty ? word : ` ${word}`;
    }
  }
  return [...lines, line];
}

function wordsOf(text: string): readonly string[] {
  const [, before = text, command] = /^(.* (?:run|repeat):) (.+)$/.exec(text) ?? [];
  return [...before.trimStart().split(' '), ...(command === undefined ? [] : [command])];
}

function indentOf(text: string, columns: number): number {
  // A row of a table has several gaps.
  const label = /^ *\S+(?: \S+)* {2,}(?=\S)(?!.* {2})/.exec(text)?.[0] ?? '';
  const isNarrow = label !== '' && stringWidth(label) <= columns / 2;
  return isNarrow ? stringWidth(label) : text.search(/\S|$/) + 2;
}

/**
 * The lines of a message that may end with the log of another program. Those after the first are
 * marked, so that nobody takes them for our own, and lose their colours. A stack keeps only the
 * program's own frames.
 */
export function quoteLines(text: string): string[] {
  const [first = '', ...others] = text.split(/\r?\n/);
  const quoted = keepOwnFrames(others.map((line) => stripVTControlCharacters(line)));
  return [first, ...quoted.map((line) => `  | ${line.replaceAll('\t', '    ')}`)];
}

/** A time as on a stopwatch: `4:05`, or `1:30:00`. */
export function formatClock(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  const pad = (value: number) => String(value).padStart(2, '0');
  return `${hours > 0 ? `${hours}:${pad(minutes)}` : minutes}:${pad(seconds % 60)}`;
}
