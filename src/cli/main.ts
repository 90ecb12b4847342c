import { HistoryError } from '../../checker/core/history/history-error.ts';
import { FileFormatError } from '../../checker/formats/file-format-error.ts';
import { forReader, restateLauncher } from '../base/command-line.ts';
import { ChoiceError, HarnessError, messageOf, ProgramError, UsageError } from '../base/errors.ts';
import { maskOwnText } from '../base/secrets/known-secrets.ts';
import type { WithEngine } from '../user-stores/compose/engine.ts';
import { EXIT_CODES, EXIT_USAGE } from './process/exit-codes.ts';
import { runLastAction } from './process/last-resort.ts';
import { surviveLostOutput } from './process/lost-output.ts';
import { isUnderNohup } from './process/nohup.ts';
import { guardStreams, ReaderGone, tell } from './terminal/print.ts';
import { quoteLines } from './terminal/text.ts';
import { parseAndRun } from './usage/parser.ts';

/** How long open work gets to finish by itself. */
const GRACE_MS = 500;

/** A program may run one command after another in its process. Only the latest may end it. */
let latestCommand = 0;

/** `check` has no client, and starts faster without that code. */
let blameClient = (_error: unknown) => false;

/** The whole life of a process that runs one command. Never throws. */
export async function main(args: readonly string[], host?: WithEngine): Promise<void> {
  const command = ++latestCommand;
  surviveLostOutput();
  if (command === 1) guardStreams();
  if (isUnderNohup()) process.on('SIGHUP', () => {});
  process.on('uncaughtException', endAfterBug);
  if (args[0] === 'check' || args[0] === 'report') {
    const { superviseIfNeeded } = await import('./check/heap.ts');
    if (await superviseIfNeeded(args)) return;
  }
  if (args[0] !== 'check') {
    ({ blameClient } = await import('../user-stores/common/client/guard/stray-errors.ts'));
  }
  await execute(args, host);
  if (args[0] === 'check') return;
  const { hasLoadedClient } = await import('../user-stores/common/client/module-client.ts');
  if (hasLoadedClient()) endSoon(command);
}

/** Runs one command and sets the exit code of the process. Never throws. */
export async function execute(args: readonly string[], host?: WithEngine): Promise<void> {
  try {
    await parseAndRun(args, host);
  } catch (error) {
    if (!(error instanceof ReaderGone)) fail(error);
  }
}

/** Ends the process once everything is printed, whatever a user's client has left open. */
function endSoon(command: number): void {
  const end = () => {
    if (command === latestCommand) process.exit();
  };
  process.stdout.write('', () => setTimeout(end, GRACE_MS).unref());
}

/**
 * Ends the process after an uncaught error. This must not look like a verdict, so the exit code
 * must not be
 * 1. An error of the user's client ends only its run.
 */
function endAfterBug(error: unknown): void {
  if (blameClient(error)) return;
  const text = error instanceof Error ? error.stack : undefined;
  for (const line of quoteLines(maskOwnText(`splitbrain: ${text ?? messageOf(error)}`))) tell(line);
  const report = forReader.command('report');
  tell(`The run's records are intact. To get its verdict, run: ${report}`);
  void runLastAction().then((isClean) => {
    if (!isClean) {
      const clean = forReader.command('clean');
      tell(`Some containers were left behind. To remove them, run: ${clean}`);
    }
    process.exit(EXIT_CODES.error);
  });
}

function fail(error: unknown): void {
  const isUsage =
    error instanceof UsageError ||
    error instanceof HistoryError ||
    error instanceof FileFormatError;
  const [problem, ...choices] = error instanceof ChoiceError ? error.lines : [messageOf(error)];
  const message = maskOwnText(restateLauncher(`splitbrain: ${problem}`));
  // A line break in an argument must not look like our own line. Other errors may end with the log
  // of a node.
  const isQuoting = !isUsage || error instanceof ProgramError;
  for (const line of isQuoting ? quoteLines(message) : [message, ...choices]) tell(line);
  // The first line is wrong, so this is probably another kind of file.
  if (error instanceof FileFormatError && error.line === 1) {
    const help = forReader.command('check', '--help');
    tell(`To see what a history looks like, run: ${help}`);
  }
  // Other errors are bugs, and the stack helps to find them.
  if (!isUsage && !(error instanceof HarnessError) && error instanceof Error) {
    for (const line of quoteLines(maskOwnText(error.stack ?? ''))) tell(line);
  }
  process.exitCode = isUsage ? EXIT_USAGE : EXIT_CODES.error;
}
