import { HarnessError } from '../../../base/errors.ts';
import { type CommandResult, lastLine, tryDocker } from './docker-cli.ts';
import { adviseOnImages } from './fixes.ts';

const PULL_TIMEOUT_MS = 300_000;
const BUILD_TIMEOUT_MS = 600_000;
const QUOTED_LINES = 12;
/** BuildKit ends with rulers and an excerpt of the Dockerfile, which would push out the cause. */
const BUILD_DECORATION = /^(\s*$|-+$|\s*\d+ \||View build details:)/;
const PROXY_VARIABLE = /^(https?|no)_proxy$/i;
/** In a build, such a proxy would be looked for in the build's own container. */
const LOOPBACK_PROXY = /^(\w+:\/\/)?([^/]*@)?(localhost|127\.[\d.]+|\[::1\]):\d+\/?$/i;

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

/** How to end a pull or a build early, and how to tell the user about it. */
export interface ImageWaiting {
  readonly signal: AbortSignal;
  readonly onDelay: (reason: string) => void;
}

/** How to pull an image that is missing. */
interface PullOptions {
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
  { signal, onDelay }: ImageWaiting,
  { platform, fix = adviseOnImages() }: PullOptions = {},
): Promise<void> {
  if (await hasImage(image)) return;
  onDelay(`pulling ${image}`);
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
      ...['build', '--force-rm', '--file', dockerfile, '--build-arg', `BASE=${baseImage()}`],
      ...listProxyVariables().flatMap((name) => ['--build-arg', name]),
      ...(target === undefined ? [] : ['--target', target]),
      ...['--tag', image, '-'],
    ],
    {
      timeoutMs: BUILD_TIMEOUT_MS,
      signal,
      input: context,
      environment: { BUILDKIT_PROGRESS: 'plain' },
    },
  );
  // With the containerd store, one of two builds fails if they end at the same moment.
  if (built.ok || (await hasImage(image))) return;
  throw new HarnessError([`the image ${image} cannot be built`, ...quoteBuild(built)].join('\n'));
}

/** Docker takes their values from the environment, so no password shows in a command line. */
function listProxyVariables(): readonly string[] {
  return Object.entries(process.env).flatMap(([name, value]) =>
    PROXY_VARIABLE.test(name) && value && !LOOPBACK_PROXY.test(value) ? name : [],
  );
}

/** The old builder prints the steps to its standard output, and BuildKit to its standard error. */
function quoteBuild({ stdout, stderr }: CommandResult): readonly string[] {
  const lines = `${stdout}\n${stderr}`.split(/\r?\n/);
  return lines.filter((line) => !BUILD_DECORATION.test(line)).slice(-QUOTED_LINES);
}
