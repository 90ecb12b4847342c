import type { Argv, InferredOptionTypes, Options } from 'yargs';
import { forReader } from '../../base/command-line.ts';

/** The top of a command's help page. */
export interface Introduction {
  /** The command with its arguments, as in `check <file..> [options]`. */
  readonly usage: string;
  /** What the command does, in sentences. */
  readonly about: string;
  /** The words of an example, without the program's name. */
  readonly example: readonly string[];
}

/** Where runs keep their records. */
export const RESULTS_OPTION = {
  type: 'string',
  default: 'results',
  describe: 'Folder for run histories, logs and reports',
} as const;

/** What yargs returns for these options. Those without a default may be missing. */
export type Flags<
  Table extends Record<string, Options>,
  All = InferredOptionTypes<Table>,
> = Partial<All> & {
  [Name in keyof All as undefined extends All[Name] ? never : Name]: All[Name];
};

export const JSON_OPTION = {
  type: 'boolean',
  default: false,
  describe: 'Print the result as JSON',
} as const;

export const OPEN_OPTION = {
  type: 'boolean',
  default: false,
  describe: 'Show the report in your browser',
} as const;

export const JOBS_OPTION = {
  type: 'number',
  defaultDescription: 'one per core, if memory allows',
  describe: 'Number of parallel runs in the simulator',
} as const;

/** `yargs.usageConfiguration`, which the type definitions lack. */
interface Configurable<T> {
  usageConfiguration(configuration: { readonly 'hide-types': boolean }): Argv<T>;
}

/** Starts a command's help page with what the command does and an example. */
export function introduce<T>(yargs: Argv<T>, { usage, about, example }: Introduction): Argv<T> {
  const text = `Usage: $0 ${usage}\n\n${about}\n\nExample: ${forReader.command(...example)}`;
  // The column for types and defaults would take half of a narrow terminal. `describeOptions`
  // replaces it.
  const configurable = yargs.usage(text) as unknown as Configurable<T>;
  return configurable.usageConfiguration({ 'hide-types': true });
}

/**
 * Adds the defaults of options to their descriptions, and lists the options above the global ones.
 * A flag is off by default, which needs no mention.
 */
export function describeOptions<T extends Readonly<Record<string, Options>>>(
  options: T,
  group = 'Options:',
): T {
  const entries = Object.entries<Options>(options).map(([name, option]) => {
    const value = option.defaultDescription ?? option.default;
    const hasDefault = value !== undefined && value !== false;
    const describe = hasDefault ? `${option.describe} (default: ${value})` : option.describe;
    const takesValue = option.type !== 'boolean' && option.nargs === undefined;
    return [name, { ...option, describe, group, ...(takesValue && { requiresArg: true }) }];
  });
  return Object.fromEntries(entries) as T;
}

/** Makes options apply to a command, but not to its subcommands, such as `nightly merge`. */
export function onlyHere(options: Readonly<Record<string, Options>>): Record<string, Options> {
  const entries = Object.entries(options).map(([name, option]) => [
    name,
    { ...option, global: false },
  ]);
  return Object.fromEntries(entries);
}

/** A titled list for the end of a help page. yargs wraps what follows a tab below itself. */
export function listing(title: string, entries: readonly (readonly [string, string])[]): string {
  return [`${title}:`, ...entries.map(([name, text]) => `  ${name}  \t${text}`)].join('\n');
}
