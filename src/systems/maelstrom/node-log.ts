import { closeSync, openSync, readFileSync, renameSync, rmSync, writeSync } from 'node:fs';
import { mentionsFullDisk } from '../../base/failed-restart.ts';
import { LineSplitter } from '../../base/line-splitter.ts';
import {
  ABORTED_CODE,
  findLastWords,
  findUncaught,
  SEARCHED_LINES,
  type Uncaught,
} from '../../base/uncaught.ts';
import type { ProgramExit } from '../../runtimes/simulator/machine.ts';

const FILE_BYTES = 1024 * 1024;
const SHOWN_LINES = 5;
const LAST_LINES = 10;
const SHOWN_LENGTH = 500;
/** Where most languages say what went wrong. Their stack traces follow. */
const REASON = /panic|fatal|exception|error/i;

/** Many programs keep running after such a line, but answer nothing. */
const EXCEPTION = /^(?!\s).*(panic|fatal|exception|traceback)/i;
/** Python says what went wrong in the last line. */
const EXCEPTION_LINES = 12;

/** Messages and the log use two pipes, so a message may arrive this long after a later line. */
const PIPE_DELAY_MS = 100;

/** What a node writes to standard error. */
export class NodeLog {
  readonly #file: BoundedFile | null;
  readonly #timeMs: () => number;
  readonly #takeLine: (line: string) => boolean;
  readonly #splitter = new LineSplitter((line) => this.#add(line));
  #lines: string[] = [];
  /** The last exception, with the lines that followed it. */
  #exception: string[] = [];
  /** The last line since the start that says that the disk is full. */
  #fullDisk: string | undefined;
  #lastLineMs = 0;
  #lastMessageMs = 0;

  /**
   * @param path of a file for the last one or two MB; null to keep only the end
   * @param timeMs since 1970, as in other logs of the run
   * @param takeLine returns true for a line that is meant for us, and so is no part of the log
   */
  constructor(
    path: string | null,
    timeMs: () => number,
    takeLine: (line: string) => boolean = () => false,
  ) {
    this.#takeLine = takeLine;
    this.#file = path === null ? null : new BoundedFile(path, FILE_BYTES);
    this.#timeMs = timeMs;
  }

  write(bytes: Uint8Array): void {
    this.#splitter.push(bytes);
  }

  /** The program has sent a message, so it has survived the exceptions that it logged before. */
  noteMessage(): void {
    this.#lastMessageMs = this.#timeMs();
  }

  /** The program starts again, so what it wrote until now explains no later end. */
  forget(): void {
    this.#splitter.end();
    this.#lines = [];
    this.#fullDisk = undefined;
  }

  /** The lines that most likely say why the node ended, in sentences. */
  describe(): string {
    this.#splitter.end();
    const lines = this.#lines;
    if (lines.length === 0) return 'It wrote nothing to its log.';
    const reason = lines.findLastIndex(isReason);
    const from = reason < 0 ? Math.max(0, lines.length - SHOWN_LINES) : reason;
    const shown = lines.slice(from, from + SHOWN_LINES);
    return `Its log ends with:\n${quote(shown)}`;
  }

  /** Like `describe`, but always with the very last lines, and with a line about a full disk. */
  describeEnd(): string {
    this.#splitter.end();
    const lines = this.#lines;
    if (lines.length === 0) return this.describe();
    const last = lines.slice(-LAST_LINES);
    const reason = this.#fullDisk ?? lines.findLast(isReason);
    const shown = reason === undefined || last.includes(reason) ? last : [reason, '…', ...last];
    return `Its log ends with:\n${quote(shown)}`;
  }

