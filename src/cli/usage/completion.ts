import type { ArgumentsCamelCase, Argv } from 'yargs';

/** With this argument and the whole command line after it, the shell asks for completions. */
const REQUEST = '--get-yargs-completions';

/** Commands whose arguments are files or folders. The shell completes those if we offer nothing. */
const TAKES_PATHS: ReadonlySet<unknown> = new Set(['check', 'report', 'print', 'verify', 'merge']);

export function isCompletion(args: readonly string[]): boolean {
  return args[0] === REQUEST;
}

/** For `--reads=l`, bash passes three words. */
export function withoutEqualSigns(args: readonly string[]): readonly string[] {
  return isCompletion(args) ? args.filter((word) => word !== '=') : args;
}

/** The values of options whose values yargs does not know; null for other options. */
export async function valuesFor(args: readonly string[]): Promise<readonly string[] | null> {
  const [previous, current = ''] = args.slice(-2);
  if (previous === '--faults') return await faultLists(current);
  if (previous === '--model' && args.includes('check')) {
    return (await import('../../../checker/formats/files/options.ts')).MODEL_NAMES;
  }
  if (previous !== '--scenario') return null;
  const { scenarioNames } = await import('../../nemesis/scenario/named-scenarios.ts');
  return [...scenarioNames()];
}

/** The lists that `partition,cr` can become. Its last kind of fault is incomplete. */
async function faultLists(current: string): Promise<readonly string[]> {
  const { faultKinds } = await import('../../nemesis/kinds.ts');
  const chosen = current.split(',').slice(0, -1);
  const others = faultKinds.filter((kind) => !chosen.includes(kind));
  return others.map((kind) => [...chosen, kind].join(','));
}

/** The part of yargs that its type definitions lack. */
interface WithOptions {
  getOptions(): {
    readonly boolean: readonly string[];
    readonly choices: Readonly<Record<string, unknown>>;
  };
}

/** Offers nothing where a file, a folder or a free value belongs, and leaves the rest to yargs. */
export function completeWith(parser: Argv, args: readonly string[]): void {
  const complete = (
    current: string,
    { _: words }: ArgumentsCamelCase,
    completeByYargs: (onDone: (error: Error | null, completions?: string[]) => void) => void,
    done: (completions: string[]) => void,
  ): void => {
    completeByYargs((_, completions = []) => {
      const { boolean, choices } = (parser as unknown as WithOptions).getOptions();
      const option = /^--(.+)$/.exec(args.at(-2) ?? '')?.[1];
      const hasValue = option !== undefined && !boolean.includes(option);
      const isFree = hasValue ? !(option in choices) : words.some((word) => TAKES_PATHS.has(word));
      done(current === '' && isFree ? [] : completions);
    });
  };
  // completion.ts prints the script. This name cannot be typed, so yargs never prints it.
  parser.completion('--completion', false, complete);
}
