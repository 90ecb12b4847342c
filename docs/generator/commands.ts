import type { CommandModule, Options } from 'yargs';
import { forReader } from '../../src/base/command-line.ts';
import { commandsFor } from '../../src/cli/commands.ts';
import { code, fence, joinBlocks, makeAnchors, renderPage, renderTable } from './markdown.ts';

/** What a command declares to yargs. */
export interface Command {
  /** With its parents, as in `nightly merge`. */
  readonly name: string;
  readonly summary: string;
  /** The top of its help page: the usage line, what it does, and an example. */
  usage: string;
  readonly positionals: [string, Options][];
  readonly options: [string, Options][];
  /** The lists at the end of its help page, such as the exit codes. */
  readonly epilogues: string[];
}

/** All commands in the order of the help page, each followed by its subcommands. */
export async function listCommands(): Promise<Command[]> {
  const commands: Command[] = [];
  for (const listed of await commandsFor([])) {
    for (const module of await commandsFor([parseName(listed as CommandModule)])) {
      commands.push(...(await recordCommand(module as CommandModule, '')));
    }
  }
  return commands;
}

function parseName({ command }: CommandModule): string {
  return String(command).split(' ')[0] ?? '';
}

/** Runs the builder of a command against a stand-in for yargs that notes each call. */
async function recordCommand(module: CommandModule, parent: string): Promise<Command[]> {
  const name = `${parent} ${parseName(module)}`.trim();
  const summary = String(module.describe);
  const command: Command = {
    name,
    summary,
    usage: '',
    positionals: [],
    options: [],
    epilogues: [],
  };
  const children: CommandModule[] = [];
  const chain =
    <Args extends unknown[]>(note: (...args: Args) => unknown = () => {}) =>
    (...args: Args) => {
      note(...args);
      return yargs;
    };
  // A builder that calls any other method throws, so the page cannot silently miss something.
  const yargs: object = {
    usage: chain((text: string) => Object.assign(command, { usage: text })),
    positional: chain((key: string, option: Options) => command.positionals.push([key, option])),
    options: chain((options: object) => command.options.push(...Object.entries(options))),
    epilogue: chain((text: string) => command.epilogues.push(text)),
    command: chain((modules: CommandModule | CommandModule[]) =>
      children.push(...[modules].flat()),
    ),
    coerce: chain(),
    demandCommand: chain(),
    parserConfiguration: chain(),
    usageConfiguration: chain(),
  };
  await (module.builder as (yargs: object) => unknown)(yargs);
  const descendants = await Promise.all(children.map((child) => recordCommand(child, name)));
  return [command, ...descendants.flat()];
}

/** Writes the reference page of all commands and their flags. */
export function renderCommands(commands: readonly Command[]): string {
  const anchors = makeAnchors(commands.map(({ name }) => name));
  return renderPage('Commands', [
    "Run a command with `npx splitbrain COMMAND`. Every command also takes `--help` (`-h`) and `--version` (`-v`). If you repeat an option, splitbrain uses the last value and prints a note, unless the option's description says that it can be repeated.",
    'See also [environment variables](environment.md) and the [output of `--json`](files.md#output-of---json).',
    commands.map(({ name }, i) => `[${code(name)}](#${anchors[i]})`).join(', '),
    'Commands use the [exit code of the verdict](reports.md#verdicts), unless their section lists other codes.',
    ...commands.map((command) => renderCommand(command, commands)),
  ]);
}

function renderCommand(command: Command, all: readonly Command[]): string {
  const { name, summary, usage, positionals, options, epilogues } = command;
  // Help pages name the program in the way in which it was started.
  const plain = (text: string) => text.replaceAll(forReader.command(), 'npx splitbrain');
  const [line = '', about = summary, example = ''] = plain(usage).split('\n\n');
  const findOwner = ([key, { describe }]: [string, Options]) =>
    all.find((candidate) =>
      candidate.options.some((other) => other[0] === key && other[1].describe === describe),
    )?.name ?? name;
  const shown = options.filter(([, option]) => option.hidden !== true);
  const visible = shown.filter((option) => findOwner(option) === name);
  const shared = [...new Set(shown.map(findOwner))]
    .filter((owner) => owner !== name)
    .map((owner) => {
      const flags = shown
        .filter((option) => findOwner(option) === owner)
        .map(([key]) => code(`--${key}`));
      return `Also takes these options from [${code(owner)}](#${makeAnchors([owner])}): ${flags.join(', ')}.`;
    });
  const groups = [...new Set(visible.map(([, option]) => option.group))];
  const describe = (option: Options) => escapeHtml(plain(option.describe ?? ''));
  return joinBlocks([
    `## ${code(name)}`,
    fence('text', line.replace('Usage: $0', 'splitbrain')),
    escapeHtml(about),
    example.replace(/^Example: (.*)/, (_, command: string) => `Example: ${code(command)}`),
    renderTable(
      ['argument', 'meaning'],
      positionals.map(([key, option]) => [code(key), describe(option)]),
    ),
    ...groups.map((group) =>
      renderTable(
        [group?.replace(/^Options(.*):$/, 'option$1') ?? 'option', 'meaning'],
        visible
          .filter(([, option]) => option.group === group)
          .map(([key, option]) => [code(formatFlag(key, option)), describe(option)]),
      ),
    ),
    ...shared,
    ...epilogues.flatMap((text) => plain(text).split('\n\n')).map(renderListing),
  ]);
}

function formatFlag(key: string, { type }: Options): string {
  if (type === 'boolean') return `--${key}`;
  return `--${key} ${type === 'number' ? 'N' : 'VALUE'}`;
}

/** Turns a `listing` of a help page into a table. Other text stays as it is. */
function renderListing(text: string): string {
  const [title = '', ...lines] = text.split('\n');
  if (title === 'Faults:')
    return 'The list of faults is in [Choose faults](../choose-faults.md#kinds-of-fault).';
  if (!text.includes('\t')) return fence('text', text);
  const rows = lines.map((line) => line.split('\t'));
  return renderTable(
    [title.replace(/:$/, ''), ''],
    rows.map(([name = '', meaning = '']) => [code(name.trim()), escapeHtml(meaning)]),
  );
}

function escapeHtml(text: string): string {
  return text.replaceAll('<', '&lt;');
}
