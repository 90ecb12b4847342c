import { docker } from '../engine/docker-cli.ts';
import { escapeDollars } from '../engine/names.ts';
import { LISTEN } from '../listener.ts';
import type { Service, ServiceCommand } from './read-project.ts';

/** What an image runs by default, as Docker reports it. */
export interface ImageCommand {
  readonly Entrypoint?: readonly string[] | null;
  readonly Cmd?: readonly string[] | null;
  readonly Env?: readonly string[] | null;
  /** By path. */
  readonly Volumes?: Readonly<Record<string, unknown>> | null;
}

/**
 * Reads the entrypoint and the command of each service's image.
 *
 * @throws HarnessError if an image is missing
 */
export async function readImageCommands(
  images: readonly (readonly [service: string, image: string])[],
): Promise<ReadonlyMap<string, ImageCommand>> {
  const names = images.map(([, image]) => image);
  const output = await docker(['image', 'inspect', '--format', '{{json .Config}}', ...names]);
  const configs = output.split('\n').map((line) => JSON.parse(line) as ImageCommand);
  return new Map(images.map(([service], i) => [service, configs[i] ?? {}]));
}

/**
 * The compose keys that start a service's own command through launchers. Docker drops
 * the image's command if a service has an entrypoint, so this may have to repeat it. The listener
 * for crash points also needs a capability: see `docker/points/rights.h`.
 *
 * @param launchers each of them starts the next
 */
export function prefixLauncher(
  service: Service,
  { Entrypoint, Cmd }: ImageCommand,
  launchers: readonly string[],
): {
  readonly entrypoint: ServiceCommand;
  readonly command: ServiceCommand;
  readonly cap_add?: readonly string[];
} {
  const added = (service.cap_add ?? []) as readonly string[];
  const hasPtrace =
    service.privileged === true || added.some((name) => /^(ALL|(CAP_)?SYS_PTRACE)$/i.test(name));
  const words = launchers.flatMap((launcher) =>
    launcher === LISTEN && hasPtrace ? [launcher, '--keep-ptrace'] : launcher,
  );
  const entrypoint = service.entrypoint ?? (Entrypoint ?? []).map(escapeDollars);
  const defaultCommand = service.entrypoint?.length ? [] : (Cmd ?? []).map(escapeDollars);
  return {
    ...(launchers.includes(LISTEN) && !hasPtrace && { cap_add: [...added, 'SYS_PTRACE'] }),
    entrypoint:
      typeof entrypoint === 'string'
        ? [...words, entrypoint].join(' ')
        : // For Docker, [''] means no entrypoint.
          [...words, ...(entrypoint.join(' ') === '' ? [] : entrypoint)],
    command: service.command?.length ? service.command : defaultCommand,
  };
}
