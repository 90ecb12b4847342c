/** Turns the lines of a log into entries. */
import type { NodeNames } from '../network.ts';
import { type Level, readKind, readLevel } from './lines.ts';
import { keepOwnFrames } from './stacks.ts';

/** Only a stack has such lines. */
const STACK_LINE =
  /^\s+(at \S|File ")|^(goroutine \d+ .*\]:|stack backtrace:|Caused by: |\[signal |note: run with)/;
/** These are also ordinary lines: indented ones, and the functions of Go. */
const DETAIL = /^(\s|created by |panic\(|[\w./-]+\.(\(\S+\)\.)?[\w.]+(\(.*\))?$)/;
const JAVA_EXCEPTION = /^([a-z]\w*\.)+[\w$]*(Exception|Error)\b/;
const TRACEBACK = 'Traceback (most recent call last):';
const RUST_PANIC = /^thread '.*' .*panicked at .*:$/;
/** The rest of a longer stack is dropped. A dump of all threads can have a million lines. */
const MAX_STACK_LINES = 200;

/**
 * The first clause of a kind. Kinds that share it differ only in a cause or a detail, as in
 * `lost the connection: EOF`.
 */
export function findTopic(kind: string): string {
  return /^.*?[a-z]{2} [a-z]{2}[^:']*/i.exec(kind)?.[0] ?? kind;
}

/** What a program has logged at once: a line, with the exception and the stack that follow it. */
export class LogEntry {
  readonly line: string;
  readonly level: Level;
  #exception: string | undefined;
  readonly #stack: string[] = [];
  #lastLine: string;

  constructor(line: string) {
    this.line = line;
    this.level = line === TRACEBACK || RUST_PANIC.test(line) ? 'error' : readLevel(line);
    this.#lastLine = line;
  }

  /** The line that says what was thrown, if that is not the first one. */
  get exception(): string | undefined {
    return this.#exception;
  }

  /** Without the frames of runtimes, libraries and loggers. */
  get stack(): readonly string[] {
    return keepOwnFrames(this.#stack);
  }

  /** The same for entries that differ only in their values. */
  findKind(nodeNames: NodeNames): string {
    const [type = ''] = this.#exception?.split(':') ?? [];
    return readKind(this.line, nodeNames) + (type && readKind(type, nodeNames));
  }

  /** Takes the next line of the log that is not blank, if it belongs to this entry, and returns whether it does. */
  add(line: string): boolean {
    if (this.#isException(line)) this.#exception = line;
    else if (!this.#isInStack(line)) return false;
    else if (this.#stack.length < MAX_STACK_LINES) this.#stack.push(line);
    this.#lastLine = line;
    return true;
  }

  /** Java names an exception before its stack, Python after it, and Rust on the second line. */
  #isException(line: string): boolean {
    if (this.#exception !== undefined || /^\s/.test(line)) return false;
    if ([this.line, this.#stack[0]].includes(TRACEBACK)) return /^\s/.test(this.#lastLine);
    if (this.#stack.length > 0 || this.level === 'other') return false;
    return RUST_PANIC.test(this.line) || JAVA_EXCEPTION.test(line);
  }

  #isInStack(line: string): boolean {
    if (STACK_LINE.test(line)) return true;
    if (this.#stack.length > 0) return DETAIL.test(line);
    return this.level !== 'other' && (line === TRACEBACK || DETAIL.test(line));
  }
}
