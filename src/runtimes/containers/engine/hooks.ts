import { tryDocker } from './docker-cli.ts';
import { unescapeDollars } from './names.ts';

/** A hook may take as long as a start or a stop. */
const HOOK_TIMEOUT_MS = 300_000;

/** A command that Compose runs in a container after its start, or before its stop. */
export interface ServiceHook {
  readonly command: readonly string[];
  readonly user?: string | undefined;
  readonly privileged?: boolean | undefined;
  readonly working_dir?: string | undefined;
  readonly environment?: Readonly<Record<string, string | null>> | undefined;
}

/** The hooks of one service. */
export interface Hooks {
  readonly post_start?: readonly ServiceHook[] | undefined;
  readonly pre_stop?: readonly ServiceHook[] | undefined;
}

/**
 * Runs hooks one after the other, until one fails. That is no error of the run: a fault may keep a
 * hook from reaching other nodes, or end its container.
 */
export async function runHooks(
  container: string,
  hooks: readonly ServiceHook[] = [],
): Promise<void> {
  for (const { command, user, privileged, working_dir: folder, environment = {} } of hooks) {
    const variables = Object.entries(environment).filter(([, value]) => value !== null);
    const options = [
      ...(user === undefined ? [] : ['--user', user]),
      ...(privileged === true ? ['--privileged'] : []),
      ...(folder === undefined ? [] : ['--workdir', folder]),
      ...variables.flatMap(([name, value]) => ['--env', `${name}=${value}`]),
    ];
    const args = ['exec', ...options, container, ...command].map(unescapeDollars);
    const result = await tryDocker(args, { timeoutMs: HOOK_TIMEOUT_MS }).catch(() => null);
    if (result?.ok !== true) return;
  }
}
