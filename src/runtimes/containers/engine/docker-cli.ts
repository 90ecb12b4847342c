import { existsSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';
import type { Readable } from 'node:stream';
import { quote } from 'shlex';
import { HarnessError, NoAnswerError } from '../../../base/errors.ts';
import { killGroup, killOrphans } from '../../../base/process-groups.ts';
import { loadExeca, shieldFromCtrlC } from '../../../base/subprocess.ts';
import { findFix } from './fixes.ts';

const DEFAULT_TIMEOUT_MS = 60_000;
/** Enough for a gigabyte on a busy machine. */
const STREAM_TIMEOUT_MS = 600_000;
/** What Docker prints after an error, whatever its cause. */
const FOOTER = /^((Run|See) 'docker .*--help'|View build details:)/;
/** Docker's error names the socket that it has tried. */
const ROOTLESS_SOCKET = /\/run\/user\/\d+\/docker\.sock/;

/** How to run one external command. */
export interface CommandOptions {
  readonly timeoutMs?: number;
  /** Ends the command early; it then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  readonly cwd?: string;
  /** Its standard input. Default: none. */
  readonly input?: Uint8Array | undefined;
  /** Added to the environment of this process. */
  readonly environment?: Readonly<Record<string, string>>;
}

/** How an external command ended, and what it printed. */
export interface CommandResult {
  readonly ok: boolean;
  readonly stdout: string;
  readonly stderr: string;
}

/** A prerequisite of runs in containers is missing. */
export class PrerequisiteError extends HarnessError {
  readonly problem: string;
  /** The command that fixes it. */
  readonly fix: string;

  /** @param action what that command does, such as `start it` */
  constructor(problem: string, action: string, fix: string) {
    super(`${problem}; ${action} with: ${fix}`);
    this.problem = problem;
    this.fix = fix;
  }
}

/** Thrown if the `docker` command is not installed. */
export class MissingProgramError extends PrerequisiteError {
  constructor(file: string) {
    super(`there is no '${file}' command`, 'install Docker', findFix('install'));
  }
}

/**
 * Runs one command to its end. If the command fails, this returns `ok: false` and does not throw.
 *
 * @throws MissingProgramError
 * @throws NoAnswerError if it took too long
 * @throws HarnessError if it cannot start
 */
export async function tryCommand(
  file: string,
  args: readonly string[],
  options: CommandOptions = {},
): Promise<CommandResult> {
  const timeoutMs = options.timeoutMs ?? DEFAULT_TIMEOUT_MS;
  const execa = loadExeca();
  const command = execa(file, args, {
    reject: false,
    timeout: timeoutMs,
    ...(options.input === undefined ? { stdin: 'ignore' } : { input: options.input }),
    ...shieldFromCtrlC(),
    ...(options.signal !== undefined && { cancelSignal: options.signal }),
    ...(options.cwd !== undefined && { cwd: options.cwd }),
    env: options.environment ?? {},
  });
  // execa kills only its child, and then waits for the pipes. The child of a wrapper script would
  // keep them open.
  command.once('exit', () => {
    if (command.killed) killOrphans(command);
  });
  const result = await command;
  const line = `${file} ${args.slice(0, 3).join(' ')}`;
  if (command.pid === undefined) throw explainFailedStart(file, result.code);
  if (result.isCanceled) throw options.signal?.reason;
  if (result.timedOut) throw new NoAnswerError(`'${line} …' timed out after ${timeoutMs} ms`);
  return { ok: result.exitCode === 0, stdout: result.stdout, stderr: result.stderr };
}

/** Runs `docker` with these arguments; see `tryCommand`. */
export function tryDocker(
  args: readonly string[],
  options: CommandOptions = {},
): Promise<CommandResult> {
  return tryCommand('docker', args, options);
}

/**
 * Runs `docker` with these arguments and resolves with its output.
 *
 * @throws HarnessError with the engine's message, if the command fails
 */
export async function docker(
  args: readonly string[],
  options: CommandOptions = {},
): Promise<string> {
  const result = await tryDocker(args, options);
  if (result.ok) return result.stdout;
  if (isEngineGone(result.stderr)) throw explainEngineFailure(result.stderr);
  throw new HarnessError(`'docker ${args.slice(0, 3).join(' ')} …' failed: ${lastLine(result)}`);
}

/** How to run a command whose output may be larger than this process's memory. */
interface StreamOptions {
  readonly timeoutMs?: number;
  /**
   * Whether a shell puts its standard error into the same pipe, so both stay in order. No argument
   * may need quotes.
   */
  readonly mergesErrors?: boolean;
}

/**
 * Runs `docker`, and lets `read` consume all its output. If `read` rejects, the command is killed.
 *
 * @throws HarnessError if the command fails or takes too long
 */
export async function streamDocker(
  args: readonly string[],
  read: (output: Readable) => Promise<void>,
  { timeoutMs = STREAM_TIMEOUT_MS, mergesErrors = false }: StreamOptions = {},
): Promise<void> {
  const words = ['docker', ...args];
  const [file = '', ...rest] = mergesErrors ? [`${words.join(' ')} 2>&1`] : words;
  const execa = loadExeca();
  const command = execa(file, rest, {
    ...shieldFromCtrlC(),
    shell: mergesErrors,
    stdin: 'ignore',
    buffer: { stdout: false },
    reject: false,
  });
  // The limit of execa would kill only the shell, and then wait for its child.
  let isLate = false;
  const timer = setTimeout(() => {
    isLate = true;
    killGroup(command);
  }, timeoutMs);
  const reading = read(command.stdout);
  await reading.catch(() => killGroup(command));
  const { failed, exitCode, stderr, code } = await command;
  clearTimeout(timer);
  const line = `'${words.slice(0, 4).join(' ')} …'`;
  if (command.pid === undefined) throw explainFailedStart('docker', code);
  if (isLate) throw new NoAnswerError(`${line} timed out after ${timeoutMs} ms`);
  // If the command has failed first, the reader knows only that the output is incomplete.
  if (!(exitCode && stderr)) await reading;
  if (!failed) return;
  const reason = lastLine({ ok: false, stderr, stdout: `exit code ${exitCode}` });
  throw new HarnessError(`${line} failed: ${reason}`);
}

/**
 * Asks the Docker engine for its version, which also shows that it works.
 *
 * @throws HarnessError that says how to fix it, if there is no docker command or no engine
 */
export async function engineVersion(): Promise<string> {
  const result = await tryDocker(['version', '--format', '{{.Server.Version}}'], {
    timeoutMs: 15_000,
  });
  if (!result.ok) throw explainEngineFailure(result.stderr);
  return result.stdout.trim();
}

/** What an engine says about the Linux below it. */
export interface EngineKernel {
  readonly version: string;
  /** Whether it limits memory with version 1 of cgroups. */
  readonly hasOldCgroups: boolean;
}

/**
 * Asks the Docker engine about its kernel, which need not be that of this machine.
 *
 * @throws HarnessError if the engine fails
 */
export async function inspectKernel(): Promise<EngineKernel> {
  const format = '{{.CgroupVersion}} {{.MemoryLimit}} {{.KernelVersion}}';
  const [cgroups, hasLimit, ...version] = (await docker(['info', '--format', format])).split(' ');
  return {
    version: version.join(' ').trim(),
    hasOldCgroups: cgroups === '1' && hasLimit === 'true',
  };
}

/** The last line that a failed command printed, which usually names the problem. */
export function lastLine({ stderr, stdout }: CommandResult): string {
  const lines = (stderr.trim() || stdout.trim()).split('\n');
  return lines.findLast((line) => line !== '' && !FOOTER.test(line)) ?? 'no error message';
}

function explainFailedStart(file: string, code: string | undefined): HarnessError {
  if (code === 'ENOENT') return new MissingProgramError(file);
  if (code !== 'EACCES') return new HarnessError(`the command '${file}' cannot start (${code})`);
  // A missing program has this code too, if PATH has a folder that the user may not read.
  const folders = (process.env.PATH ?? '').split(delimiter);
  const path = folders.map((folder) => resolve(folder, file)).find(existsSync);
  if (path === undefined) return new MissingProgramError(file);
  return new PrerequisiteError(
    `this user may not execute ${path}`,
    'allow it',
    `chmod a+rx ${quote(path)}`,
  );
}

/** Since version 29, docker says `failed to connect to the docker API`. */
function isEngineGone(stderr: string): boolean {
  return /cannot connect to the docker daemon|failed to connect to the docker api|permission denied while trying to connect/i.test(
    stderr,
  );
}

function explainEngineFailure(stderr: string): PrerequisiteError {
  if (/permission denied/i.test(stderr)) {
    return new PrerequisiteError(
      'this user has no access to the Docker engine',
      'get access',
      findFix('getAccess'),
    );
  }
  const task = ROOTLESS_SOCKET.test(stderr) ? 'startRootless' : 'start';
  return new PrerequisiteError('no Docker engine answers', 'start it', findFix(task));
}
