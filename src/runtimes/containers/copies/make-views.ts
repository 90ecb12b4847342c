import { UsageError } from '../../../base/errors.ts';
import { docker, tryDocker } from '../engine/docker-cli.ts';
import { formatLabels, unescapeDollars } from '../engine/names.ts';
import { explainSocket } from '../project/mounts.ts';
import {
  COPY_TIMEOUT_MS,
  type CopyOptions,
  formatBind,
  makeCopies,
  shortenPath,
} from './make-copies.ts';
import { FIND_MOUNTS, findOwner } from './owners.ts';
import type { MadeView, MountView } from './plan-views.ts';

/** Creates the missing parts of `/from/N` in `/to/N`, and prints an `Original` for each. */
const PROGRAM = `const fs = require('node:fs');
${FIND_MOUNTS}
console.log(JSON.stringify(JSON.parse(process.argv[1]).map((parts, at) => {
  for (const part of parts) fs.mkdirSync('/to/' + at + '/' + part, { recursive: true });
  const from = '/from/' + at;
  const stat = fs.statSync(from);
  return {
    kind: stat.isDirectory() ? 'folder' : stat.isSocket() || stat.isFIFO() ? 'socket' : 'file',
    hasMounts: mounts.some(({ path }) => path.startsWith(from + '/')),
    hasFakeOwners: hasFakeOwners(from),
  };
})));`;

/** Succeeds if a container can read `/view`, and the engine has made it of the right folder. */
const TRIAL = 'ls /view >/dev/null && [ "$(stat -c %y /view)" = "$(stat -c %y /from)" ]';

/**
 * Copies from `$1` to `$2` what only its owner can read or execute, and gives it to the user `$3`.
 * A folder is copied without its files. For tar, the exit code 1 means that a file has changed
 * meanwhile.
 */
const COPY_PRIVATE = `cd "$1" && find . -ignore_readdir_race -type f,d \\( ! -perm -o=r -o -perm -u=x ! -perm -o=x \\) -print0 |
  { tar -cS --no-recursion --ignore-failed-read --numeric-owner --owner=":$3" --null -T - || [ $? = 1 ]; } |
  tar -xp --numeric-owner -C "$2"`;

/** The source of a view as the engine sees it, which can enter folders that this user cannot. */
interface Original {
  readonly kind: 'folder' | 'file' | 'socket';
  /** Whether other file systems are mounted in it. An overlay would not show their files. */
  readonly hasMounts: boolean;
  readonly hasFakeOwners: boolean;
}

/**
 * Creates a volume for each view. It is a read-only overlay of the original, so its size does not
 * matter. Linux finds the other end of a socket or FIFO by its inode, and an overlay has inodes of
 * its own. So these lead nowhere, even if they appear later. Where no overlay works, the view is a
 * copy.
 *
 * @param hasFakeOwners treats all originals as those of a virtual machine. Default: their file
 *   systems tell
 * @returns none for a path that turns out to be a file
 * @throws UsageError if one is a socket, is a missing volume, or needs a copy that cannot be made
 * @throws HarnessError if the engine fails; a container and volumes may exist nevertheless
 */
export async function makeViews(
  views: readonly MountView[],
  options: CopyOptions,
  hasFakeOwners = false,
): Promise<readonly MadeView[]> {
  if (views.length === 0) return [];
  const made: MadeView[] = [];
  const opened = await openOriginals(views, options);
  for (const { view, original, mount, layers, copyPrivate } of opened) {
    const { source, services } = view;
    if (original.kind === 'file') continue;
    if (original.kind === 'socket') {
      const path = shortenPath(source, options.folder);
      throw new UsageError(explainSocket(services.join(' or '), path));
    }
    const name = `${options.project}_${view.volume}`;
    if (original.hasMounts || !(await tryOverlay(name, layers, mount, options))) {
      made.push({ ...view, name: await copyView(view, mount, options) });
      continue;
    }
    const owner = (hasFakeOwners || original.hasFakeOwners) && (await findOwner(services, options));
    if (owner) {
      // In an overlay, root would own all files. So our own layer gets the private ones, and goes
      // on top.
      await copyPrivate(owner);
      await docker(formatOverlay(`${name}-owned`, layers.toReversed(), options));
    }
    made.push({ ...view, name: owner ? `${name}-owned` : name });
  }
  return made;
}

/**
 * Mounts the originals in a container that sleeps until the run ends, because the engine has the
 * files of some volumes only while they are in use.
 */
