/** What an upgrade may change in a compose project, and what must outlive a container. */
import { isDeepStrictEqual } from 'node:util';
import { UsageError } from '../../../base/errors.ts';
import { escapeDollars } from '../engine/names.ts';
import { parseMount } from '../project/mounts.ts';
import type { Project, Service } from '../project/read-project.ts';

/**
 * These keys concern only a node's own container. Its network and its mounts last for the whole
 * run.
 */
const RELEASE_KEYS = [
  'image',
  'build',
  'entrypoint',
  'command',
  'environment',
  'healthcheck',
  'user',
];

/** How the container of a node differs from its first one. */
export interface ContainerChanges {
  /** A release of the run's upgrade. */
  readonly release?: string;
  /** Added to its environment. */
  readonly variables?: Readonly<Record<string, string>>;
}

/**
 * Refuses a release to which new containers cannot move the nodes.
 *
 * @param name such as `version=1.5`
 * @throws UsageError if it changes no node, or more than a container
 */
export function checkRelease(
  first: Project,
  next: Project,
  nodes: readonly string[],
  name: string,
): void {
  const changes = nodes.flatMap((node) => {
    const [before = {}, after = {}] = [first.services[node], next.services[node]];
    return Object.keys({ ...before, ...after })
      .filter((key) => !isDeepStrictEqual(before[key], after[key]))
      .map((key) => ({ node, key }));
  });
  if (changes.length === 0) {
    throw new UsageError(
      `the upgrade to ${name} changes no node. Use the setting's variable in the compose file, such as in the tag of the image.`,
    );
  }
  const other = changes.find(({ key }) => !RELEASE_KEYS.includes(key));
  if (other === undefined) return;
  throw new UsageError(
    `the upgrade to ${name} changes '${other.key}' of ${other.node}. It may only change ${RELEASE_KEYS.join(', ')}.`,
  );
}

/** @throws UsageError if one of these nodes can write to no mount that outlives its container */
export function requireVolumes({ services }: Project, nodes: readonly string[]): void {
  for (const node of nodes) {
    const mounts = (services[node]?.volumes ?? []).map(parseMount);
    if (mounts.some(({ kind, isReadOnly }) => kind !== 'empty' && !isReadOnly)) continue;
    throw new UsageError(
      `an upgrade gives ${node} a new container, and it has no volume for its data. Mount one, such as ${node}-data:/data. If it has no data, give it a role with 'disk: false'.`,
    );
  }
}

/** The project in which one node runs as it does in `release`, on the mounts that it has. */
export function changeNode(
  project: Project,
  node: string,
  release: Project,
  variables: ContainerChanges['variables'] = {},
): Project {
  const next = release.services[node] ?? {};
  const added = Object.entries(variables).map(([name, value]) => [name, escapeDollars(value)]);
  const service: Service = {
    ...project.services[node],
    ...Object.fromEntries(RELEASE_KEYS.map((key) => [key, next[key]])),
    environment: { ...next.environment, ...Object.fromEntries(added) },
  };
  return { ...project, services: { ...project.services, [node]: service } };
}
