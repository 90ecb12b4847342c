import { realpathSync } from 'node:fs';
import { dirname, relative, sep } from 'node:path';
import { UsageError } from '../../../base/errors.ts';
import type { CopiedPath } from '../../../contract/copied-path.ts';
import { docker } from '../engine/docker-cli.ts';
import { formatLabels } from '../engine/names.ts';
import type { Volume } from '../project/read-project.ts';
import { FIND_MOUNTS, findOwner, giveToOwner, type ServiceUser } from './owners.ts';
import { type Copy, type CopyVolume, isWithin } from './plan-copies.ts';

/** For all copies of a run together. */
const MAX_BYTES = 1 << 30;
const ATTEMPTS = 3;
/** Enough to copy that much on a busy machine. */
export const COPY_TIMEOUT_MS = 600_000;
/** What tar keeps beside modes. An SELinux label would keep the run's containers out. */
const KEPT =
  '--numeric-owner --acls --xattrs --xattrs-include="user.*" --xattrs-include=security.capability';

/**
 * Copies `/from/N` to `/to/N` with their attributes, and prints a `Report`. The files of a running
 * store fit together only as they were at one moment, so nothing may change meanwhile. A folder
 * that Docker would have created is open to all users, as it is with Docker Desktop.
 */
const PROGRAM = `const fs = require('node:fs');
const { spawnSync } = require('node:child_process');
const { createHash } = require('node:crypto');
const { copies, maxBytes, attempts } = JSON.parse(process.argv[1]);
const end = (report) => { console.log(JSON.stringify(report)); process.exit(); };
${FIND_MOUNTS}
function survey() {
  const [contents, sizes, times] = [createHash('sha256'), [], []];
  let total = 0;
  copies.forEach(({ kind, skipped, viewMount }, at) => {
    const changes = createHash('sha256');
    sizes[at] = 0;
    const visit = (path) => {
      const stat = fs.lstatSync('/from/' + at + path, { throwIfNoEntry: false });
      if (stat === undefined || path === skipped) return;
      if (stat.isBlockDevice() || stat.isCharacterDevice()) end({ problem: 'device', at, path });
      if (stat.isDirectory()) return fs.readdirSync('/from/' + at + path).forEach((name) => visit(path + '/' + name));
      sizes[at] += stat.size;
      total += stat.size;
      if (total > maxBytes) end({ problem: 'large', at, path });
      contents.update(path + stat.size);
      if (!viewMount) changes.update(path + stat.size + ' ' + stat.ctimeMs);
    };
    if (kind !== 'missing') visit('');
    times[at] = changes.digest('hex');
  });
  return { sizes, times, digest: contents.digest('hex') };
}
function copy({ kind, skipped, parts, viewMount }, at) {
  const [from, to] = ['/from/' + at, '/to/' + at];
  for (const name of fs.readdirSync(to)) fs.rmSync(to + '/' + name, { recursive: true });
  if (kind === 'missing') fs.chmodSync(to, 0o777);
  const files = kind === 'file'
    ? '-C /from --transform "s/.*/file/" ' + at
    : '-C "$1" --anchored --no-wildcards --exclude ".$3" .';
  // The exit code 1 means that a file has changed meanwhile.
  const pack = 'tar -cS --warning=none ${KEPT} ' + files + (viewMount ? ' || [ $? = 1 ]' : '');
  const script = kind === 'missing' ? '' : '(' + pack + ') | tar -xp ${KEPT} -C "$2"';
  const done = spawnSync('bash', ['-o', 'pipefail', '-c', script, 'bash', from, to, skipped ?? '/\\n']);
  for (const part of done.status === 0 ? parts : []) {
    part.split('/').reduce((folder, name) => {
      const stat = fs.lstatSync(folder + '/' + name, { throwIfNoEntry: false });
      if (stat?.isSymbolicLink()) end({ problem: 'link', at, path: '/' + part });
      if (stat === undefined) fs.mkdirSync(folder + '/' + name);
      return folder + '/' + name;
    }, to);
  }
  return done.status === 0 ? '' : String(done.stderr) || 'the copy failed';
}
process.umask(0);
for (let attempt = 1; ; attempt++) {
  const before = survey();
  const errors = copies.map(copy).join('');
  const at = survey().times.findIndex((time, i) => time !== before.times[i]);
  if (at < 0 && errors === '') end({ ...before, hasFakeOwners: copies.map((_, i) => hasFakeOwners('/from/' + i)) });
  if (attempt < attempts) continue;
  if (at >= 0) end({ problem: 'changing', at, path: '' });
  console.error(errors.split('\\n')[0]);
  process.exit(1);
}`;

/** What that program prints: the size of each copy, or what is wrong with one. */
type Report =
  | {
      readonly sizes: readonly number[];
      readonly digest: string;
      readonly hasFakeOwners: readonly boolean[];
    }
  | { readonly problem: keyof typeof PROBLEMS; readonly at: number; readonly path: string };

const OTHER_WAYS = "If it only reads there, add ':ro' to the mount. For data, use a named volume.";

const OTHER_WAYS_TO_READ = 'Mount only the files and folders in it that are needed.';

/** Each follows a sentence that says which service uses which path. */
const PROBLEMS = {
  large: (_: string, fix: string) =>
    `Each run copies such paths, but no more than 1 GiB in all. ${fix}`,
  changing: (_: string, fix: string) =>
    `Each run copies it, but its files keep changing, so they might not fit together. Stop what writes there, such as your own copy of the store. ${fix}`,
  device: (path: string, fix: string) =>
    `It has the device ${path}, which may hold real data. ${fix}`,
  link: (path: string) =>
    `In it, ${path} is mounted too, through a symbolic link. Mount the path that the link leads to.`,
};

