import { mentionsFullDisk } from '../../../base/failed-restart.ts';
import { LineSplitter } from '../../../base/line-splitter.ts';
import { maskKnownSecrets } from '../../../base/secrets/known-secrets.ts';
import {
  ABORTED_CODE,
  findLastWords,
  findUncaught,
  SEARCHED_LINES,
  type Uncaught,
} from '../../../base/uncaught.ts';
import type { ProgramExit } from '../machine.ts';
import type { LogFile } from './log-file.ts';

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

/** What a node writes to standard error, without secrets. */
export class NodeLog {
  readonly #file: LogFile | null;
  readonly #timeMs: () => number;
  readonly #takeLine: (line: string) => boolean;
  readonly #splitter = new LineSplitter((line) => this.#add(line));
  #lines: string[] = [];
  /** The last exception, with the lines that followed it. */
  #exception: string[] = [];
  /** The last line since the start that says that the disk is full. */
  #fullDisk: string | undefined;
  /** When a simulated program last wrote something. */
  #virtualNs: number | undefined;
  #lastLineMs = 0;
  #lastMessageMs = 0;

  /**
   * @param file null to keep only the end
   * @param timeMs since 1970, as in other logs of the run
   * @param takeLine returns true for a line that is meant for us, and so is no part of the log
   */
  constructor(
    file: LogFile | null,
    timeMs: () => number,
    takeLine: (line: string) => boolean = () => false,
  ) {
    this.#takeLine = takeLine;
    this.#file = file;
    this.#timeMs = timeMs;
  }

  /** @param virtualNs when a simulated program wrote them */
  write(bytes: Uint8Array, virtualNs?: number): void {
    this.#virtualNs = virtualNs;
    try {
      this.#splitter.push(bytes);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      this.#add(`splitbrain: left out ${error.message}`);
    }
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

  /** The very last lines, and before them the line about a full disk or another reason. */
  listLastLines(): readonly string[] {
    this.#splitter.end();
    const last = this.#lines.slice(-LAST_LINES);
    const reason = this.#fullDisk ?? this.#lines.findLast(isReason);
    const shown = reason === undefined || last.includes(reason) ? last : [reason, '…', ...last];
    return shown.map((line) => line.slice(0, SHOWN_LENGTH));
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

  /**
   * The last lines since the start. One that says that the disk is full stays, however old it is.
   */
  get lines(): readonly string[] {
    this.#splitter.end();
    const [full, lines] = [this.#fullDisk, this.#lines];
    return full === undefined || lines.includes(full) ? lines : [full, ...lines];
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

  #add(printed: string): void {
    if (this.#takeLine(printed)) return;
    const line = maskKnownSecrets(printed);
    if (EXCEPTION.test(line)) this.#exception = [line];
    else if (this.#exception.length % EXCEPTION_LINES > 0) this.#exception.push(line);
    if (mentionsFullDisk(line)) this.#fullDisk = line;
    this.#lines.push(line);
    this.#lastLineMs = this.#timeMs();
    if (this.#lines.length > 2 * SEARCHED_LINES) this.#lines = this.#lines.slice(-SEARCHED_LINES);
    this.#file?.write(line, this.#virtualNs);
  }
}

function isReason(line: string): boolean {
  return REASON.test(line) && !/^\s/.test(line);
}

function quote(lines: readonly string[]): string {
  return lines.map((line) => line.slice(0, SHOWN_LENGTH)).join('\n');
}
