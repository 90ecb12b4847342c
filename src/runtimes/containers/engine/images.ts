import { join } from 'node:path';
import { shellWord } from '../../../base/command-line.ts';
import { HarnessError } from '../../../base/errors.ts';
import { packageFolder } from '../../../base/package-folder.ts';
import { lastLine, tryDocker } from './docker-cli.ts';

const PULL_TIMEOUT_MS = 300_000;
const BUILD_TIMEOUT_MS = 600_000;

/** The base of the node image; SPLITBRAIN_BASE_IMAGE overrides it. */
export function baseImage(): string {
  return process.env.SPLITBRAIN_BASE_IMAGE ?? 'node:24-bookworm-slim';
}

/** The Toxiproxy server; SPLITBRAIN_TOXIPROXY_IMAGE overrides it. */
export function toxiproxyImage(): string {
  return process.env.SPLITBRAIN_TOXIPROXY_IMAGE ?? 'ghcr.io/shopify/toxiproxy:2.12.0';
}

export async function hasImage(image: string): Promise<boolean> {
  return (await tryDocker(['image', 'inspect', image])).ok;
}

/** How to pull an image that is missing. */
export interface PullOptions {
  /** Such as `linux/arm64`. Default: that of the engine */
  readonly platform?: string | undefined;
  /** Tells the user what to do if the image cannot be pulled. */
  readonly fix?: string | undefined;
}

/**
 * Pulls an image if it is missing.
 *
 * @throws HarnessError if it cannot be pulled
 */
export async function ensurePulled(
  image: string,
  signal: AbortSignal,
  { platform, fix = buildFix() }: PullOptions = {},
): Promise<void> {
  if (await hasImage(image)) return;
  const options = platform === undefined ? [] : ['--platform', platform];
  const pulled = await tryDocker(['pull', '--quiet', ...options, image], {
    timeoutMs: PULL_TIMEOUT_MS,
    signal,
  });
  if (pulled.ok) return;
  throw new HarnessError(
    `the image ${image} is missing and cannot be pulled (${lastLine(pulled)}); ${fix}`,
  );
}

function buildFix(): string {
  const build = shellWord(join(packageFolder(), 'docker/build-base-images'));
  return `without a registry, build it with: ${build}`;
}

/**
 * Builds one of splitbrain's own images on top of the base image.
 *
 * @param dockerfile its path in `context`, which `packContext` makes
 * @param target the stage of the Dockerfile. Default: the last one
 * @throws HarnessError if that fails
 */
export async function buildImage(
  image: string,
  dockerfile: string,
  context: Buffer,
  signal: AbortSignal,
  target?: string,
): Promise<void> {
  const built = await tryDocker(
    [
      ...['build', '--quiet', '--file', dockerfile, '--build-arg', `BASE=${baseImage()}`],
      ...(target === undefined ? [] : ['--target', target]),
      ...['--tag', image, '-'],
    ],
    { timeoutMs: BUILD_TIMEOUT_MS, signal, input: context },
  );
  if (!built.ok) throw new HarnessError(`the image ${image} cannot be built: ${lastLine(built)}`);
}
