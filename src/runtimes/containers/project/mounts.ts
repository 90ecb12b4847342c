import { realpathSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import type { NodeId } from '../../../contract/system.ts';
import type { NodeVolume } from '../disks.ts';
import { unescapeDollars } from '../engine/names.ts';
import type { ComposeFile } from './check-services.ts';
import type { Mount, Project, Service } from './read-project.ts';

/** What is mounted. A volume without a source is new for each container. */
interface ParsedMount {
  readonly kind: 'folder' | 'volume' | 'empty' | 'unknown';
  readonly source: string | undefined;
  readonly target: string | undefined;
  readonly isReadOnly: boolean;
}

/** A volume that replaces bind mounts, and who mounts what of it. */
interface CopyUse {
  readonly volume: string;
  readonly services: readonly string[];
  readonly parts: readonly string[];
}

/**
 * A service with access to such a socket can stop and remove any container, also through a
 * read-only mount.
 */
const ENGINE_SOCKET = /\/(?:docker|podman|containerd)\.sock$/;
/** The folders that usually hold one. */
const SOCKET_FOLDERS = ['/', '/run', '/var', '/var/run', '/run/containerd', '/run/podman'];
/** What is in these is the state of this machine, which no copy can stand for. */
const KERNEL_FOLDER = /^\/(?:dev(?!\/shm(?:\/|$))|proc|sys)(?:\/|$)/;
/** Mounts that are empty at the start, or cannot be written to. */
const EMPTY_TYPES = ['tmpfs', 'image'];

/**
 * Refuses mounts through which a service could change real data, and volumes that nodes share.
 * Files and folders are safe, because a run replaces them by copies and views.
 *
 * @throws UsageError with line and fix
 */
export function checkMounts(project: Project, nodes: readonly string[], file: ComposeFile): void {
  for (const [name, service] of Object.entries(project.services)) {
    for (const mount of (service.volumes ?? []).map(parseMount)) {
      const problem = findProblem(project, name, mount);
      if (problem !== null) throw file.error(['services', name, 'volumes'], problem);
    }
  }
  checkSecretFiles(project, file);
  const owners = new Map<string, string>();
  for (const node of nodes) {
    for (const { kind, source, isReadOnly } of (project.services[node]?.volumes ?? []).map(
      parseMount,
    )) {
      if (kind !== 'volume' || source === undefined || isReadOnly) continue;
      const other = owners.get(source);
      if (other !== undefined && other !== node) {
        const shared = `${other} and ${node} share the volume '${source}'`;
        const message = `${shared}. Give each node its own volume. If they only read it, add ':ro' to the mounts.`;
        throw file.error(['services', node, 'volumes'], message);
      }
      owners.set(source, node);
    }
  }
}

/** Compose mounts the originals of these. */
function checkSecretFiles(project: Project, file: ComposeFile): void {
  for (const section of ['secrets', 'configs']) {
    for (const [name, entry] of Object.entries(project[section] ?? {})) {
      const path = unescapeDollars(String(entry?.file ?? ''));
      const kind = classifyPath(path);
      if (kind !== 'socket' && kind !== 'folder') continue;
      const folder = `${path} is a folder, in which a socket may lead to your own store. Mount it under 'volumes' instead.`;
      throw file.error(
        [section, name],
        kind === 'socket' ? explainSocket('a service', path) : folder,
      );
    }
  }
}

/**
 * The volumes in which nodes keep their data.
 *
 * @param nodes service names by node
 * @param copies the volumes that replace bind mounts. One counts if a single node mounts all of it
 * @throws UsageError with line and fix, if a node has none, or does not have it for itself
 */
export function findNodeVolumes(
  { services }: Project,
  nodes: ReadonlyMap<NodeId, string>,
  file: ComposeFile,
  copies: readonly CopyUse[] = [],
): NodeVolume[] {
  const mounted = Object.entries(services).flatMap(([service, { volumes = [] }]) =>
    volumes.map(parseMount).flatMap(({ kind, source, isReadOnly }) => {
      return kind === 'volume' && source !== undefined ? [{ service, source, isReadOnly }] : [];
    }),
  );
  return [...nodes].flatMap(([node, name]) => {
    const written = mounted.filter(({ service, isReadOnly }) => service === name && !isReadOnly);
    const copied = copies.filter((copy) => copy.parts.length === 0 && `${copy.services}` === name);
    const own = [
      ...new Set(written.map(({ source }) => source)),
      ...copied.map((use) => use.volume),
    ];
    if (own.length === 0) {
      const fix = `Mount a volume, or a folder that no other service mounts, where ${name} keeps its data, such as ${name}-data:/data. If it has none, give it a role with 'disk: false'.`;
      throw file.error(['services', name], `a power cut needs to know the data of ${name}. ${fix}`);
    }
    return own.map((volume) => {
      // Even a read-only mount would keep the disk from starting again.
      const other = mounted.find(({ service, source }) => source === volume && service !== name);
      if (other === undefined) return { node, volume };
      const problem = `${other.service} uses the volume '${volume}' of ${name} too, and would lose power with it`;
      throw file.error(
        ['services', other.service, 'volumes'],
        `${problem}. Remove it there, even if it is read-only.`,
      );
    });
  });
}

function findProblem(project: Project, service: string, mount: ParsedMount): string | null {
  const { kind, source = '', isReadOnly } = mount;
  if (kind === 'folder' && (ENGINE_SOCKET.test(source) || SOCKET_FOLDERS.includes(source))) {
    return `${service} can control Docker through ${source}, and with it other projects. Remove this mount.`;
  }
  const found = kind === 'folder' ? classifyPath(unescapeDollars(source)) : null;
  if (found === 'socket') return explainSocket(service, source);
  if (kind === 'folder' && source === '/dev') {
    return `${service} can write to /dev, whose devices and sockets work even through a read-only mount. Mount only the devices that it needs.`;
  }
  if (isReadOnly || kind === 'empty') return null;
  const readOnly = `If ${service} only reads it, add ':ro' to the mount.`;
  if (kind === 'folder') {
    if (found !== 'kernel') return null;
    return `${service} can write to ${source}, which is a device or a part of the kernel, and so cannot be copied. Remove this mount. ${readOnly}`;
  }
  if (kind === 'volume' && !isStoredElsewhere(project, source)) return null;
  return (
    `${service} can write to the volume '${source}', which exists outside of this project and may hold ` +
    `real data. Remove 'external' and 'driver_opts' from it, so that each run gets an empty one. ${readOnly}`
  );
}

/** Why a socket or a FIFO cannot be mounted, and what to do. */
export function explainSocket(service: string, path: string): string {
  return (
    `${service} can write to ${path}, which is a socket or a FIFO, and may lead to your own store even if it is read-only. ` +
    'Remove this mount. If the program behind it is needed, make that a service, and mount the same folder in both.'
  );
}

/**
 * A path that is missing, or that this user cannot see, is left to the containers that replace it.
 */
function classifyPath(path: string): 'file' | 'folder' | 'socket' | 'kernel' | 'unknown' {
  try {
    const stat = statSync(path);
    if (stat.isSocket() || stat.isFIFO()) return 'socket';
    if (isKernelPath(path) || isKernelPath(realpathSync(path))) return 'kernel';
    if (stat.isDirectory()) return 'folder';
    return stat.isFile() ? 'file' : 'kernel';
  } catch {
    return isKernelPath(path) ? 'kernel' : 'unknown';
  }
}

export function isKernelPath(path: string): boolean {
  return KERNEL_FOLDER.test(path);
}

/**
 * Whether Docker would change the SELinux label of the source, which it does for read-only mounts
 * too.
 */
export function isRelabelled(mount: Mount): boolean {
  if (typeof mount !== 'string') return Boolean(mount.bind?.selinux);
  return (mount.split(':')[2] ?? '').toLowerCase().split(',').includes('z');
}

/** The files and folders of this machine that a service mounts. */
export function listBindMounts({
  volumes = [],
}: Service): readonly { readonly path: string; readonly isReadOnly: boolean }[] {
  return volumes
    .map(parseMount)
    .flatMap(({ kind, source: path = '', isReadOnly }) =>
      kind === 'folder' ? { path, isReadOnly } : [],
    );
}

/** Whether a named volume may hold data from before the run. */
export function isStoredElsewhere(project: Project, name: string): boolean {
  const { external, driver = 'local', driver_opts: options = {} } = project.volumes[name] ?? {};
  if (external) return true;
  // The options of other drivers may name a server or a folder.
  if (driver !== 'local') return Object.keys(options).length > 0;
  return options.device !== undefined && options.type !== 'tmpfs';
}

/** Reads a mount in the form of either compose tool. */
export function parseMount(mount: Mount): ParsedMount {
  if (typeof mount !== 'string') {
    const { type, source, target, read_only: isReadOnly = false, bind } = mount;
    if (EMPTY_TYPES.includes(type)) return { kind: 'empty', source, target, isReadOnly };
    if (type === 'volume') return { kind: 'volume', source, target, isReadOnly };
    if (type !== 'bind') return { kind: 'unknown', source, target, isReadOnly };
    // Otherwise, other disks that are mounted below the folder stay writable.
    const isAllReadOnly = isReadOnly && bind?.recursive !== 'writable';
    return { kind: 'folder', source: normalize(source), target, isReadOnly: isAllReadOnly };
  }
  const [first = '', target, mode = ''] = mount.split(':');
  if (target === undefined)
    return { kind: 'volume', source: undefined, target: first, isReadOnly: false };
  const isReadOnly = mode.split(',').includes('ro');
  if (!first.startsWith('/')) return { kind: 'volume', source: first, target, isReadOnly };
  return { kind: 'folder', source: normalize(first), target, isReadOnly };
}

/** Without a slash at the end. */
export function normalize(folder = ''): string {
  return posix.join('/', folder, '.');
}
