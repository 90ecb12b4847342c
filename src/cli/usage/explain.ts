import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { closest } from 'fastest-levenshtein';
import { quote } from 'shlex';
import { forReader } from '../../base/command-line.ts';
import { findIntended, suggest } from '../../base/suggest.ts';
import { DEFINITION_NAMES, isFile } from '../../systems/find-definition.ts';
import { notOneOf } from './one-of.ts';
import { ForeignWordError, findOurWord } from './other-tools.ts';

/**
 * Rewrites an error message of yargs: what is wrong with the command line, and what to do.
 *
 * @param args the command line
 * @param help the help page of the command that it names
 * @returns the message, or an error if the line needs to be translated from another tool's words
 */
export function explainUsageError(
  message: string,
  args: readonly string[],
  help: string,
): string | ForeignWordError {
  const foreign = commandIn(help).length === 0 ? explainForeignCommand(args) : null;
  if (foreign !== null) return foreign;
  const command = /^Did you mean (.+)\?$/.exec(message)?.[1];
  // The message does not say which word it is about.
  if (command !== undefined) return explainUnknownCommand(closest(command, args), [command], help);
  const unknown = /^Unknown arguments?: (.+)$/s.exec(message)?.[1]?.split(', ');
  if (unknown !== undefined) {
    const [first = ''] = unknown;
    return explainUnknown(first, args, help);
  }
  const valueless = /^Not enough arguments following: (.+)$/.exec(message)?.[1];
  if (valueless !== undefined) return `--${valueless} needs a value. ${seeHelp(help)}`;
  const required = /^Missing required arguments?: (.+)$/.exec(message)?.[1];
  if (required !== undefined) return `--${required} is required. ${seeHelp(help)}`;
  const choice = /Argument: (.+), Given: "(.*)", Choices: (.+)/.exec(message);
  if (choice !== null) {
    const [, option = '', given = '', choices = ''] = choice;
    return notOneOf(`--${option}`, given, JSON.parse(`[${choices}]`));
  }
  if (/^Not enough non-option arguments/.test(message)) {
    const usage = usageIn(help);
    if (!usage.includes('<command>')) return `an argument is missing. Usage: ${usage}`;
    return `'${commandIn(help).join(' ') || 'splitbrain'}' needs a command. ${seeHelp(help)}`;
  }
  return message;
}

/** Null unless the command line begins as one of another tool. elle-cli has no commands. */
function explainForeignCommand(args: readonly string[]): string | ForeignWordError | null {
  const [first = '', ...rest] = args;
  if (first.startsWith('-') && args.some((word) => /^(-m|--model)(=|$)/.test(word)))
    return new ForeignWordError("the command is missing. Did you mean 'check'?", 'check', args);
  const ours = findOurWord('splitbrain', first);
  if (ours === undefined) return null;
  const problem = `there is no command '${first}'. Did you mean '${ours}'?`;
  return rest.length > 0 ? new ForeignWordError(problem, ours, rest) : problem;
}

/** The options that a help page lists, such as `--seed`. */
export function listOptions(help: string): string[] {
  return [...help.matchAll(/^ {2}(?:-\w, | {4})?(--[a-z][a-z-]*) {2}/gm)].map(
    ([, name = '']) => name,
  );
}

function explainUnknownCommand(name: string, similar: readonly string[], help: string): string {
  const fix = suggest(name, similar);
  return `there is no command '${name}'.${fix || ` ${seeHelp(help)}`}`;
}

function explainUnknown(
  name: string,
  args: readonly string[],
  help: string,
): string | ForeignWordError {
  const command = commandIn(help).join(' ');
  if (args.includes(name)) {
    return command === ''
      ? explainUnknownCommand(name, [], help)
      : `'${command}' does not take the argument '${name}'. ${suggestFlag(name, help) ?? seeHelp(help)}`;
  }
  const option = `${name.length === 1 ? '-' : '--'}${name}`;
  const ours = findOurWord(command, option);
  if (ours !== undefined) {
    const problem = `there is no option ${option}. Did you mean ${ours}?`;
    return new ForeignWordError(problem, command, args.toSpliced(args.indexOf(command), 1));
  }
  const known = [...help.matchAll(/--([a-z][a-z-]*)/g)].map((match) => match[1] ?? '');
  const intended = findIntended(name, known);
  const fix = intended === undefined ? seeHelp(help) : `Did you mean --${intended}?`;
  return `there is no option ${option}. ${fix}`;
}

/**
 * Test runners take a path as an argument, so users try that. Null if no flag of the command fits.
 */
function suggestFlag(path: string, help: string): string | null {
  if (!existsSync(path)) return null;
  const isStore = !isFile(path) || DEFINITION_NAMES.includes(basename(path));
  const flag = isStore ? '--system' : /\.(ya?ml|json)$/.test(path) ? '--scenario' : '--node';
  return help.includes(`  ${flag} `) ? `Did you mean ${flag} ${quote(path)}?` : null;
}

function seeHelp(help: string): string {
  return `For help, run: ${forReader.command(...commandIn(help), '--help')}`;
}

/** The first line of a help page, as in `splitbrain wal print <path..>`. */
function usageIn(help: string): string {
  return (help.split('\n')[0] ?? '').replace(/^Usage: /, '');
}

/** The words of the command that a help page is about: none, `run`, or `wal print`. */
function commandIn(help: string): readonly string[] {
  const words = usageIn(help).split(' ').slice(1);
  const end = words.findIndex((word) => /^[-<[]/.test(word));
  return end < 0 ? words : words.slice(0, end);
}
