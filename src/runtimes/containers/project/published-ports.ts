import { existsSync, realpathSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { PublishedPort } from '../../../contract/client-factory.ts';
import { docker } from '../engine/docker-cli.ts';
import { RUN_LABEL } from '../engine/names.ts';
import type { PortMapping, Project } from './read-project.ts';

/** `[[address:]published:]target[/protocol]` */
const SHORT_FORM = /^(?:(?:\[?(.*?)\]?:)?([\d-]*):)?([\d-]+)(?:\/(\w+))?$/;

/** Services with the ports that they publish. */
export type PublishingServices = Pick<Project, 'services'>;

/** The fixed ports that the user's own copy of the project has on this machine. */
export function listPublishedPorts(
  { services }: PublishingServices,
  wanted = 'tcp',
): PublishedPort[] {
  return Object.entries(services).flatMap(([service, { ports = [] }]) =>
    ports.flatMap((mapping) => {
      const { host_ip: address, published, target, protocol = 'tcp' } = toLongForm(mapping);
      if (protocol !== wanted) return [];
      const targets = expandRange(target);
      return expandRange(published).map((port, i) => {
        return { address, port, service, target: targets[i] ?? targets[0] ?? 0 };
      });
    }),
  );
}

/** The file that Compose merges into this one unless it gets `--file`. Null if there is none. */
export function findOverrideFile(composeFile: string): string | null {
  const folder = dirname(composeFile);
  const names = ['compose', 'docker-compose'].flatMap((base) =>
    ['yaml', 'yml'].map((ending) => ({
      main: resolve(folder, `${base}.${ending}`),
      override: resolve(folder, `${base}.override.${ending}`),
    })),
  );
  if (!names.some(({ main }) => main === resolve(composeFile))) return null;
  return names.map(({ override }) => override).find((file) => existsSync(file)) ?? null;
}

/**
 * Asks Docker what the running containers of the user's own copy publish. They may have been started
 * with any further compose files, and Docker may have chosen their ports.
 *
 * @throws HarnessError if the engine fails
 */
export async function findRunningCopies(
  composeFile: string,
  { services }: PublishingServices,
): Promise<PublishingServices[]> {
  const labels = ['service', 'project.working_dir', 'project.config_files']
    .map((name) => `com.docker.compose.${name}`)
    .concat(RUN_LABEL);
  const format = [...labels.map((name) => `{{.Label "${name}"}}`), '{{.Ports}}'].join('\t');
  const lines = (await docker(['ps', '--no-trunc', '--format', format])).split('\n');
  const isSame = (one: string, other: string) =>
    existsSync(one) && realpathSync(one) === realpathSync(other);
  return lines.flatMap((line) => {
    const [service = '', folder = '', files = '', run, ports = ''] = line.split('\t');
    if (run !== '' || !Object.hasOwn(services, service)) return [];
    const isCopy =
      isSame(folder, dirname(composeFile)) ||
      files.split(',').some((file) => isSame(resolve(folder, file), composeFile));
    const published = ports.split(', ').filter((port) => port.includes('->'));
    const mappings = published.map((port) => port.replace('->', ':'));
    return isCopy ? [{ services: { [service]: { ports: mappings } } }] : [];
  });
}

function toLongForm(mapping: PortMapping): Exclude<PortMapping, string | number> {
  if (typeof mapping === 'object') return mapping;
  const [, address, published, target, protocol] = SHORT_FORM.exec(String(mapping)) ?? [];
  return { host_ip: address, published, target, protocol };
}

function expandRange(range: string | number = ''): readonly number[] {
  const [first = 0, last = first] = String(range).split('-').map(Number);
  return first > 0 ? Array.from({ length: last - first + 1 }, (_, i) => first + i) : [];
}
