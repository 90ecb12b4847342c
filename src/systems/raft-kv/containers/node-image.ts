import { createHash } from 'node:crypto';
import { cp, mkdir, mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { shellWord } from '../../../base/command-line.ts';
import { packageFolder } from '../../../base/package-folder.ts';
import { PrerequisiteError, tryDocker } from '../../../runtimes/containers/engine/docker-cli.ts';
import {
  baseImage,
  buildImage,
  ensurePulled,
  hasImage,
} from '../../../runtimes/containers/engine/images.ts';

const NODE_REPOSITORY = 'splitbrain-node';
/** Set by docker/node.Dockerfile. */
const IMAGE_LABEL = 'splitbrain.image=node';
/** The folders of dist/src/ that a node needs. */
const PARTS = ['base', 'store', 'node'];

/**
 * Builds the image of a node if it is missing or its code has changed.
 *
 * @returns its name
 * @throws HarnessError if that fails, with the fix
 */
export async function ensureNodeImage(signal: AbortSignal): Promise<string> {
  const image = await nodeImageName();
  if (await hasImage(image)) return image;
  await ensurePulled(baseImage(), signal);
  await buildNodeImage(image, signal);
  await removeOldNodeImages();
  return image;
}

/**
 * The name of the node image for the current compiled code. Its tag is a hash of everything that
 * goes into it.
 *
 * @throws HarnessError if there is no compiled code
 */
export async function nodeImageName(): Promise<string> {
  const hash = createHash('sha256').update(baseImage());
  for (const file of await contextFiles()) {
    hash.update(`\0${relative(packageFolder(), file)}\0`).update(await readFile(file));
  }
  return `${NODE_REPOSITORY}:${hash.digest('hex').slice(0, 12)}`;
}

async function buildNodeImage(image: string, signal: AbortSignal): Promise<void> {
  const context = await mkdtemp(join(tmpdir(), 'splitbrain-image-'));
  try {
    for (const file of await contextFiles()) {
      const target = join(context, relative(packageFolder(), file));
      await mkdir(dirname(target), { recursive: true });
      await cp(file, target);
    }
    await buildImage(image, join(context, 'docker/node.Dockerfile'), context, signal);
  } finally {
    await rm(context, { recursive: true, force: true });
  }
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
async function contextFiles(): Promise<readonly string[]> {
  const compiled = await Promise.all(PARTS.map((part) => scriptsIn(join('dist/src', part))));
  return [
    join(packageFolder(), 'docker/node.Dockerfile'),
    join(packageFolder(), 'package.json'),
  ].concat(compiled.flat());
}

async function scriptsIn(folder: string): Promise<readonly string[]> {
  const absolute = join(packageFolder(), folder);
  const entries = await readdir(absolute, { recursive: true, withFileTypes: true }).catch(() => []);
  const files = entries.filter((entry) => entry.isFile() && entry.name.endsWith('.js'));
  if (files.length === 0) {
    throw new PrerequisiteError(
      `${absolute} has no compiled code`,
      `run: npm --prefix ${shellWord(packageFolder())} run build`,
    );
  }
  return files.map((entry) => join(entry.parentPath, entry.name)).sort();
}