  /** The exception or panic that ended the program; null if it ended otherwise. */
  findUncaught({ code, uncaught }: ProgramExit): Uncaught | null {
    this.#splitter.end();
    const hasSurvived = this.#lastMessageMs > this.#lastLineMs + PIPE_DELAY_MS;
    const logged = code === undefined || hasSurvived ? null : findUncaught(this.#lines, code);
    if (uncaught === undefined) return logged;
    if (code !== ABORTED_CODE) return uncaught;
    // A program in WebAssembly prints why it aborts, and the trap has the stack.
    const { reason, stack } = logged ?? { ...uncaught, stack: this.#lines.slice(-SHOWN_LINES) };
    return { reason, stack: [...stack, ...uncaught.stack] };
  }

  /** As `findLastWords`. */
  findLastWords({ code = 0, uncaught }: ProgramExit): string {
    this.#splitter.end();
    return uncaught ? `: ${uncaught.reason}` : findLastWords(this.#lines, code);
  }

  /** Whether a line since the start says that the disk is full, however much of it is shown. */
  get hasFullDisk(): boolean {
    return this.#fullDisk !== undefined;
  }

  /** The lines of the last exception, however long ago it was; empty if there was none. */
  get exception(): string {
    return quote(this.#exception);
  }

  close(): void {
    this.#splitter.end();
    this.#file?.close();
  }

  /** Puts the time before each line, as Docker does. */
  #add(line: string): void {
    if (this.#takeLine(line)) return;
    if (EXCEPTION.test(line)) this.#exception = [line];
    else if (this.#exception.length % EXCEPTION_LINES > 0) this.#exception.push(line);
    if (mentionsFullDisk(line)) this.#fullDisk = line;
    this.#lines.push(line);
    this.#lastLineMs = this.#timeMs();
    if (this.#lines.length > 2 * SEARCHED_LINES) this.#lines = this.#lines.slice(-SEARCHED_LINES);
    this.#file?.write(`${new Date(this.#lastLineMs).toISOString()} ${line}\n`);
  }
}

function isReason(line: string): boolean {
  return REASON.test(line) && !/^\s/.test(line);
}

function quote(lines: readonly string[]): string {
  return lines.map((line) => line.slice(0, SHOWN_LENGTH)).join('\n');
}

/** Small writes would slow the simulator down. */
const BUFFER_LENGTH = 64 * 1024;

/** A file of lines that keeps only the last ones: between once and twice as much as its limit. */
export class BoundedFile {
  readonly #path: string;
  readonly #limit: number;
  readonly #delaysWrites: boolean;
  #handle: number | null = null;
  #length = 0;
  #buffer = '';

  /** @param delaysWrites whether some lines may be lost if this process is killed */
  constructor(path: string, limit: number, delaysWrites = false) {
    this.#path = path;
    this.#limit = limit;
    this.#delaysWrites = delaysWrites;
  }

  /** @param lines with their ends */
  write(lines: string): void {
    this.#buffer += lines;
    if (!this.#delaysWrites || this.#buffer.length > BUFFER_LENGTH) this.#flush();
  }

  /** Puts both halves into one file. */
  close(): void {
    this.#flush();
    if (this.#handle === null) return;
    closeSync(this.#handle);
    this.#handle = null;
    const older = readIfExists(this.#older);
    if (older === null) return;
    const newer = readFileSync(this.#path);
    const handle = openSync(this.#path, 'w');
    writeSync(handle, older);
    writeSync(handle, newer);
    closeSync(handle);
    rmSync(this.#older);
  }

  get #older(): string {
    return `${this.#path}.old`;
  }

  #flush(): void {
    if (this.#buffer === '') return;
    this.#handle ??= openSync(this.#path, 'a');
    this.#length += writeSync(this.#handle, this.#buffer);
    this.#buffer = '';
    if (this.#length < this.#limit) return;
    closeSync(this.#handle);
    renameSync(this.#path, this.#older);
    this.#handle = openSync(this.#path, 'a');
    this.#length = 0;
  }
}

function readIfExists(path: string): Buffer | null {
  try {
    return readFileSync(path);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return null;
    throw error;
  }
}
