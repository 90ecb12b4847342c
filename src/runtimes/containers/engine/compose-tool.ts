import { forReader } from '../../../base/command-line.ts';
import { HarnessError } from '../../../base/errors.ts';
import {
  type CommandOptions,
  type CommandResult,
  lastLine,
  MissingProgramError,
  PrerequisiteError,
  tryCommand,
} from './docker-cli.ts';

/** Docker's compose plugin, or the older `docker-compose`. */
export interface ComposeTool {
  readonly file: string;
  readonly args: readonly string[];
  readonly version: string;
}

const CANDIDATES: readonly { readonly file: string; readonly args: readonly string[] }[] = [
  { file: 'docker', args: ['compose'] },
  { file: 'docker-compose', args: [] },
];

/**
 * Finds the compose tool of this machine. Prefers the plugin.
 *
 * @throws HarnessError that says how to install one, if there is none
 */
export async function findCompose(): Promise<ComposeTool> {
  for (const { file, args } of CANDIDATES) {
    const found = await tryCommand(file, [...args, 'version', '--short']).catch((error) => {
      if (error instanceof MissingProgramError) return null;
      throw error;
    });
    const version = found?.ok ? found.stdout.trim() : '';
    // Without the plugin, some versions of docker print their help instead of an error.
    // A version need not be a number: a build from source calls itself `dev`.
    if (/^(v?\d+\.\d|\S+$)/.test(version)) return { file, args, version };
  }
  throw new PrerequisiteError(
    "there is neither 'docker compose' nor 'docker-compose'",
    'install one (on Debian: apt-get install docker-compose)',
  );
}

/**
 * Runs the tool on a compose file.
 *
 * @throws HarnessError with the tool's last message, if it fails
 */
export async function compose(
  tool: ComposeTool,
  project: string,
  file: string,
  args: readonly string[],
  options: CommandOptions = {},
): Promise<void> {
  const all = [...tool.args, '--project-name', project, '--file', file, ...args];
  const result = await tryCommand(tool.file, all, options);
  if (result.ok) return;
  const poolsEmpty = /non-overlapping IPv4 address pool|predefined address pools/.test(
    result.stderr,
  );
  if (poolsEmpty) {
    throw new HarnessError(
      'Docker has no addresses left for another network; remove unused networks with: ' +
        `${forReader.command('clean')}; docker network prune`,
    );
  }
  throw new HarnessError(`'${tool.file} ${args[0] ?? ''}' failed: ${reason(result)}`);
}

/** The last line of docker-compose 1.29 does not say what went wrong, but its `ERROR:` lines do. */
function reason(result: CommandResult): string {
  const errors = result.stderr.split('\n').filter((line) => line.startsWith('ERROR: '));
  return errors.at(-1)?.replace('ERROR: ', '') ?? lastLine(result);
}
