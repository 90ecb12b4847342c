import { readFileSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { HarnessError, UsageError } from '../../../base/errors.ts';
import {
  describeServices,
  findDockerfile,
  listTargets,
} from '../../../runtimes/containers/description/describe-services.ts';
import type { NamedPort } from '../../../runtimes/containers/description/find-mentions.ts';
import {
  listServiceNames,
  readVariables,
  readWrittenProject,
} from '../../../runtimes/containers/description/read-written-project.ts';
import { findCompose } from '../../../runtimes/containers/engine/compose-tool.ts';
import { tryDocker } from '../../../runtimes/containers/engine/docker-cli.ts';
import { listBindMounts } from '../../../runtimes/containers/project/mounts.ts';
import {
  type Project,
  readProject,
  type Service,
} from '../../../runtimes/containers/project/read-project.ts';
import type { InspectedService } from './guess.ts';

const INSPECT_TIMEOUT_MS = 10_000;
const MAX_FILE_BYTES = 2 ** 20;
const SETTINGS_FILE = /\.(conf|cnf|cfg|ini|properties)$/;
/** Only at the start of a line, because an indented `port` may belong to any section. */
const PORT_SETTING = /^(?:listen_|client)?port[ \t=:]+(\d+)\s*$/gim;

/**
 * Describes the services of compose files, in the order in which they were written. It uses the
 * compose tool and the images of this machine if it can, and neither pulls nor starts anything.
 *
 * @param warn is told if the files had to be read without the compose tool
 * @throws UsageError if a file is not YAML, has no services, or needs a compose tool that is
 *   missing
 */
export async function readServices(
  files: readonly string[],
  warn: (warning: string) => void,
): Promise<readonly InspectedService[]> {
  const project = await readAllServices(files, warn);
  const images = new Set(Object.values(project.services).flatMap(({ image }) => image ?? []));
  const imagePorts = new Map(
    await Promise.all(
      [...images].map(async (image) => [image, await inspectPorts(image)] as const),
    ),
  );
  const profiles = readVariables(dirname(files[0] ?? '.')).COMPOSE_PROFILES?.split(',') ?? [];
  return describeServices(project).map((described) => {
    const service = project.services[described.name] ?? {};
    const own = [service.profiles ?? []].flat();
    return {
      ...described,
      namedPorts: [...described.namedPorts, ...readConfiguredPorts(service)],
      imagePorts: [...readDockerfilePorts(service), ...(imagePorts.get(service.image ?? '') ?? [])],
      isActive:
        own.length === 0 || profiles.some((profile) => profile === '*' || own.includes(profile)),
    };
  });
}

async function readAllServices(
  files: readonly string[],
  warn: (warning: string) => void,
): Promise<Project> {
  const isComplete = listServiceNames(files) !== null;
  const written = readWrittenProject(files);
  try {
    const project = await readProject(await findCompose(), files, {});
    // The tool sorts the services, and drops those of inactive profiles.
    return { ...project, services: { ...written.services, ...project.services } };
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof HarnessError)) throw error;
    if (!isComplete) {
      throw new UsageError(
        `${files[0]} includes other files. Merge them into one first: docker compose config > all.yaml`,
      );
    }
    warn(`init read the file as it is written, but runs need Compose to read it: ${error.message}`);
    return written;
  }
}

/** The ports that an image exposes, if it is on this machine. */
async function inspectPorts(image: string): Promise<readonly number[]> {
  const format = '{{range $port, $_ := .Config.ExposedPorts}}{{$port}} {{end}}';
  const result = await tryDocker(['image', 'inspect', '--format', format, '--', image], {
    timeoutMs: INSPECT_TIMEOUT_MS,
  }).catch(() => null);
  return result?.ok ? listTargets(result.stdout.trim().split(' ')) : [];
}

/** The ports that the stage to be built exposes. */
function readDockerfilePorts(service: Service): readonly number[] {
  const stages = readSmallFile(findDockerfile(service) ?? '').split(/^(?=\s*FROM\s)/im);
  const findName = (stage: string) => /^\s*FROM\s.*\sAS\s+(\S+)/i.exec(stage)?.[1];
  const target = service.build?.target;
  const stage =
    stages.findLast((candidate) => target === undefined || findName(candidate) === target) ?? '';
  const lines = [...stage.matchAll(/^\s*EXPOSE\s+(.*)/gim)];
  return listTargets(lines.flatMap(([, ports = '']) => ports.trim().split(/\s+/)));
}

/** From lines such as `port 7001` in the settings that a service mounts. */
function readConfiguredPorts(service: Service): readonly NamedPort[] {
  const files = listBindMounts(service)
    .map(({ path }) => path)
    .filter((file) => SETTINGS_FILE.test(file));
  const lines = files.flatMap((file) => [...readSmallFile(file).matchAll(PORT_SETTING)]);
  return listTargets(lines.map(([, port = '']) => port)).map((port) => ({ port, label: 'port' }));
}

/** Empty if the file cannot be read. It is only a hint. */
function readSmallFile(path: string): string {
  try {
    const stats = statSync(path);
    return stats.isFile() && stats.size <= MAX_FILE_BYTES ? readFileSync(path, 'utf8') : '';
  } catch {
    return '';
  }
}
