import { posix } from 'node:path';
import type { Container, Pod } from '../api/resources.ts';
import { findKillingProbe, isDeletion, type PodHook } from '../hooks.ts';

/** Where the store in one pod was seen to write. */
export interface StoreFiles {
  readonly pod: Pod;
  readonly container: Container;
  /** One file for each place. */
  readonly files: readonly WrittenFile[];
  /** Why the search failed, if it did. */
  readonly problem?: string;
}

/** A file that a store writes, and what holds it. */
export interface WrittenFile {
  readonly path: string;
  /** Missing for the container's own file system. */
  readonly volume?: string;
  readonly isClaim: boolean;
}

/** They hold no data of a store. Kubernetes itself writes some of them. */
const NO_DATA = /^\/(dev|proc|sys)\/|^\/memfd:| \(deleted\)$|\/hsperfdata_/;

/** The paths at which a container has mounted its PersistentVolumeClaims. */
export function listClaimPaths({ spec }: Pod, { volumeMounts = [] }: Container): readonly string[] {
  return volumeMounts
    .filter(({ name }) =>
      spec.volumes?.some((volume) => volume.name === name && volume.persistentVolumeClaim),
    )
    .map(({ mountPath = '' }) => posix.resolve('/', mountPath));
}

/** The `emptyDir`s to which a container can write, such as `tmp at /tmp`. */
export function listEmptyDirs({ spec }: Pod, { volumeMounts = [] }: Container): readonly string[] {
  return volumeMounts
    .filter(
      ({ name, readOnly }) =>
        !readOnly && spec.volumes?.some((volume) => volume.name === name && volume.emptyDir),
    )
    .map(({ name, mountPath }) => `${name} at ${mountPath}`);
}

/**
 * Reads the output of `makeSearch`. A mount that the pod does not declare ends with its container.
 */
export function parseFiles(output: string, pod: Pod, container: Container): readonly WrittenFile[] {
  const listPaths = (word: string) =>
    output
      .split('\n')
      .flatMap((line) => (line.startsWith(`${word} /`) ? line.slice(word.length + 1) : []));
  const mounts = listPaths('mount').sort((a, b) => b.length - a.length);
  const claims = listClaimPaths(pod, container);
  const files = listPaths('file')
    .filter((path) => !NO_DATA.test(path))
    .map((path): WrittenFile => {
      const point = mounts.find((mount) => `${path}/`.startsWith(`${mount}/`)) ?? '/';
      const volume = container.volumeMounts?.find(
        ({ mountPath = '' }) => posix.resolve('/', mountPath) === point,
      )?.name;
      return { path, ...(volume && { volume }), isClaim: claims.includes(point) };
    });
  return files.filter(({ volume }, i) => files.findIndex((file) => file.volume === volume) === i);
}

/**
 * Whether a kind of fault could remove files of this container, so that they must be found first.
 */
export function canLoseFiles(kind: string, container: Container): boolean {
  if (isDeletion(kind)) return true;
  const isReadOnly = container.securityContext?.readOnlyRootFilesystem === true;
  return findKillingProbe(container) !== undefined && !isReadOnly;
}

/**
 * What a kind of fault could lose. A deleted pod keeps only its claims. A container that the
 * kubelet restarts keeps all volumes, but not its own file system.
 */
export function listLosses(kind: string, found: StoreFiles): readonly PodHook[] {
  const { pod, container, files, problem } = found;
  if (!canLoseFiles(kind, container)) return [];
  const { name } = pod.metadata;
  const unknown = (why: string) => [
    { name: `${container.name}/unknownFiles`, risk: `could be lost: ${why}` },
  ];
  if (problem !== undefined) return unknown(`the search in ${name} failed (${problem})`);
  const lost = files
    .filter(({ volume, isClaim }) => (isDeletion(kind) ? !isClaim : volume === undefined))
    .map((file) => ({
      name: file.volume === undefined ? `${container.name}/files` : `volumes/${file.volume}`,
      risk: `would be lost: ${name} writes ${describeFile(file)}`,
    }));
  if (!isDeletion(kind) || files.some(({ isClaim }) => isClaim)) return lost;
  return [...lost, ...unknown(`${name} was not seen to write to a PersistentVolumeClaim`)];
}

/** `/data/wal, in the claim 'data'`. */
export function describeFile({ path, volume, isClaim }: WrittenFile): string {
  if (volume === undefined) return `${path}, in the container's own file system`;
  return `${path}, in ${isClaim ? `the claim '${volume}'` : `the volume '${volume}', which is no claim`}`;
}
