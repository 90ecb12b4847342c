import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';

export const BIN: string = join(packageFolder(), 'bin/splitbrain.js');

/** npm may have started the tests. A command that gets this environment does not notice. */
export const outsideNpm: NodeJS.ProcessEnv = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(npm_|INIT_CWD$)/.test(name)),
);

/** Code that prints the peak memory of a process, in KiB, when it exits. */
const PRINT_PEAK =
  "data:text/javascript,process.on('exit',()=>process.stderr.write('\\n'+process.resourceUsage().maxRSS))";

/** The result of a command. */
export interface Ended {
  readonly exitCode: number | undefined;
  readonly stdout: string;
  readonly stderr: string;
}

/** A running command. */
export interface Started {
  kill(signal: NodeJS.Signals): void;
  /** What it has printed there so far. */
  stderr(): string;
  readonly ended: Promise<Ended>;
}

/** Starts the compiled command as a user does. `ended` never rejects, whatever the exit code. */
export function start(
  args: readonly string[],
  nodeArgs: readonly string[] = [],
  cwd = '.',
  program: string = BIN,
): Started {
  // By default, execa follows a SIGTERM with a SIGKILL after 5 s. On a busy machine, a verdict can
  // take longer.
  const child = execa(process.execPath, [...nodeArgs, program, ...args], {
    reject: false,
    forceKillAfterDelay: false,
    cwd,
  });
  let stderrSoFar = '';
  child.stderr.on('data', (chunk) => {
    stderrSoFar += chunk;
  });
  const ended = (async () => {
    const { exitCode, stdout, stderr } = await child;
    return { exitCode, stdout, stderr };
  })();
  return { kill: (signal) => void child.kill(signal), stderr: () => stderrSoFar, ended };
}

export function command(...args: readonly string[]): Promise<Ended> {
  return start(args).ended;
}

/** Runs a command, and measures the peak memory of its process. */
export async function commandMeasured(
  ...args: readonly string[]
): Promise<Ended & { peakMiB: number }> {
  const child = await execa(process.execPath, ['--import', PRINT_PEAK, BIN, ...args], {
    reject: false,
  });
  const { exitCode, stdout, stderr } = child;
  return { exitCode, stdout, stderr, peakMiB: Number(stderr.split('\n').at(-1)) / 1024 };
}

/** Runs a command with this text on its standard input. */
export async function commandFed(input: string, ...args: readonly string[]): Promise<Ended> {
  const { path, remove } = temporaryFolder();
  const file = join(path, 'input');
  writeFileSync(file, input);
  // Node feeds a child through a socket. If the command stops reading early, execa takes that for a
  // failure.
  const pipe = ['-c', 'cat "$0" | "$@"', file, process.execPath, BIN, ...args];
  const { exitCode, stdout, stderr } = await execa('sh', pipe, { reject: false });
  remove();
  return { exitCode, stdout, stderr };
}

/** Creates a temporary folder. The caller must call `remove`. */
export function temporaryFolder(): { readonly path: string; readonly remove: () => void } {
  const path = mkdtempSync(join(tmpdir(), 'test-folder-'));
  return { path, remove: () => rmSync(path, { recursive: true, force: true }) };
}

/**
 * Runs the tests of a file in a temporary folder, so that the pages of `check` are written there.
 */
export function workInTemporaryFolder(): void {
  const { path, remove } = temporaryFolder();
  beforeAll(() => process.chdir(path));
  afterAll(() => {
    process.chdir(packageFolder());
    remove();
  });
}

/**
 * Waits until `condition` holds. The limit is long, so that a busy machine does not reach it.
 *
 * @throws Error after `limitMs`, with `what` in the message
 */
export async function eventually(
  what: string,
  condition: () => boolean,
  limitMs = 300_000,
): Promise<void> {
  const untilMs = performance.now() + limitMs;
  while (!condition()) {
    if (performance.now() > untilMs)
      throw new Error(`timed out after ${limitMs} ms, waiting until ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

/** The folder of the run whose name ends with `end`. It may not exist yet. */
export function runFolder(results: string, end = ''): string {
  const names = existsSync(results) ? readdirSync(results) : [];
  return join(results, names.find((name) => name.endsWith(end)) ?? 'missing');
}

/** Number of lines in the history of that run so far. */
export function recordedEvents(results: string, end = ''): number {
  const file = join(runFolder(results, end), 'history.jsonl');
  return existsSync(file) ? readFileSync(file, 'utf8').split('\n').length : 0;
}
