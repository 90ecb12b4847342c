import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { packageFolder } from '../../../base/package-folder.ts';
import { hashContext, packContext } from '../engine/build-context.ts';
import {
  baseImage,
  buildImage,
  ensurePulled,
  hasImage,
  toxiproxyImage,
  type Waiting,
} from '../engine/images.ts';
import type { Project } from './read-project.ts';

const HOLDER_REPOSITORY = 'splitbrain-network';
/** What each stage of `network.Dockerfile` is for. */
const PURPOSES = {
  network: 'the network',
  clock: 'clock skew and crash points',
  disk: 'power cuts',
} as const;

/** What decides which images a run needs. */
export interface ImageNeeds extends Waiting {
  /** Whether nodes start through a launcher of ours. */
  readonly hasLauncher: boolean;
}

/** The images of the containers that a run adds to the user's. */
export interface ClusterImages {
  readonly holderImage: string;
  readonly toxiproxyImage: string;
}

/**
 * Pulls or builds all missing images of a cluster, except that of its disks and those that compose builds.
 *
 * @throws HarnessError if one cannot be pulled or built, with the fix
 */
export async function ensureClusterImages(
  project: Project,
  needs: ImageNeeds,
): Promise<ClusterImages> {
  await ensurePulled(toxiproxyImage(), needs);
  const holderImage = await ensureOwnImage(needs.hasLauncher ? 'clock' : 'network', needs);
  const present = new Set<string>();
  for (const [name, { image, platform, build }] of Object.entries(project.services)) {
    if (image === undefined || build !== undefined || present.has(image)) continue;
    const fix = `check the image of ${name} in the compose file, or build it first`;
    await ensurePulled(image, needs, { platform, fix });
    present.add(image);
  }
  return { holderImage, toxiproxyImage: toxiproxyImage() };
}

/**
 * Builds a stage of `network.Dockerfile` if it is missing, and returns the name of its image.
 *
 * @throws HarnessError if that fails
 */
export async function ensureOwnImage(
  target: keyof typeof PURPOSES,
  needs: Waiting,
): Promise<string> {
  const folder = join(packageFolder(), 'docker');
  const list = async (part: string) =>
    (await readdir(join(folder, part))).sort().map((name) => `${part}/${name}`);
  const sources = (await Promise.all(['clock', 'points', 'disk'].map(list))).flat();
  const context = await packContext(folder, ['network.Dockerfile', ...sources]);
  const image = `${HOLDER_REPOSITORY}:${target}-${hashContext(context)}`;
  if (await hasImage(image)) return image;
  await ensurePulled(baseImage(), needs);
  needs.onDelay(`building an image for ${PURPOSES[target]}, which is needed only once`);
  await buildImage(image, 'network.Dockerfile', context, needs.signal, target);
  return image;
}
