import { escapeDollars } from '../engine/names.ts';
import type { ImageCommand } from './launcher.ts';
import { normalize, parseMount } from './mounts.ts';
import type { Mount, Project, Service } from './read-project.ts';

/**
 * Names the anonymous volumes of these nodes, and each `VOLUME` of their images. It means the same
 * to Compose, but only a named volume can get a disk, or pass to a new container.
 *
 * @param images by service
 */
export function nameVolumes(
  project: Project,
  nodes: readonly string[],
  images: ReadonlyMap<string, ImageCommand>,
): Project {
  const services = { ...project.services };
  const volumes = { ...project.volumes };
  for (const node of nodes) {
    const service = services[node] ?? {};
    const mounts = [...(service.volumes ?? []), ...listImageVolumes(service, images.get(node))];
    const named = mounts.map((mount, i): Mount => {
      const { kind, source, target } = parseMount(mount);
      if (kind !== 'volume' || source) return mount;
      const name = `splitbrain-data-${node}-${i + 1}`;
      volumes[name] = null;
      return { ...(typeof mount !== 'string' && mount), type: 'volume', source: name, target };
    });
    services[node] = { ...service, volumes: named };
  }
  return { ...project, services, volumes };
}

/** Docker creates none at a path where the service mounts something else. */
function listImageVolumes({ volumes = [], tmpfs }: Service, image: ImageCommand = {}): Mount[] {
  const taken = [
    ...volumes.map((mount) => parseMount(mount).target),
    ...[tmpfs ?? []].flat().map((mount) => String(mount).split(':')[0]),
  ].map(normalize);
  const paths = new Set(
    Object.keys(image.Volumes ?? {})
      .map(escapeDollars)
      .map(normalize),
  );
  return [...paths].flatMap((target) => (taken.includes(target) ? [] : { type: 'volume', target }));
}
