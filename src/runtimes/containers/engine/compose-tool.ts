import { forReader } from '../../../base/command-line.ts';
import { HarnessError } from '../../../base/errors.ts';
import { maskKnownSecrets } from '../../../base/secrets/known-secrets.ts';
import {
  type CommandOptions,
  type CommandResult,
  lastLine,
  MissingProgramError,
  PrerequisiteError,
  tryCommand,
  tryDocker,
} from './docker-cli.ts';
import { findFix } from './fixes.ts';

/** Docker's compose plugin, or the older `docker-compose`. */
export interface ComposeTool {
  readonly file: string;
  readonly args: readonly string[];
  readonly version: string;
}

/** `docker-compose` 1.29 asks the engine for version 1.38 of its API. */
const OLD_TOOL_API = 38;

const CANDIDATES: readonly { readonly file: string; readonly args: readonly string[] }[] = [
  { file: 'docker', args: ['compose'] },
  { file: 'docker-compose', args: [] },
];

/** By the `PATH` on which they were found. Each question takes up to a second. */
const foundTools = new Map<string | undefined, ComposeTool>();

/**
 * Finds the compose tool of this machine. Prefers the plugin.
 *
 * @throws HarnessError that says how to install one, if there is none that the engine accepts
 */
export async function findCompose(): Promise<ComposeTool> {
  const known = foundTools.get(process.env.PATH);
  if (known !== undefined) return known;
  let problem = "there is neither 'docker compose' nor 'docker-compose'";
  for (const { file, args } of CANDIDATES) {
    const found = await tryCommand(file, [...args, 'version', '--short']).catch((error) => {
      if (error instanceof MissingProgramError) return null;
      throw error;
    });
    if (found?.ok === false && args.length === 0)
      problem = `there is no 'docker compose', and '${file}' fails (${lastLine(found)})`;
    const version = found?.ok ? found.stdout.trim() : '';
    // Without the plugin, some versions of docker print their help instead of an error.
    // A version need not be a number: a build from source calls itself `dev`.
    if (!/^(v?\d+\.\d|\S+$)/.test(version)) continue;
    const tool = { file, args, version };
    if (isOldTool(tool)) await requireOldApi(tool);
    foundTools.set(process.env.PATH, tool);
    return tool;
  }
  throw new PrerequisiteError(problem, 'install Compose', findFix('installCompose'));
}

/** Whether it is version 1, which was written in Python. */
export function isOldTool({ version }: ComposeTool): boolean {
  return /^v?1\./.test(version);
}

async function requireOldApi({ file, version }: ComposeTool): Promise<void> {
  if (process.env.COMPOSE_API_VERSION !== undefined) return;
  const format = ['--format', '{{.Server.MinAPIVersion}}'];
  const oldest = (await tryDocker(['version', ...format]).catch(() => null))?.stdout.trim() ?? '';
  if (!(Number(oldest.split('.')[1]) > OLD_TOOL_API)) return;
  throw new PrerequisiteError(
    `${file} ${version} is too old for this Docker engine, which needs API ${oldest}`,
    "install 'docker compose'",
    findFix('installCompose'),
  );
}

/**
 * Runs the tool on a compose file. With `-`, that is `options.input`.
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
  throw new HarnessError(
    `'${tool.file} ${args[0] ?? ''}' failed: ${maskKnownSecrets(reason(result))}`,
  );
}

/**
 * The last line of docker-compose 1.29 does not say what went wrong, but its `ERROR:` lines or the
 * builder do.
 */
function reason(result: CommandResult): string {
  const stderr = result.stderr.replace(/\n.* failed to build : Build failed\s*$/, '');
  const errors = stderr.split('\n').filter((line) => line.startsWith('ERROR: '));
  return errors.at(-1)?.replace('ERROR: ', '') ?? lastLine({ ...result, stderr });
}
