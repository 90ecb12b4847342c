import { realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { unescapeDollars } from '../engine/names.ts';
import { isKernelPath, isRelabelled, parseMount } from '../project/mounts.ts';
import type { Mount, Project } from '../project/read-project.ts';

/** A path of this machine that a run replaces by a volume, because a service could change it. */
export interface Copy {
  /** As the compose file has it. */
  readonly source: string;
  /** The same without symbolic links. */
  readonly realPath: string;
  readonly kind: 'folder' | 'file' | 'missing';
  /** The name of its volume in the run's project. A file is in it under the name `file`. */
  readonly volume: string;
  /** The services that mount it, or something in it. */
  readonly services: readonly string[];
  /** What they mount of it, as paths in the volume. The whole volume is not listed. */
  readonly parts: readonly string[];
  /**
   * Only if it stands in for a view: how Docker mounts the original, whose files may keep changing.
   */
  readonly viewMount?: string;
}

/**
 * Decides which bind mounts get a copy: those that can be written to, those whose path Docker would
 * have to create, and files that it would relabel. Mounts of the same path, or of one inside it,
 * share a copy, as they share the original under Compose.
 */
export function planCopies({ services }: Project): readonly Copy[] {
  const binds = Object.entries(services).flatMap(([service, { volumes = [] }]) =>
    volumes.flatMap((mount) => examineMount(mount) ?? []).map((bind) => ({ ...bind, service })),
  );
  const replaced = binds.filter(
    ({ isReadOnly, kind, mount, realPath }) =>
      !isReadOnly ||
      kind === 'missing' ||
      (kind === 'file' && isRelabelled(mount) && !isKernelPath(realPath)),
  );
  const outermost = replaced.filter(
    (bind) =>
      replaced.find((other) => other.realPath === bind.realPath) === bind &&
      !replaced.some(
        (other) => other.realPath !== bind.realPath && isWithin(other.realPath, bind.realPath),
      ),
  );
  return outermost.map(({ source, realPath, kind }, i) => {
    const inside = binds.filter((bind) => isWithin(realPath, bind.realPath));
    const parts = inside.map((bind) => findPart({ realPath, kind }, bind.realPath));
    return {
      source,
      realPath,
      kind,
      volume: `splitbrain-copy-${i + 1}`,
      services: [...new Set(inside.map(({ service }) => service))],
      parts: [...new Set(parts)].filter((part) => part !== ''),
    };
  });
}

/** Where Docker keeps the volume of a copy. */
export interface CopyVolume {
  readonly name: string;
  readonly mountPoint: string;
}

/**
 * The project with these copies in place of their originals. Engines before version 26 cannot mount
 * a part of a volume, so that is a bind mount into the volume's folder. No original is relabelled.
 */
export function mountCopies(project: Project, copies: readonly (Copy & CopyVolume)[]): Project {
  const replace = (mount: Mount): Mount => {
    const bind = examineMount(mount);
    if (bind === null) return mount;
    const copy = copies.find(({ realPath }) => isWithin(realPath, bind.realPath));
    const common = { target: bind.target, read_only: bind.isReadOnly };
    if (copy === undefined) {
      const { source } = parseMount(mount);
      return isRelabelled(mount) ? { type: 'bind', source, ...common } : mount;
    }
    const part = findPart(copy, bind.realPath);
    if (part !== '') return { type: 'bind', source: `${copy.mountPoint}/${part}`, ...common };
    // A bind mount hides what the image has there.
    return { type: 'volume', source: copy.volume, ...common, volume: { nocopy: true } };
  };
  const services = Object.entries(project.services).map(([name, service]) => [
    name,
    service.volumes ? { ...service, volumes: service.volumes.map(replace) } : service,
  ]);
  const volumes = copies.map(({ volume, name }) => [volume, { external: true, name }]);
  return {
    ...project,
    services: Object.fromEntries(services),
    volumes: { ...project.volumes, ...Object.fromEntries(volumes) },
  };
}

/** Whether a path is this folder, or in it. */
export function isWithin(folder: string, path: string): boolean {
  return `${path}${sep}`.startsWith(join(folder, sep));
}

/** Where the volume of a copy has this path. */
export function findPart(copy: Pick<Copy, 'realPath' | 'kind'>, realPath: string): string {
  return copy.kind === 'file' ? 'file' : relative(copy.realPath, realPath).replaceAll(sep, '/');
}

/** A bind mount, and what is at its source. */
interface Bind extends Pick<Copy, 'source' | 'realPath' | 'kind'> {
  readonly mount: Mount;
  readonly target: string | undefined;
  readonly isReadOnly: boolean;
}

/** Null unless it is a bind mount. */
export function examineMount(mount: Mount): Bind | null {
  const { kind, source: escaped = '', target, isReadOnly } = parseMount(mount);
  if (kind !== 'folder') return null;
  const source = unescapeDollars(escaped);
  return {
    mount,
    source,
    realPath: resolveLinks(source),
    kind: findKind(source),
    target,
    isReadOnly,
  };
}

/** Docker can enter a folder that this user cannot, so only a clear answer counts as missing. */
function findKind(path: string): Copy['kind'] {
  try {
    return statSync(path).isDirectory() ? 'folder' : 'file';
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT' ? 'missing' : 'folder';
  }
}

/** As far as the path exists. */
function resolveLinks(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    return dirname(path) === path ? path : join(resolveLinks(dirname(path)), basename(path));
  }
}
