/** Turns the lines of a log into entries. */
import type { NodeNames } from '../network.ts';
import {
  beginsWithLevel,
  FATAL,
  findStamp,
  GO_FUNCTION,
  type LogLevel,
  readKind,
  readLevel,
  readWholeKind,
} from './lines.ts';
import { keepOwnFrames } from './stacks.ts';

/** Only a stack has such lines. */
const STACK_LINE =
  /^\s+(at \S|File ")|^(goroutine \d+ .*\]:|stack backtrace:|Caused by: |\[signal |note: run with)/;
/** Ordinary lines may look like these, and like the functions of Go. */
const DETAIL = /^(\s|created by |panic\()/;
const EXCEPTION =
  /^(?:(?:[a-z]\w*\.)*[\w$]*(?:Exception|Error)\b|(?:[a-z]\w*\.)+[A-Z][\w$]*(?::|$))/;
const CAUSE = 'Caused by: ';
export const TRACEBACK = 'Traceback (most recent call last):';
/** Python prints such a sentence between the tracebacks of one failure. */
const CHAINED = /^(During handling of|The above exception was) .*:$/;
const RUST_PANIC = /^thread '[^']*' (\(\d+\) )?panicked at .*:$/;
/** No two calls of a logger have the same time in so many digits. */
const MICROSECONDS = /[.,]\d{6}/;
/** The rest of a longer stack is dropped. A dump of all threads can have a million lines. */
const MAX_STACK_LINES = 200;

/**
 * The first clause of a kind. Kinds that share it differ only in a cause or a detail, as in
 * `lost the connection: EOF`.
 */
export function findTopic(kind: string): string {
  return /^.*?[a-z]{2} [a-z]{2}[^:']*/i.exec(kind)?.[0] ?? kind;
}

/**
 * What a program has logged at once: a line, with the exception, the stack and the details that
 * follow it.
 */
export class LogEntry {
  readonly line: string;
  readonly level: LogLevel;
  /** The start of that line, up to the end of its time. */
  readonly #stamp: string | undefined;
  #exception: string | undefined;
  #rootCause: string | undefined;
  /** All lines but the first. */
  readonly #rest: string[] = [];
  #lastLine: string;
  #isInTraceback: boolean;

  constructor(line: string) {
    this.line = line;
    this.level = line === TRACEBACK || RUST_PANIC.test(line) ? 'error' : readLevel(line);
    this.#stamp = findStamp(line);
    this.#lastLine = line;
    this.#isInTraceback = line === TRACEBACK;
  }

  /** The line that says what was thrown, if that is not the first one. */
  get exception(): string | undefined {
    return this.#exception;
  }

  /** The line that names the innermost exception, if others have wrapped it. */
  get rootCause(): string | undefined {
    return this.#rootCause;
  }

  get lines(): readonly string[] {
    return [this.line, ...this.#rest];
  }

  /** Without the frames of runtimes, libraries and loggers. */
  get stack(): readonly string[] {
    return keepOwnFrames(this.#rest.filter((line) => line !== this.#exception));
  }

  /** The same for entries that differ only in their values. */
  findKind(nodeNames: NodeNames): string {
    const types = [this.#exception, this.#rootCause?.slice(CAUSE.length)].map((line) =>
      line === undefined ? '' : readKind(line.split(':', 1).join(), nodeNames),
    );
    return readWholeKind(this.line, nodeNames) + types.join('');
  }

  /**
   * Takes the next line of the log that is not blank, if it belongs to this entry, and returns
   * whether it does.
   */
  add(line: string): boolean {
    const isException = this.#isException(line);
    if (!isException && !this.#goesOnWith(line)) return false;
    const isCause = line.startsWith(CAUSE);
    if (isException) this.#exception = line;
    if (isCause) this.#rootCause = line;
    if (isException || line === TRACEBACK) this.#isInTraceback = !isException;
    if (this.#rest.length >= MAX_STACK_LINES && (isException || isCause)) this.#rest.pop();
    if (this.#rest.length < MAX_STACK_LINES) this.#rest.push(line);
    this.#lastLine = line;
    return true;
  }

  /** Java names an exception before its stack, Python after it, and Rust on the second line. */
  #isException(line: string): boolean {
    if (/^\s/.test(line)) return false;
    if (this.#isInTraceback) return /^\s/.test(this.#lastLine);
    if (this.#rest.length > 0) return false;
    if (RUST_PANIC.test(this.line)) return true;
    const [found] = EXCEPTION.exec(line) ?? [];
    const signs = [found?.includes('.'), this.#stamp, this.level !== 'other'].filter(Boolean);
    return found !== undefined && !line.startsWith('Exception in thread') && signs.length > 1;
  }

  #goesOnWith(line: string): boolean {
    const isSevere = this.level !== 'other';
    if (line === TRACEBACK)
      return this.#rest.length === 0 ? isSevere : CHAINED.test(this.#lastLine);
    if (STACK_LINE.test(line) || (CHAINED.test(line) && this.#exception !== undefined)) return true;
    const isDetail = DETAIL.test(line) || GO_FUNCTION.test(line);
    if (isDetail && (isSevere || this.#rest.length > 0)) return true;
    if (this.#stamp === undefined) return false;
    const stamp = findStamp(line);
    if (stamp !== undefined) return stamp === this.#stamp && this.#isRepeatedPrefix(line, stamp);
    // Runtimes report a crash without a time.
    return isDetail || !(beginsWithLevel(line) || FATAL.test(line));
  }

  /** Some loggers begin each line of an entry in the same way. */
  #isRepeatedPrefix(line: string, stamp: string): boolean {
    if (readLevel(line) !== this.level || line.startsWith('{')) return false;
    let at = 0;
    while (at < line.length && line[at] === this.line[at]) at++;
    const isIndented = line.startsWith('  ', at - 1);
    return isIndented || (this.level !== 'other' && MICROSECONDS.test(stamp));
  }
}

/** The entries of a short log, in order. */
export function listEntries(log: readonly string[]): readonly LogEntry[] {
  const entries: LogEntry[] = [];
  for (const line of log)
    if (line.trim() !== '' && !entries.at(-1)?.add(line)) entries.push(new LogEntry(line));
  return entries;
}
