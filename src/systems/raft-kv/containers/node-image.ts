import { readdir } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { quote } from 'shlex';
import { packageFolder } from '../../../base/package-folder.ts';
import { hashContext, packContext } from '../../../runtimes/containers/engine/build-context.ts';
import { PrerequisiteError, tryDocker } from '../../../runtimes/containers/engine/docker-cli.ts';
import {
  baseImage,
  buildImage,
  ensurePulled,
  hasImage,
  type ImageWaiting,
} from '../../../runtimes/containers/engine/images.ts';

const NODE_REPOSITORY = 'splitbrain-node';
const DOCKERFILE = 'docker/node.Dockerfile';
/** Set by docker/node.Dockerfile. */
const IMAGE_LABEL = 'splitbrain.image=node';
/** The folders of dist/src/ that a node needs. */
const PARTS = ['base', 'store'];

/**
 * Builds the image of a node if it is missing or its code has changed.
 *
 * @returns its name
 * @throws HarnessError if that fails, with the fix
 */
export async function ensureNodeImage(waiting: ImageWaiting): Promise<string> {
  const context = await packNode();
  const image = `${NODE_REPOSITORY}:${hashContext(context)}`;
  if (await hasImage(image)) return image;
  await ensurePulled(baseImage(), waiting);
  // An image that is built from Docker's cache has an old date, so this must come first.
  await removeOldNodeImages();
  await buildImage(image, DOCKERFILE, context, waiting.signal);
  return image;
}

/**
 * The name of the node image for the current compiled code. Its tag is a hash of everything that
 * goes into it.
 *
 * @throws HarnessError if there is no compiled code
 */
export async function nodeImageName(): Promise<string> {
  return `${NODE_REPOSITORY}:${hashContext(await packNode())}`;
}

/**
 * Removes unused images of older code after a day. Before that, another checkout may still need
 * them.
 */
async function removeOldNodeImages(): Promise<void> {
  const filters = ['--filter', `label=${IMAGE_LABEL}`, '--filter', 'until=24h'];
  await tryDocker(['image', 'prune', '--all', '--force', ...filters]);
}

/** All files that the image is made from, in a fixed order. */
async function packNode(): Promise<Buffer> {
  const compiled = await Promise.all(PARTS.map((part) => scriptsIn(join('dist/src', part))));
  return await packContext(packageFolder(), [DOCKERFILE, 'package.json', ...compiled.flat()]);
}

async function scriptsIn(folder: string): Promise<readonly string[]> {
  const absolute = join(packageFolder(), folder);
  const entries = await readdir(absolute, { recursive: true, withFileTypes: true }).catch(() => []);
  const files = entries.filter((entry) => entry.isFile() && entry.name.endsWith('.js'));
  if (files.length === 0) {
    throw new PrerequisiteError(
      `${absolute} has no compiled code`,
      'build it',
      `npm --prefix ${quote(packageFolder())} run build`,
    );
  }
  return files.map((entry) => relative(packageFolder(), join(entry.parentPath, entry.name))).sort();
}
