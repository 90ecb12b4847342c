import { existsSync, realpathSync } from 'node:fs';
import { isIP } from 'node:net';
import { dirname, resolve } from 'node:path';
import type { OwnCopy, PublishedPort } from '../../../contract/cluster-description.ts';
import type { ComposeTool } from '../engine/compose-tool.ts';
import { docker, tryDocker } from '../engine/docker-cli.ts';
import { RUN_LABEL } from '../engine/names.ts';
import { type PortMapping, type Project, readProject } from '../project/read-project.ts';
import { describeServices } from './describe-services.ts';

/** `[[address:]published:]target[/protocol]` */
const SHORT_FORM = /^(?:(?:\[?(.*?)\]?:)?([\d-]*):)?([\d-]+)(?:\/(\w+))?$/;

/**
 * Finds the user's own copy: by its files, by their override file, and as it runs now.
 *
 * @param project as the compose tool has resolved these files with this environment
 * @throws HarnessError if the engine fails
 */
export async function findOwnCopy(
  tool: ComposeTool,
  files: readonly string[],
  environment: Readonly<Record<string, string>>,
  project: Project,
): Promise<OwnCopy> {
  const [composeFile = ''] = files;
  const override = findOverrideFile(composeFile);
  // If the tool refuses these files, the user has no such copy.
  const usual =
    override === null || files.includes(override)
      ? []
      : await readProject(tool, [composeFile, override], environment).catch(() => []);
  const written = [project, usual].flat();
  const running = await findRunningCopy(composeFile, project);
  const fixed = written.flatMap(describeServices).flatMap(({ addresses }) => addresses);
  return {
    ports: [...written.flatMap(listPublishedPorts), ...running.ports],
    addresses: [...new Set([...fixed, ...running.addresses])],
  };
}

/** The fixed ports that a project has on this machine. */
export function listPublishedPorts({ services }: Pick<Project, 'services'>): PublishedPort[] {
  return Object.entries(services).flatMap(([service, { ports = [] }]) =>
    ports.flatMap((mapping) => {
      const { host_ip: address, published, target, protocol = 'tcp' } = toLongForm(mapping);
      const targets = expandRange(target);
      return expandRange(published).map((port, i) => {
        return { address, port, protocol, service, target: targets[i] ?? targets[0] ?? 0 };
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
 * Asks Docker for the running containers of the user's own copy. They may have been started with
 * any further compose files, and Docker may have chosen their ports and addresses.
 */
async function findRunningCopy(composeFile: string, { services }: Project): Promise<OwnCopy> {
  const labels = ['service', 'project.working_dir', 'project.config_files']
    .map((name) => `com.docker.compose.${name}`)
    .concat(RUN_LABEL);
  const format = [...labels.map((name) => `{{.Label "${name}"}}`), '{{.Ports}}', '{{.ID}}'];
  const lines = (await docker(['ps', '--no-trunc', '--format', format.join('\t')])).split('\n');
  const isSame = (path: string, other: string) =>
    existsSync(path) && realpathSync(path) === realpathSync(other);
  const containers = lines.flatMap((line) => {
    const [service = '', folder = '', files = '', run, ports = '', id = ''] = line.split('\t');
    if (run !== '' || !Object.hasOwn(services, service)) return [];
    const isCopy =
      isSame(folder, dirname(composeFile)) ||
      files.split(',').some((file) => isSame(resolve(folder, file), composeFile));
    const published = ports.split(', ').filter((port) => port.includes('->'));
    return isCopy ? { id, service, ports: published.map((port) => port.replace('->', ':')) } : [];
  });
  return {
    ports: containers.flatMap(({ service, ports }) =>
      listPublishedPorts({ services: { [service]: { ports } } }),
    ),
    addresses: await listAddresses(containers.map(({ id }) => id)),
  };
}

/** A container that is gone meanwhile has none. */
async function listAddresses(containers: readonly string[]): Promise<readonly string[]> {
  if (containers.length === 0) return [];
  const format = '{{range .NetworkSettings.Networks}}{{.IPAddress}} {{.GlobalIPv6Address}} {{end}}';
  const { stdout } = await tryDocker(['inspect', '--format', format, ...containers]);
  return stdout.split(/\s+/).filter((address) => isIP(address) !== 0);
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
