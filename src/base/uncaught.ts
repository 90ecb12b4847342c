import { mentionsFullDisk, type NodeEnd } from './failed-restart.ts';
import { describeCause, findCauseEntry } from './logs/exit-cause.ts';
import { findLastLine, readMessage } from './logs/lines.ts';
import type { NodeId } from './network.ts';
import { maskKnownSecrets, matchesMasked, unmaskSecrets } from './secrets/known-secrets.ts';

/** An uncaught exception or a panic that ended a program. */
export interface Uncaught {
  /** The line that says what went wrong. */
  readonly reason: string;
  readonly stack: readonly string[];
}

/** A node ended with an uncaught exception or a panic. This is a finding about the store. */
export class UncaughtError extends Error {
  override readonly name = 'UncaughtError';
  readonly node: NodeId;
  readonly end: NodeEnd;

  constructor(node: NodeId, end: NodeEnd) {
    super([end.what, ...end.output].join('\n'));
    this.node = node;
    this.end = end;
  }
}

/** How many of a log's last lines `findUncaught` needs. A long stack trace fits into them. */
export const SEARCHED_LINES = 1000;
const FIRST_LINES = 30;
const LAST_LINES = 10;
const LINE_LENGTH = 500;

/** A correct program may throw if the machine has run out of something, or its disk is broken. */
const MACHINE_PROBLEM =
  /out ?of ?memory|MemoryError|allocate memory|allocation (of \d+ bytes )?failed|too many open files|\b(fork|clone|spawn|pthread_create)\b.{0,200}resource temporarily unavailable|(create|start) new (OS )?thread|quota exceeded|input\/output error|\b(ENOMEM|EMFILE|ENFILE|EDQUOT|EIO)\b/i;
/** It may also throw if it needs what only a real machine has. */
const SIMULATOR_LIMIT =
  /only the data folder is simulated|The simulator has only|not implemented on wasip1|not supported on this platform/i;

/** Whether a line says that the machine or the simulator lacks something. */
export function mentionsMachineProblem(line: string): boolean {
  const matches = (pattern: RegExp) => matchesMasked(pattern, line);
  return mentionsFullDisk(line) || matches(MACHINE_PROBLEM) || matches(SIMULATOR_LIMIT);
}

/** Keeps both ends of a long stack. */
export function shortenStack(stack: readonly string[]): readonly string[] {
  const isLong = stack.length > FIRST_LINES + LAST_LINES;
  return isLong ? [...stack.slice(0, FIRST_LINES), '…', ...stack.slice(-LAST_LINES)] : stack;
}

/** The finding for a node's exception. */
export function blameUncaught(
  node: NodeId,
  name: string,
  { reason, stack }: Uncaught,
): UncaughtError {
  const shown = shortenStack(stack);
  const start = `${name} ended with `;
  const thrown = reason.slice(0, LINE_LENGTH - start.length);
  const output = shown.slice(shown[0] === reason ? 1 : 0).map((line) => line.slice(0, LINE_LENGTH));
  return new UncaughtError(node, { what: start + thrown, thrown, hasExited: true, output });
}

/** What `go run`, npm and shells add after a program has ended. */
const WRAPPER_LINE = /^(\s*$|exit status \d+$|npm (error|ERR!)|Aborted)/;

/**
 * Finds the report with which the runtime of a language ended a program. Programs also log
 * exceptions that they survive, so the report must be the end of the log.
 *
 * @param exitCode as a shell shows it: 128 plus the number of a signal
 */
export function findUncaught(log: readonly string[], exitCode: number): Uncaught | null {
  if (exitCode === 0) return null;
  const printed = log.map(unmaskSecrets);
  const lines = printed.slice(0, printed.findLastIndex((line) => !WRAPPER_LINE.test(line)) + 1);
  const found =
    readNode(lines) ??
    readGo(lines) ??
    (exitCode === 1 ? (readPython(lines) ?? readJava(lines)) : null) ??
    (RUST_CODES.includes(exitCode) ? readRust(lines) : null);
  return found && maskUncaught(found);
}

/** Masks the secrets in an exception. */
export function maskUncaught({ reason, stack }: Uncaught): Uncaught {
  return { reason: maskKnownSecrets(reason), stack: stack.map(maskKnownSecrets) };
}

