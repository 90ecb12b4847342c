import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Json } from '../../checker/core/history/event.ts';
import type { Operation } from '../../checker/core/history/operation.ts';
import type { Paired } from '../../checker/core/history/paired.ts';
import { modelByName } from '../../checker/core/models/index.ts';
import { interpret } from '../../checker/core/models/interpret.ts';
import { type Cost, measureProcess } from './processes.ts';

/** What `bench/porcupine/main.go` prints for one history. */
interface Timed {
  /** `Ok`, `Illegal`, `Unknown` after the timeout, or `OutOfMemory`. */
  readonly result: string;
  readonly ms: readonly number[];
}

/** For one check of one history. */
interface Limits {
  readonly timeoutMs: number;
  readonly memoryMiB: number;
  /** How often each history is checked. */
  readonly runs: number;
}

/**
 * For reading the files. Porcupine keeps to its own timeout, so this only ends a process that
 * hangs.
 */
const SPARE_MS = 300_000;
/** The exit codes of `whole.go` when it gives up, and its limits. */
const GAVE_UP: Readonly<Record<number, string>> = { 2: '> 10 s', 3: '> 4096 MiB' };
const LINES_AT_A_TIME = 10_000;

/** Porcupine, built for this run in a temporary folder. */
export class Porcupine {
  readonly #folder: string;
  #files = 0;

  private constructor(folder: string) {
    this.#folder = folder;
  }

  /**
   * Builds it from its Go module. @returns null if Go is not installed, or cannot load the module
   */
  static build(source: string, folder: string): Porcupine | null {
    mkdirSync(folder, { recursive: true });
    const { status } = spawnSync('go', ['build', '-o', join(folder, 'porcupine'), '.'], {
      cwd: source,
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    return status === 0 ? new Porcupine(folder) : null;
  }

  get program(): string {
    return join(this.#folder, 'porcupine');
  }

  get goVersion(): string {
    return execFileSync('go', ['env', 'GOVERSION'], { encoding: 'utf8' }).trim();
  }

  get version(): string {
    const built = execFileSync('go', ['version', '-m', this.program], {
      encoding: 'utf8',
    });
    return /anishathalye\/porcupine\s+(\S+)/.exec(built)?.[1] ?? 'of an unknown version';
  }

  /**
   * Measures the program that reads and checks a file of JSON Lines.
   *
   * @param model one of those in `bench/porcupine/whole.go`
   * @returns its cost, or why it has given up
   * @throws Error if its verdict differs from the expected exit code
   */
  measureFile(model: string, file: string, expected = 0): Cost | string {
    const { status, cost } = measureProcess([this.program, model, file]);
    const result = status === expected ? cost : GAVE_UP[status ?? 0];
    if (result !== undefined) return result;
    throw new Error(`expected exit code ${expected} from Porcupine for ${file}, got ${status}`);
  }

  /** The CPU seconds of several checks of a valid file, without reading it; or why it gave up. */
  timeCalls(model: string, file: string, runs: number): number[] | string {
    const { status, stdout } = spawnSync(this.program, [model, file, `${runs}`], {
      encoding: 'utf8',
    });
    if (status !== 0) return GAVE_UP[status ?? 0] ?? `ended with exit code ${status}`;
    return stdout
      .trim()
      .split('\n')
      .map((microseconds) => Number(microseconds) / 1e6);
  }

  /**
   * Checks the histories.
   *
   * @param model one of the models in `bench/porcupine/models.go`
   * @param meaning the name of this package's model, whose `interpret` is applied first
   * @returns for each history the time of each run, without parsing; or why one was not decided
   */
  time(
    model: string,
    meaning: string,
    histories: readonly Paired[],
    { timeoutMs, memoryMiB, runs }: Limits,
  ): (readonly number[])[] | string {
    const files = histories.map((history) => this.#write(history, meaning));
    const { status, signal, stdout } = spawnSync(
      this.program,
      [model, `${timeoutMs}`, `${memoryMiB}`, `${runs}`, ...files],
      { encoding: 'utf8', timeout: SPARE_MS + files.length * runs * timeoutMs },
    );
    for (const file of files) rmSync(file);
    const lines = stdout.split('\n').filter((line) => line !== '');
    const timed = lines.map((line) => JSON.parse(line) as Timed);
    if (timed.some(({ result }) => result === 'Unknown')) return `> ${timeoutMs / 1_000} s`;
    if (timed.some(({ result }) => result === 'OutOfMemory')) return `> ${memoryMiB} MiB`;
    if (timed.length < files.length) return `ended with ${signal ?? `exit code ${status}`}`;
    return timed.map(({ ms }) => ms);
  }

  #write({ table }: Paired, meaning: string): string {
    this.#files += 1;
    const file = join(this.#folder, `${this.#files}.jsonl`);
    const model = modelByName(meaning);
    let end = 0;
    for (const { callAt, returnAt } of table)
      end = Math.max(end, Number.isFinite(returnAt) ? returnAt : callAt);
    writeFileSync(file, '');
    for (let from = 0; from < table.length; from += LINES_AT_A_TIME) {
      const length = Math.min(LINES_AT_A_TIME, table.length - from);
      const counting = table
        .pick(Int32Array.from({ length }, (_, at) => from + at))
        .list.map((operation) => interpret(model, operation))
        .filter(
          ({ outcome, f }) =>
            outcome !== 'fail' && !(outcome === 'info' && ['read', 'get'].includes(f)),
        );
      appendFileSync(
        file,
        counting.map((operation) => `${JSON.stringify(lineOf(operation, end + 1))}\n`).join(''),
      );
    }
    return file;
  }
}

/** An operation as `bench/porcupine/main.go` reads it; a crashed one returns at the end of all. */
function lineOf(operation: Operation, end: number): object {
  const { process, f, key, input, output, outcome, callAt, returnAt } = operation;
  const [from, to] = f === 'cas' ? (input as readonly Json[]) : [input, null];
  const asked = f === 'acquire' || f === 'release' ? String(process) : text(from);
  return {
    c: process,
    t0: momentOf(callAt),
    t1: momentOf(Number.isFinite(returnAt) ? returnAt : end),
    k: key ?? '',
    f,
    in: asked,
    to: text(to),
    out: seenText(f, output),
    s: outcome,
  };
}

/** Porcupine takes whole numbers. A call right after a return of the same time has a fraction. */
function momentOf(at: number): number {
  return 2 * Math.floor(at) + (Number.isInteger(at) ? 0 : 1);
}

function text(value: Json | undefined): string {
  return typeof value === 'string' ? value : JSON.stringify(value ?? null);
}

/** A list as its elements, each with a comma after it: what the Go model holds. */
function seenText(f: string, output: Json | undefined): string {
  if (f !== 'read' || !Array.isArray(output)) return text(output);
  return output.map((value) => `${text(value)},`).join('');
}
