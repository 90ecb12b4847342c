import { posix } from 'node:path';
import { escapeDollars } from '../engine/names.ts';
import { isKernelPath, isStoredElsewhere, normalize, parseMount } from '../project/mounts.ts';
import type { Mount, Project, Volume } from '../project/read-project.ts';
import { type Copy, type CopyVolume, examineMount, findPart, isWithin } from './plan-copies.ts';

/**
 * A folder or volume of the user's that services only read. A read-only mount would still let them
 * use its sockets and FIFOs, so they get a volume that shows the same files.
 */
export interface MountView {
  /** The real path of the folder, or the key of the volume in the compose file. */
  readonly source: string;
  /** What the compose file says about the volume. Null for a folder. */
  readonly definition: Volume | null;
  /** The name of its volume in the run's project. */
  readonly volume: string;
  readonly services: readonly string[];
  /** The folders in it that Compose would create, because they are mounted too. */
  readonly missingParts: readonly string[];
}

/** A view that exists, with the name that its volume has in Docker. */
export interface MadeView extends MountView {
  readonly name: string;
}

/**
 * Decides which mounts of a checked project get a view: the read-only ones that no copy replaces.
 */
export function planViews(project: Project, copies: readonly Copy[]): readonly MountView[] {
  const uses = Object.entries(project.services).flatMap(([service, { volumes = [] }]) =>
    volumes.flatMap((mount) => {
      const source = findSource(project, copies, mount);
      return source === null ? [] : { source, service };
    }),
  );
  return [...new Set(uses.map(({ source }) => source))].map((source, i) => ({
    source,
    definition: project.volumes[source] ?? null,
    volume: `splitbrain-view-${i + 1}`,
    services: [...new Set(uses.flatMap((use) => (use.source === source ? use.service : [])))],
    missingParts: listCopiesIn(source, copies).flatMap(({ kind, part }) =>
      kind === 'missing' ? part : [],
    ),
  }));
}

/**
 * The project with these views in place of their originals. A path in a view that has a copy shows
 * that copy, so that services read what others write there.
 *
 * @param disks the volumes that can lose their power. Only their node sees them, because any other
 * mount would keep them from starting again
 */
export function mountViews(
  project: Project,
  views: readonly MadeView[],
  copies: readonly (Copy & CopyVolume)[],
  disks: ReadonlyMap<string, unknown>,
): Project {
  const replace = (service: string, mount: Mount, all: readonly Mount[]): readonly Mount[] => {
    const source = findSource(project, copies, mount);
    const view = views.find((made) => made.source === source);
    if (view === undefined) return [mount];
    const folder = normalize(parseMount(mount).target);
    const below = all
      .map((other) => normalize(parseMount(other).target))
      .filter((other) => other.startsWith(`${folder}/`));
    const inner = listCopiesIn(view.source, copies).flatMap((copy): Mount[] => {
      const target = posix.join(folder, escapeDollars(copy.part));
      if (below.some((other) => `${target}/`.startsWith(`${other}/`))) return [];
      if (disks.has(copy.volume)) {
        return copy.services.includes(service) ? [mountReadOnly(copy.volume, target)] : [];
      }
      const path = posix.join(copy.mountPoint, findPart(copy, copy.realPath));
      return [{ type: 'bind', source: path, target, read_only: true }];
    });
    const options = typeof mount === 'string' ? {} : mount.volume;
    return [mountReadOnly(view.volume, folder, options), ...inner];
  };
  const services = Object.entries(project.services).map(([name, service]) => {
    const volumes = service.volumes?.flatMap((mount, _, all) => replace(name, mount, all));
    return [name, volumes ? { ...service, volumes } : service];
  });
  const kept = Object.entries(project.volumes).filter(
    ([name]) => !views.some(({ source }) => source === name),
  );
  const added = views.map(({ volume, name }) => [volume, { external: true, name }]);
  return {
    ...project,
    services: Object.fromEntries(services),
    volumes: Object.fromEntries([...kept, ...added]),
  };
}

function mountReadOnly(source: string, target: string, options: object = {}): Mount {
  return { type: 'volume', source, target, read_only: true, volume: { ...options, nocopy: true } };
}

/** As `MountView.source`. Null if the mount needs no view. */
function findSource(project: Project, copies: readonly Copy[], mount: Mount): string | null {
  const { kind, source = '' } = parseMount(mount);
  if (kind === 'volume') return isStoredElsewhere(project, source) ? source : null;
  const bind = examineMount(mount);
  if (bind?.kind !== 'folder' || isKernelPath(bind.realPath)) return null;
  return copies.some(({ realPath }) => isWithin(realPath, bind.realPath)) ? null : bind.realPath;
}

/** Each with its path in that folder. */
function listCopiesIn<T extends Copy>(folder: string, copies: readonly T[]) {
  return copies
    .filter(({ realPath }) => isWithin(folder, realPath))
    .map((copy) => ({
      ...copy,
      part: findPart({ realPath: folder, kind: 'folder' }, copy.realPath),
    }));
}
