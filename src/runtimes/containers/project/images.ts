import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { messageOf } from '../../../base/errors.ts';
import { doOncePerCommand } from '../../../base/once-per-command.ts';
import { packageFolder } from '../../../base/package-folder.ts';
import { hashContext, packContext } from '../engine/build-context.ts';
import {
  baseImage,
  buildImage,
  ensurePulled,
  hasImage,
  type ImageWaiting,
  toxiproxyImage,
} from '../engine/images.ts';
import { deriveImageName } from './derive-project.ts';
import type { Project } from './read-project.ts';

/** Long, because a build may compile the store. */
const BUILD_TIMEOUT_MS = 1_800_000;
const HOLDER_REPOSITORY = 'splitbrain-network';
/** What each stage of `network.Dockerfile` is for. */
const PURPOSES = {
  network: 'the network',
  clock: 'clock skew and crash points',
  disk: 'power cuts',
} as const;

/** What decides which images a run needs. */
export interface ImageNeeds extends ImageWaiting {
  /** Whether nodes start through a launcher of ours. */
  readonly hasLauncher: boolean;
}

/** The images of the containers that a run adds to the user's. */
export interface ClusterImages {
  readonly holderImage: string;
  readonly toxiproxyImage: string;
}

/**
 * Pulls or builds all missing images of a cluster, except that of its disks and those that compose
 * builds.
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
 * Builds the images of the user's services, once for each command. So an edit during a night does
 * not change what it tests.
 *
 * @param build runs the compose tool
 * @throws HarnessError if that fails
 */
export async function ensureBuilt(
  { services }: Project,
  systemName: string,
  signal: AbortSignal,
  build: (timeoutMs: number) => Promise<void>,
): Promise<void> {
  const built = Object.entries(services).filter(([, service]) => service.build !== undefined);
  if (built.length === 0) return;
  const toImage = (named: (typeof built)[number]) => deriveImageName(systemName, ...named);
  // The old tool also lists services of inactive profiles, and does not build them.
  const certain = built.filter(([, { profiles }]) => !profiles).map(toImage);
  await doOncePerCommand({
    key: built.map(toImage).join(),
    limitMs: BUILD_TIMEOUT_MS,
    signal,
    hasResult: async () => (await Promise.all(certain.map(hasImage))).every(Boolean),
    run: () =>
      build(BUILD_TIMEOUT_MS).catch((error) => {
        // With the containerd store, the same build of another command can collide with this one.
        if (!messageOf(error).includes('already exists')) throw error;
        return build(BUILD_TIMEOUT_MS);
      }),
  });
}

/**
 * Builds a stage of `network.Dockerfile` if it is missing, and returns the name of its image.
 *
 * @throws HarnessError if that fails
 */
export async function ensureOwnImage(
  target: keyof typeof PURPOSES,
  needs: ImageWaiting,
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