async function openOriginals(views: readonly MountView[], options: CopyOptions) {
  const { project, image, labels, signal } = options;
  const container = `${project}-views`;
  const sources = [];
  for (const view of views) {
    const parts = `${project}_${view.volume}-parts`;
    await docker(['volume', 'create', ...formatLabels(labels), parts]);
    sources.push({ view, parts, mount: await formatOriginal(view, options) });
  }
  await docker([
    ...['run', '--detach', '--name', container, '--restart', 'no', '--network', 'none'],
    ...['--security-opt', 'label=disable', ...formatLabels(labels)],
    ...sources.flatMap(({ mount, parts }, i) => [
      ...['--mount', `${mount},target=/from/${i}`],
      ...['--mount', `type=volume,source=${parts},target=/to/${i}`],
    ]),
    ...[image, 'sleep', 'infinity'],
  ]);
  const orders = JSON.stringify(views.map(({ missingParts }) => missingParts));
  const [printed, inspected] = await Promise.all([
    docker(['exec', container, 'node', '--eval', PROGRAM, orders], { signal }),
    docker(['inspect', '--format', '{{json .Mounts}}', container]),
  ]);
  const originals: readonly Original[] = JSON.parse(printed);
  const mounts: readonly { Source: string; Destination: string }[] = JSON.parse(inspected);
  const locate = (path: string) => mounts.find((mount) => mount.Destination === path)?.Source ?? '';
  const copyPrivate = (...words: readonly string[]) => {
    const script = ['bash', '-o', 'pipefail', '-c', COPY_PRIVATE, 'bash', ...words];
    return docker(['exec', container, ...script], { signal, timeoutMs: COPY_TIMEOUT_MS });
  };
  return sources.map(({ view, mount }, i) => ({
    view,
    mount,
    original: originals[i] as Original,
    layers: [locate(`/from/${i}`), locate(`/to/${i}`)],
    copyPrivate: (owner: string) => copyPrivate(`/from/${i}`, `/to/${i}`, owner),
  }));
}

/** The value of `--mount` that reads the original, without a target. */
async function formatOriginal(view: MountView, options: CopyOptions): Promise<string> {
  if (view.definition === null) return formatBind(view.source);
  return `type=volume,source=${await ensureVolume(view, options)},readonly,volume-nocopy`;
}

/** Finds or creates a volume that is stored elsewhere, as Compose would, and returns its name. */
async function ensureVolume(
  { source, definition }: MountView,
  { project, labels }: CopyOptions,
): Promise<string> {
  const { external, name, driver = 'local', driver_opts: settings = {} } = definition ?? {};
  if (external) {
    const given = String(Reflect.get(Object(external), 'name') ?? name ?? source);
    if ((await tryDocker(['volume', 'inspect', given])).ok) return given;
    throw new UsageError(
      `the external volume '${given}' does not exist. Create it, or remove 'external' from it.`,
    );
  }
  const own = `${project}_${source}`;
  return await docker([
    ...['volume', 'create', '--driver', driver],
    ...Object.entries(settings).map(([key, value]) => unescapeDollars(`--opt=${key}=${value}`)),
    // What has our labels is removed after the run, and another driver might delete the data then.
    ...(driver === 'local' ? [...formatLabels(labels), own] : [String(name ?? own)]),
  ]);
}

/** @returns false if the engine cannot mount it, or SELinux keeps containers from reading it */
async function tryOverlay(
  name: string,
  layers: readonly string[],
  original: string,
  options: CopyOptions,
): Promise<boolean> {
  const { image, labels, signal } = options;
  const created = await tryDocker(formatOverlay(name, layers, options));
  const trial = [
    ...['run', '--rm', '--network', 'none', ...formatLabels(labels)],
    ...['--mount', `type=volume,source=${name},target=/view,readonly,volume-nocopy`],
    ...['--mount', `${original},target=/from`, image, 'sh', '-c', TRIAL],
  ];
  return created.ok && (await tryDocker(trial, { signal })).ok;
}

/** The arguments of `docker` that create an overlay. Its first layer is on top. */
function formatOverlay(name: string, layers: readonly string[], { labels }: CopyOptions): string[] {
  const lower = layers.map((path) => path.replaceAll(/[\\:,]/g, '\\$&')).join(':');
  return [
    ...['volume', 'create', ...formatLabels(labels), '--opt=type=overlay', '--opt=device=overlay'],
    ...[`--opt=o=ro,nodev,lowerdir=${lower}`, name],
  ];
}

/** @returns the name of the volume */
async function copyView(view: MountView, viewMount: string, options: CopyOptions): Promise<string> {
  const { source, services, missingParts: parts } = view;
  const volume = `${view.volume}-copy`;
  const { volumes } = await makeCopies(
    [{ source, realPath: source, kind: 'folder', volume, services, parts, viewMount }],
    options,
  );
  return volumes[0]?.name ?? '';
}