/** What is needed to make the copies of a run. */
export interface CopyOptions {
  readonly project: string;
  /** Has Node and tar. */
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
  /** The volumes that can lose their power, by name. */
  readonly disks: ReadonlyMap<string, Volume>;
  /** By service. */
  readonly users: ReadonlyMap<string, ServiceUser>;
  /** Of the compose file. Messages name paths relative to it. */
  readonly folder: string;
  /** The run's own folder, which must exist. The results that it is among are not copied. */
  readonly runFolder: string;
  readonly signal: AbortSignal;
}

/** The copies of a run, once they exist. */
export interface MadeCopies {
  readonly volumes: readonly (Copy & CopyVolume)[];
  readonly paths: readonly CopiedPath[];
  /**
   * Begins no key that they hold, because it is a hash of their sizes. Missing if they are empty.
   */
  readonly keyPrefix?: string;
}

/**
 * Creates a volume for each copy, and fills it. A container does that, because only it can read the
 * files of every user and keep their owners. It mounts the originals read-only.
 *
 * @throws UsageError if a path cannot be copied safely
 * @throws HarnessError if the engine fails; some volumes may exist nevertheless
 */
export async function makeCopies(
  copies: readonly Copy[],
  options: CopyOptions,
): Promise<MadeCopies> {
  if (copies.length === 0) return { volumes: [], paths: [] };
  const { image, labels, folder, runFolder, signal } = options;
  const volumes = await createVolumes(copies, options);
  const mounts = volumes.flatMap(({ kind, source, name, viewMount }, i) => [
    `type=volume,source=${name},target=/to/${i},volume-nocopy`,
    ...(kind === 'missing' ? [] : [`${viewMount ?? formatBind(source)},target=/from/${i}`]),
  ]);
  const orders = {
    copies: copies.map((copy) => ({ ...copy, skipped: findResults(copy, runFolder) })),
    maxBytes: MAX_BYTES,
    attempts: ATTEMPTS,
  };
  const output = await docker(
    [
      ...[
        'run',
        '--rm',
        '--network',
        'none',
        '--security-opt',
        'label=disable',
        ...formatLabels(labels),
      ],
      ...mounts.flatMap((mount) => ['--mount', mount]),
      ...[image, 'node', '--eval', PROGRAM, JSON.stringify(orders)],
    ],
    { signal, timeoutMs: COPY_TIMEOUT_MS },
  );
  const report = JSON.parse(output) as Report;
  if ('problem' in report) {
    const { source, services, viewMount } = copies[report.at] as Copy;
    const path = shortenPath(source, folder);
    const use = viewMount
      ? `reads ${path}, of which this engine can make no overlay`
      : `can write to ${path}`;
    const fix = viewMount ? OTHER_WAYS_TO_READ : OTHER_WAYS;
    const problem = PROBLEMS[report.problem](path + report.path, fix);
    throw new UsageError(`${services.join(' or ')} ${use}. ${problem}`);
  }
  for (const { name, services } of volumes.filter((_, i) => report.hasFakeOwners[i])) {
    const owner = await findOwner(services, options);
    if (owner !== undefined) await giveToOwner(name, owner, options);
  }
  const paths = copies.map(({ source, kind, services }, i) => ({
    path: shortenPath(source, folder),
    bytes: kind === 'missing' ? null : (report.sizes[i] ?? 0),
    services,
  }));
  const hasData = paths.some(({ bytes }) => bytes);
  return { volumes, paths, ...(hasData && { keyPrefix: `k${report.digest.slice(0, 8)}-` }) };
}

/** The value of `--mount` that reads a path of this machine, without a target. */
export function formatBind(path: string): string {
  return `type=bind,"source=${path.replaceAll('"', '""')}",readonly`;
}

/** `./data`, if the path is in this folder. */
export function shortenPath(path: string, folder: string): string {
  return isWithin(folder, path) ? `./${relative(folder, path)}` : path;
}

async function createVolumes(
  copies: readonly Copy[],
  { project, labels, disks }: CopyOptions,
): Promise<readonly (Copy & CopyVolume)[]> {
  const names = await Promise.all(
    copies.map(({ volume }) => {
      const device = Object.entries(disks.get(volume)?.driver_opts ?? {});
      const options = device.flatMap(([name, value]) => ['--opt', `${name}=${value}`]);
      return docker([
        'volume',
        'create',
        ...formatLabels(labels),
        ...options,
        `${project}_${volume}`,
      ]);
    }),
  );
  const listed = await docker(['volume', 'inspect', '--format', '{{.Mountpoint}}', ...names]);
  const mountPoints = listed.split('\n');
  return copies.map((copy, i) => ({
    ...copy,
    name: names[i] ?? '',
    mountPoint: mountPoints[i] ?? '',
  }));
}

/** Where a copied folder has the results of runs, which grow with each one. */
function findResults({ realPath }: Copy, runFolder: string): string | undefined {
  const own = realpathSync(runFolder);
  const results = dirname(own) === realPath ? own : dirname(own);
  if (!isWithin(realPath, results)) return undefined;
  return `/${relative(realPath, results).replaceAll(sep, '/')}`;
}
