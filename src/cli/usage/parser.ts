import yargs, { type Argv } from 'yargs';
import { Parser } from 'yargs/helpers';
import { STANDARD_INPUT } from '../../../checker/formats/bytes/standard-input.ts';
import { setResultsFolder } from '../../base/command-line.ts';
import { UsageError } from '../../base/errors.ts';
import { beginCommand } from '../../base/once-per-command.ts';
import { packageVersion } from '../../base/package-folder.ts';
import { moveSecretsToEnvironment } from '../../base/secrets/command.ts';
import type { WithEngine } from '../../user-stores/compose/engine.ts';
import { commandsFor, describeCommands } from '../commands.ts';
import { EXIT_USAGE } from '../process/exit-codes.ts';
import { printLine, tell } from '../terminal/print.ts';
import { textWidth } from '../terminal/text.ts';
import { completeWith, isCompletion, valuesFor, withoutEqualSigns } from './completion.ts';
import { explainUsageError, listOptions } from './explain.ts';
import { introduce, RESULTS_OPTION } from './help.ts';
import { ForeignWordError } from './other-tools.ts';
import { settleRepeats } from './repeated-options.ts';

const ABOUT =
  'Test whether a replicated store stays linearizable when the network splits, machines die and clocks lie. A store is linearizable if every operation appears to take effect at a single moment between its call and its response.';

/** What the types of yargs leave out. */
interface YargsInternals {
  getInternalMethods(): { getUsageInstance(): { cacheHelpMessage: () => void } };
}

/** Parses any command line, and runs its command. */
export async function parseAndRun(args: readonly string[], host?: WithEngine): Promise<void> {
  beginCommand();
  if (isCompletion(args)) return await complete(withoutEqualSigns(args));
  setResultsFolder(undefined);
  const parser = await parserFor(args);
  if (args.length === 0) {
    for (const line of (await parser.getHelp()).split('\n')) tell(line);
    process.exitCode = EXIT_USAGE;
  } else {
    // yargs lays out the help page of each command that it starts, in case the command fails. We
    // never show it then, and it takes a tenth of the time of a small `check`.
    (parser as unknown as YargsInternals).getInternalMethods().getUsageInstance().cacheHelpMessage =
      () => {};
    try {
      await parser.middleware((parsed) => void Object.assign(parsed, host)).parseAsync();
    } catch (error) {
      if (!(error instanceof ForeignWordError)) throw error;
      const { offerCommand } = await import('./offer-command.ts');
      const help = await (await parserFor(error.command.split(' '))).getHelp();
      throw new UsageError(error.message + offerCommand(error, listOptions(help)));
    }
  }
}

/**
 * The shell would show an error in the middle of the line that the user types, so there is none.
 */
async function complete(args: readonly string[]): Promise<void> {
  const values = await valuesFor(args);
  if (values !== null) return values.forEach(printLine);
  const parser = await parserFor(args);
  completeWith(parser, args);
  await Promise.resolve(parser.parseAsync()).catch(() => {});
}

async function parserFor(args: readonly string[]): Promise<Argv> {
  const [first, ...others] = args;
  const words = first === 'help' ? [...others, '--help'] : args;
  const commands = await commandsFor(words);
  // yargs has one list for all commands. The main help page hides it, and groups them itself.
  const isMainPage = commands.length > 1 && !isCompletion(args);
  // yargs drops a lone dash from a list of files.
  const parser = yargs(words.map((word) => (word === '-' ? STANDARD_INPUT : word)))
    .scriptName('splitbrain')
    // Error messages are recognized by their English text.
    .locale('en')
    .updateStrings({ 'Positionals:': 'Arguments:' })
    .command(
      commands.map((command) => (isMainPage ? { ...command, describe: false as const } : command)),
    )
    .demandCommand(1)
    .recommendCommands()
    .strict()
    .version('version', 'Show the version', packageVersion())
    .alias('version', 'v')
    .help('help', 'Show this help')
    .alias('help', 'h')
    .wrap(textWidth())
    .parserConfiguration({ 'duplicate-arguments-array': false })
    .middleware((parsed) => {
      if (!isCompletion(args)) settleRepeats(parsed, words);
      // Records, pages and the commands that we print all repeat this option.
      if (typeof parsed.node === 'string') parsed.node = moveSecretsToEnvironment(parsed.node);
      if (typeof parsed.results === 'string' && parsed.results !== RESULTS_OPTION.default)
        setResultsFolder(parsed.results);
    })
    .middleware((parsed) => restoreOnes(parsed, words), true)
    .exitProcess(false)
    .fail((message, error, usage) => {
      // yargs throws its own errors for what it refuses. All others come from our commands.
      if (error !== undefined && error.name !== 'YError') throw error;
      // Despite its type, this is not the parser: `help` returns the help page.
      const help = String(usage.help());
      const explained = explainUsageError(message ?? error.message, words, help);
      throw typeof explained === 'string' ? new UsageError(explained) : explained;
    });
  if (!isMainPage) return parser;
  parser.epilogue(describeCommands());
  return introduce(parser, { usage: '<command> [options]', about: ABOUT, example: ['run'] });
}

/**
 * If a numeric option is repeated with the value 1, yargs counts up instead: `--speed 5 --speed 1`
 * gives 6.
 */
function restoreOnes(parsed: Record<string, unknown>, words: readonly string[]): void {
  const typed = Parser([...words], { configuration: { 'parse-numbers': false } });
  for (const [key, values] of Object.entries(typed)) {
    const endsWithOne = Array.isArray(values) && Number(values.at(-1)) === 1;
    if (endsWithOne && typeof parsed[key] === 'number') parsed[key] = 1;
  }
}
