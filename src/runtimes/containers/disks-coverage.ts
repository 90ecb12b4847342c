import { posix } from 'node:path';
import type { NodeId } from '../../contract/system.ts';
import { CLOCK_FOLDER } from './clocks.ts';
import { docker, tryDocker } from './engine/docker-cli.ts';
import { formatLabels, nodeContainer } from './engine/names.ts';
import type { ClusterLayout } from './layout.ts';

/** Where a container that shares a node's processes finds its files. */
const ROOT = '/proc/1/root';
/** Docker writes these files, and a real machine empties these folders when it starts. */
const NOT_DATA = ['/etc/hosts', '/etc/hostname', '/etc/resolv.conf', '/run', '/var/run'];
/**
 * What a runtime writes for one process, and never reads in the next: a JVM's counters, and the
 * native libraries that it unpacks. The rest of `/tmp` counts, because some stores keep their data
 * there.
 */
const OF_ONE_PROCESS = ['/tmp/hsperfdata_*', '/tmp/*.so'];
/** What it takes to look into the folders of any user's process. */
const RIGHTS = [
  ...['--network', 'none', '--cap-add', 'SYS_PTRACE'],
  ...['--security-opt', 'apparmor=unconfined', '--security-opt', 'label=disable'],
];

/** What is needed to search a node for files that no power cut affects. */
interface Search {
  /**
   * The node's volumes that are disks, by their names in the run's project. Default: all mounts
   * count as disks.
   */
  readonly volumes?: readonly string[];
  /** Seconds since 1970, on the engine's clock. */
  readonly since: string;
  /** Has GNU find. */
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
}

/** A mount, as `docker inspect` prints it. */
interface Mount {
  readonly Type: string;
  readonly Name?: string;
  readonly Destination: string;
  readonly RW: boolean;
}

/**
 * Lists the files that a node has changed outside of its disks, the largest first: in its
 * container's own file system, and in mounts that it shares. A tmpfs does not count, because it
 * ends with the node.
 *
 * @returns null if the node is down, or cannot be looked into
 * @throws HarnessError if the engine fails
 */
export async function findUncutFiles(
  layout: ClusterLayout,
  node: NodeId,
  { volumes, since, image, labels }: Search,
): Promise<readonly string[] | null> {
  const container = nodeContainer(layout, node);
  const inspected = await docker(['inspect', '--format', '{{json .Mounts}}', container]);
  const mounts: readonly Mount[] = JSON.parse(inspected);
  const ours = [CLOCK_FOLDER, layout.trace && posix.dirname(layout.trace.file)];
  const isUncut = ({ Type, Name, Destination, RW }: Mount) =>
    RW &&
    Type !== 'tmpfs' &&
    !ours.includes(Destination) &&
    volumes !== undefined &&
    !volumes.some((volume) => Name === `${layout.project}_${volume}`);
  const searched = ['/', ...mounts.filter(isUncut).map((mount) => mount.Destination)];
  const covered = mounts.flatMap((mount) => (isUncut(mount) ? [] : mount.Destination));
  const skipped = [...NOT_DATA, ...OF_ONE_PROCESS, ...covered];
  const { ok, stdout } = await tryDocker([
    ...['run', '--rm', '--pid', `container:${container}`, ...RIGHTS, ...formatLabels(labels)],
    ...[image, 'find', ...searched.map((path) => ROOT + path), '-xdev', '-ignore_readdir_race'],
    ...skipped.flatMap((path) => ['-path', ROOT + path, '-prune', '-o']),
    ...['-type', 'f', '-newerct', `@${since}`, '-size', '+0', '-printf', '%s %p\\0'],
  ]);
  if (!ok && stdout === '') return null;
  return [...new Set(stdout.split('\0').slice(0, -1))]
    .sort((a, b) => Number.parseInt(b, 10) - Number.parseInt(a, 10))
    .map((line) => line.slice(line.indexOf(ROOT) + ROOT.length));
}