/** What a log most likely gives as the reason why its program ended. */
export function readLastWords(log: readonly string[], exitCode: number): string | undefined {
  const reason = findUncaught(log, exitCode)?.reason;
  const cause = reason === undefined ? findCauseEntry(log, exitCode) : undefined;
  const line = reason ?? findLastLine(log, exitCode);
  return cause ? describeCause(cause) : line && readMessage(line);
}

/** The same after a colon. Or nothing. */
export function findLastWords(log: readonly string[], exitCode: number): string {
  const words = readLastWords(log, exitCode);
  return words === undefined ? '' : `: ${words}`;
}

/** The exit code of `abort()`. */
export const ABORTED_CODE = 134;
const RUST_CODES = [101, ABORTED_CODE];

/** The lines from the last one that matches; none if there is no such line. */
function takeFrom(lines: readonly string[], start: RegExp): readonly string[] {
  const index = lines.findLastIndex((line) => start.test(line));
  return index < 0 ? [] : lines.slice(index);
}

/** Whether there is a first frame, and only frames follow it. */
function endsWithFrames(stack: readonly string[], first: RegExp, frame: RegExp): boolean {
  const index = stack.findIndex((line) => first.test(line));
  return index >= 0 && stack.slice(index + 1).every((line) => frame.test(line));
}

/** Node marks the position in the source with `^`, and ends with its version. */
function readNode(lines: readonly string[]): Uncaught | null {
  if (!/^Node\.js v\d+\.\d+\.\d+$/.test(lines.at(-1) ?? '')) return null;
  const marked = takeFrom(lines, /^\s*\^+\s*$/).slice(1);
  const report = marked.length > 0 ? marked : takeFrom(lines, /^\w*Error\b/);
  const stack = report.slice(0, -1).filter((line) => line !== '');
  return stack[0] === undefined ? null : { reason: stack[0], stack };
}

const GO_FRAME = /^(\s|$|goroutine \d|created by |runtime stack:|\.\.\.|\S+\(.*\)$)/;

function readGo(lines: readonly string[]): Uncaught | null {
  const stack = takeFrom(lines, /^(panic|fatal error): /);
  // A program that recovers from a panic prints its stack with this function.
  const isRecovered = stack.some((line) => line.startsWith('runtime/debug.Stack('));
  if (isRecovered || !endsWithFrames(stack, /^goroutine \d/, GO_FRAME)) return null;
  const [reason = ''] = stack;
  // logrus panics with an address, so only the line before says why.
  const logged = reason.includes('(*logrus.Entry)') ? lines.at(-stack.length - 1) : undefined;
  return { reason, stack: logged === undefined ? stack : [logged, ...stack] };
}

/** The traceback of a caught exception begins in the function that caught it. */
const PYTHON_TOP_FRAME = /, in (<module>|_run_module_as_main)$/;

function readPython(lines: readonly string[]): Uncaught | null {
  const stack = takeFrom(lines, /^Traceback \(most recent call last\):$/);
  const reason = stack.slice(1).find((line) => /^\S/.test(line));
  if (reason === undefined || reason !== stack.at(-1)) return null;
  return PYTHON_TOP_FRAME.test(stack[1] ?? '') ? { reason, stack } : null;
}

function readJava(lines: readonly string[]): Uncaught | null {
  const start = /^Exception in thread ".*?" /;
  const stack = takeFrom(lines, start);
  if (!endsWithFrames(stack, /^\s+at /, /^(\s|Caused by: )/)) return null;
  return { reason: stack[0]?.replace(start, '') ?? '', stack };
}

const RUST_MESSAGE_END = /^(note: run with|stack backtrace:)/;
const RUST_TRAILER = /^(\s|$|note: |fatal runtime error: |thread .* aborting)/;

/** The message of a panic has any form, so the exit code has to show that it ended the program. */
function readRust(lines: readonly string[]): Uncaught | null {
  const stack = takeFrom(lines, /^thread '.*' (\(\d+\) )?(panicked at|has overflowed its stack)/);
  const [start, message] = stack;
  if (start === undefined) return null;
  const later = takeFrom(stack, RUST_MESSAGE_END).slice(1);
  if (!later.every((line) => RUST_TRAILER.test(line))) return null;
  return { reason: start.endsWith(':') ? `panic: ${message}` : start, stack };
}
