import type { CommandModule } from 'yargs';
import { listing } from './usage/help.ts';

type Command = CommandModule<object, never>;

/** What the main help page shows of a command, and how to load its options and its handler. */
interface ListedCommand {
  /** Its name and its arguments. */
  readonly command: string;
  readonly describe: string;
  readonly load: () => Promise<object>;
}

/** By task, in the order of the help page. */
const TASKS: Readonly<Record<string, readonly ListedCommand[]>> = {
  'Test a store': [
    {
      command: 'demo',
      describe: 'Watch splitbrain catch, shrink and explain a Raft bug',
      load: async () => (await import('./demo.ts')).demoCommand,
    },
    {
      command: 'run',
      describe: 'Test a store under faults, and write a report',
      load: async () => (await import('./run.ts')).runCommand,
    },
    {
      command: 'nightly',
      describe: 'Test a store with as many runs as fit into a time budget',
      load: async () => (await import('./nightly.ts')).nightlyCommand,
    },
    {
      command: 'check <file..>',
      describe: 'Check recorded histories for linearizability',
      load: async () => (await import('./check.ts')).checkCommand,
    },
  ],
  'Set up your own store': [
    {
      command: 'init [folder]',
      describe: 'Set up a test for your own store, from its compose file or program',
      load: async () => (await import('./init.ts')).initCommand,
    },
    {
      command: 'doctor',
      describe: "Check that runs in Docker will work, or check your own store's client",
      load: async () => (await import('./doctor.ts')).doctorCommand,
    },
    {
      command: 'scenario <command>',
      describe: 'Check a file that describes faults step by step',
      load: async () => (await import('./scenario.ts')).scenarioCommand,
    },
  ],
  'Look at results': [
    {
      command: 'list',
      describe: 'List the runs and their verdicts',
      load: async () => (await import('./list.ts')).listCommand,
    },
    {
      command: 'report [run]',
      describe: "Regenerate a run's report, or write one for a killed run or a history",
      load: async () => (await import('./report.ts')).reportCommand,
    },
    {
      command: 'serve',
      describe: 'Show all reports in your browser',
      load: async () => (await import('./serve.ts')).serveCommand,
    },
    {
      command: 'claims',
      describe: 'Show what a store claims, and whether nightly has confirmed it',
      load: async () => (await import('./claims.ts')).claimsCommand,
    },
    {
      command: 'bugs',
      describe: 'List the bugs that nightly has found in a store',
      load: async () => (await import('./bugs.ts')).bugsCommand,
    },
  ],
  'Work on a bug': [
    {
      command: 'repeat <bug>',
      describe: 'Rerun a bug or a failed run on the current code to see if it is fixed',
      load: async () => (await import('./repeat.ts')).repeatCommand,
    },
    {
      command: 'shrink [run]',
      describe: 'Shrink a failed run to fewer faults and operations',
      load: async () => (await import('./shrink.ts')).shrinkCommand,
    },
    {
      command: 'share <bug>',
      describe: "Make a bug report for a store's maintainers, with the files to reproduce the bug",
      load: async () => (await import('./share.ts')).shareCommand,
    },
  ],
  'Inspect the bundled store': [
    {
      command: 'wal',
      describe: "Print or verify a node's write-ahead log",
      load: async () => (await import('./wal.ts')).walCommand,
    },
    {
      command: 'admin',
      describe: 'Inspect or change a running cluster of the bundled store',
      load: async () => (await import('./admin.ts')).adminCommand,
    },
  ],
  'Other commands': [
    {
      command: 'clean',
      describe: 'Remove containers left behind by killed runs',
      load: async () => (await import('./clean.ts')).cleanCommand,
    },
    {
      command: 'completion',
      describe: 'Print a completion script for your shell',
      load: async () => (await import('./completion.ts')).completionCommand,
    },
  ],
};
const COMMANDS = Object.values(TASKS).flat();

/** The commands as the main help page lists them. */
export function describeCommands(): string {
  const lists = Object.entries(TASKS).map(([task, commands]) =>
    listing(
      task,
      commands.map(({ command, describe }) => [`splitbrain ${command}`, describe]),
    ),
  );
  return lists.join('\n\n');
}

/**
 * Returns the command that the arguments start with, or else all commands. Only those that the
 * arguments name are loaded, because loading all takes longer than checking a small history.
 */
export async function commandsFor(args: readonly string[]): Promise<readonly Command[]> {
  // To complete a command line, the shell passes all of it, with the program's name first.
  const words = args[0] === '--get-yargs-completions' ? args.slice(2) : args;
  const first = words.find((word) => !word.startsWith('-'));
  const called = COMMANDS.filter(({ command }) => parseName(command) === first);
  const commands = (called.length > 0 ? called : COMMANDS).map(async ({ load, ...listed }) => {
    const definition = words.includes(parseName(listed.command)) ? await load() : {};
    return { ...listed, handler: () => {}, ...definition };
  });
  return await Promise.all(commands);
}

function parseName(command: string): string {
  return command.replace(/ .*/, '');
}
