import { styleText } from 'node:util';
import { visible, visibleLines } from '../../../checker/core/history/visible.ts';
import { maskOwnText } from '../../base/secrets/known-secrets.ts';
import { columnsOf, truncate, wrap } from './text.ts';

/**
 * Prints the result of a command, or a sentence of it, on standard output. A terminal shows it in
 * lines that break between words, and a verdict in colour.
 *
 * Everything that commands print goes through this module, which makes control characters visible.
 * So keys, names of files and messages of other programs cannot add lines or change the terminal.
 * Nor can they give commands to GitHub Actions.
 */
export function print(text: string): void {
  const lines = wrap(visible(text), columnsOf(process.stdout));
  write(process.stdout, `${colorStatus(lines.join('\n'))}\n`);
}

/**
 * Prints the first words of a sentence at once, and returns a function that prints its rest. A
 * terminal shows that rest in lines of its own.
 */
export function printStart(start: string): (rest: string) => void {
  write(process.stdout, colorStatus(visible(start)));
  return (rest) => {
    const lines = wrap(visible(`${start}${rest}`), columnsOf(process.stdout));
    if (lines.length === 1 || rest === '') return write(process.stdout, `${visible(rest)}\n`);
    write(process.stdout, ':\n');
    print(`  ${rest.replace(/^: /, '')}`);
  };
}

/** Like `print`, but never breaks the line: for records, and for what the reader may copy. */
export function printLine(line: string): void {
  write(process.stdout, `${colorStatus(visible(line))}\n`);
}

/** Prints a page of HTML or Markdown with the lines that it has. */
export function printPage(page: string): void {
  write(process.stdout, `${visibleLines(page)}\n`);
}

export function printJson(value: unknown): void {
  write(process.stdout, `${visible(JSON.stringify(value))}\n`);
}

/** Prints a line for another program on standard error. */
export function tellLine(line: string): void {
  write(process.stderr, `${visible(line)}\n`);
}

/** Prints on standard error what is not the result: progress, advice and errors. */
export function tell(text: string): void {
  write(process.stderr, `${wrap(visible(text), columnsOf(process.stderr)).join('\n')}\n`);
}

/** GitHub's runner obeys `##[` anywhere in a line, and `::` after any white space at its start. */
const OLD_COMMAND = /(?<=##)\[/g;
const NEW_COMMAND = /^([^\S\r\n]*):(?=:)/gm;

let isAnnotating = false;
let isWriting = false;

/** The replacements are escapes of JSON, so JSON keeps its values. */
function disarm(text: string): string {
  if (process.env.GITHUB_ACTIONS !== 'true') return text;
  const inner = text.replace(OLD_COMMAND, '\\u005b');
  return isAnnotating ? inner : inner.replace(NEW_COMMAND, '$1\\u003a');
}

function write(stream: NodeJS.WriteStream, text: string): void {
  isWriting = true;
  try {
    stream.write(disarm(text));
  } finally {
    isWriting = false;
  }
}

/** Prints one of our own commands to GitHub Actions on standard error, such as `::error::…`. */
export function tellAnnotation(line: string): void {
  isAnnotating = true;
  try {
    tellLine(line);
  } finally {
    isAnnotating = false;
  }
}

/**
 * Masks secrets in what other code of this process prints, such as a user's client. In GitHub
 * Actions, it also disarms that. Our own lines may have the values of operations, which stay.
 */
export function guardStreams(): void {
  for (const stream of [process.stdout, process.stderr]) {
    const original = stream.write.bind(stream) as (...args: unknown[]) => boolean;
    stream.write = (chunk: string | Uint8Array, ...rest: unknown[]) => {
      const text = typeof chunk === 'string' ? chunk : Buffer.from(chunk).toString();
      const safe = isWriting ? text : disarm(maskOwnText(text));
      return original(safe === text ? chunk : safe, ...rest);
    };
  }
}

/**
 * Ends a command that only prints once its reader has gone, as in `splitbrain wal print … | head`.
 */
export class ReaderGone extends Error {
  override readonly name = 'ReaderGone';
}

/**
 * Writes a line of a listing that may be very long.
 *
 * @throws ReaderGone if an earlier line could not be delivered
 */
export function printWhileRead(line: string): void {
  if (process.stdout.errored) throw new ReaderGone('the reader of standard output has gone');
  printLine(line);
}

/** The colours of the report page, for verdicts and for the states of claims. */
const COLORS = {
  valid: 'green',
  violation: 'red',
  inconclusive: 'yellow',
  error: 'magenta',
  passed: 'green',
  failed: 'red',
  'known bug': 'yellow',
  'needs more runs': 'yellow',
} as const;

/** A status that begins the text or a column of a table. */
const STATUS = new RegExp(`(?<=^ *| {2})(?:${Object.keys(COLORS).join('|')})(?=:| {2}|\\n|$)`);

/**
 * Colours the first status in a text. The text stays as it is if standard output is not a terminal;
 * the environment variables NO_COLOR and FORCE_COLOR overrule that.
 */
function colorStatus(text: string): string {
  return text.replace(STATUS, (status) => styleText(COLORS[status as keyof typeof COLORS], status));
}

export const CLEAR = '\r\u001B[K';

/** Shows a line on the terminal that the next call replaces. */
export function showLiveLine(line: string): void {
  write(process.stdout, CLEAR + truncate(visible(line), columnsOf(process.stdout) - 1));
}

export function clearLiveLine(): void {
  process.stdout.write(CLEAR);
}
