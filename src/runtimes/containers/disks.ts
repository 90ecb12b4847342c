import { posix } from 'node:path';
import { shellWord } from '../../base/command-line.ts';
import { HarnessError, messageOf } from '../../base/errors.ts';
import type { NodeId } from '../../contract/system.ts';
import type { RemoteShell } from '../remote/shell.ts';
import { findUncutFiles } from './disks-coverage.ts';
import { docker } from './engine/docker-cli.ts';
import { formatLabels } from './engine/names.ts';
import type { ClusterLayout } from './layout.ts';
import { openShell } from './network/holders.ts';
import type { Volume } from './project/read-project.ts';

/** Only what a store writes takes space on this machine. */
const SIZE = '8G';
/** How often Linux commits data that no program has synced. By default it does so after 5 s. */
const COMMIT_S = 300;
const MOUNT_OPTIONS = `commit=${COMMIT_S}`;

/** What it takes to create block devices, to mount them, and to open the folders of any user. */
const CAPABILITIES = ['SYS_ADMIN', 'MKNOD', 'DAC_OVERRIDE'];

/** The options of `docker run` for the container that holds the disks. */
export const DISK_RIGHTS: readonly string[] = [
  ...['--network', 'none', '--security-opt', 'apparmor=unconfined'],
  ...['--cap-drop', 'ALL', ...CAPABILITIES.flatMap((one) => ['--cap-add', one])],
  ...['--device', '/dev/loop-control', '--device-cgroup-rule', 'b 7:* rmw'],
];

/** What is needed to create disks that can lose power. */
export interface DiskOptions {
  /** Has the programs that make file systems. */
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
}

/** A named volume of a node. */
export interface NodeVolume {
  readonly node: NodeId;
  readonly volume: string;
}

/** A node's volume, and the loop device that holds it. */
interface Disk extends NodeVolume {
  /** Such as `/dev/loop3`. */
  readonly device: string;
}

/** What the power cuts of a node may have missed. */
interface Coverage {
  readonly node: NodeId;
  /** As `findUncutFiles` returns them. */
  readonly paths: readonly string[] | null;
  /** Whether it had synced anything on its disks before one of the cuts. */
  readonly hasSynced: boolean;
}

/**
 * Disks of their own for the nodes' volumes: files that Linux uses as block devices, with a file
 * system each. If a file system is shut down without notice, everything that was not synced is
 * lost, whatever the store is written in.
 *
 * A container keeps the file systems mounted. Otherwise Linux would sync one as soon as its node is
 * killed. When the container is gone, and no node uses the devices any more, Linux removes them.
 */
export class Disks {
  readonly #shell: RemoteShell;
  readonly #disks: readonly Disk[];
  /** The flushes of each node's disks after we last caused some ourselves. */
  readonly #flushes = new Map<NodeId, string>();
  /** As `Coverage.hasSynced`, for each node that has lost power. */
  readonly #hasSynced = new Map<NodeId, boolean>();
  /** Seconds since 1970, on the engine's clock. */
  #syncedAt = '0';
  /** Null if the container is not that of a run. */
  #options: DiskOptions | null = null;

  private constructor(shell: RemoteShell, disks: readonly Disk[]) {
    this.#shell = shell;
    this.#disks = disks;
  }

  /**
   * Creates an empty disk for each volume.
   *
   * @throws HarnessError if the engine does not allow it; the container may exist nevertheless
   */
  static async create(
    layout: Pick<ClusterLayout, 'project'>,
    volumes: readonly NodeVolume[],
    { image, labels }: DiskOptions,
  ): Promise<Disks> {
    const name = `${layout.project}-disks`;
    try {
      await docker([
        ...['run', '--detach', '--name', name, '--restart', 'no'],
        ...formatLabels(labels),
        ...[...DISK_RIGHTS, image, 'sleep', 'infinity'],
      ]);
      const disks = await Disks.createIn(name, volumes);
      disks.#options = { image, labels };
      return disks;
    } catch (error) {
      throw new HarnessError(
        `${explainDiskFailure(error)}. Choose faults without power-cut, for example --faults partition,crash,pause`,
        { cause: error },
      );
    }
  }

  /** Like `create`, in a container that runs with `DISK_RIGHTS`. */
  static async createIn(container: string, volumes: readonly NodeVolume[]): Promise<Disks> {
    const shell = openShell(container);
    const disks: Disk[] = [];
    for (const [number, volume] of volumes.entries()) {
      const device = (await shell.run(newDisk(number))).trim();
      await shell.run(`mkdir -p /mnt${device} && ${mount(device)}`);
      disks.push({ ...volume, device });
    }
    return new Disks(shell, disks);
  }

  /** What a compose file says about the volumes, by name. */
  get volumes(): ReadonlyMap<string, Volume> {
    return new Map(
      this.#disks.map(({ volume, device }) => [
        volume,
        { driver: 'local', driver_opts: { type: 'ext4', device, o: MOUNT_OPTIONS } },
      ]),
    );
  }

  /** Makes everything durable that was written so far. */
  async sync(): Promise<void> {
    for (const { device } of this.#disks) await this.#shell.run(`sync --file-system /mnt${device}`);
    for (const { node } of this.#disks) this.#flushes.set(node, await this.#readFlushes(node));
    this.#syncedAt = (await this.#shell.run('date +%s.%N')).trim();
  }

  /**
   * Loses what was not synced. The node must be down, and stay down until this is done.
   *
   * @throws HarnessError if something else keeps a disk mounted
   */
  async cutPower(node: NodeId): Promise<void> {
    const disks = this.#disks.filter((disk) => disk.node === node);
    const hasFlushed = (await this.#readFlushes(node)) !== this.#flushes.get(node);
    this.#hasSynced.set(node, hasFlushed || this.#hasSynced.get(node) === true);
    for (const { device } of disks) {
      await this.#shell.run(`xfs_io -x -c shutdown /mnt${device} && umount /mnt${device}`);
    }
    for (const disk of disks) await this.#shell.run(recover(disk));
    this.#flushes.set(node, await this.#readFlushes(node));
  }

  /**
   * Tests whether the nodes that have lost power keep their data on these disks. It lists those that
   * may have changed other files since `sync`.
   */
  async checkCoverage(layout: ClusterLayout): Promise<readonly Coverage[]> {
    const options = this.#options;
    const all = await Promise.all(
      [...this.#hasSynced].map(async ([node, hasSynced]) => {
        const volumes = this.#disks.flatMap((disk) => (disk.node === node ? disk.volume : []));
        const search = options && { ...options, volumes, since: this.#syncedAt };
        const paths = search && (await findUncutFiles(layout, node, search).catch(() => null));
        return { node, paths, hasSynced };
      }),
    );
    return all.filter(({ paths }) => paths?.length !== 0).sort((a, b) => a.node - b.node);
  }

  close(): void {
    this.#shell.close();
  }

  /** A sync ends with a flush, and Linux's own write-back does not. Before Linux 5.5, any write counts. */
  #readFlushes(node: NodeId): Promise<string> {
    const files = this.#disks.flatMap((disk) =>
      disk.node === node ? `/sys/block/${posix.basename(disk.device)}/stat` : [],
    );
    return this.#shell.run(`awk '{ print (NF < 16 ? $5 : $16) }' /dev/null ${files.join(' ')}`);
  }
}

/** Says what an engine needs for disks, and what went wrong. */
export function explainDiskFailure(error: unknown): string {
  const [cause] = messageOf(error).split('\n');
  return `this Docker engine cannot cut the power of nodes, which takes root and loop devices (${cause})`;
}

function mount(device: string): string {
  return `mount -t ext4 -o ${MOUNT_OPTIONS} ${device} /mnt${device}`;
}

/**
 * Shell commands that start a file system again after its shutdown. That works only after its last
 * mount is gone: until then, a new mount gets the dead one, in which every call fails.
 */
function recover({ volume, device }: Disk): string {
  const isInUse = `[ -e /proc/fs/ext4/${posix.basename(device)} ]`;
  const problem = `something keeps the volume '${volume}' mounted, so its disk cannot start again`;
  return [
    `for attempt in $(seq 100); do ${isInUse} || break; sleep 0.1; done`,
    `if ${isInUse}; then echo ${shellWord(problem)}; false; else ${mount(device)}; fi`,
  ].join('\n');
}

/**
 * Shell commands that make a disk and print its device. Without `lost+found`, as some stores want
 * an empty folder.
 */
function newDisk(number: number): string {
  return [
    '(set -e',
    `file=/disk-${number}`,
    `truncate -s ${SIZE} $file`,
    'mkfs.ext4 -q -m 0 -J size=64 -E lazy_itable_init=1,lazy_journal_init=1,nodiscard $file',
    "debugfs -w -R 'rmdir lost+found' $file 2>/dev/null",
    // Another run may take the free device first.
    'for attempt in 1 2 3 4 5; do',
    'free=$(losetup --find)',
    `[ -e $free ] || mknod $free b 7 \${free#/dev/loop}`,
    'device=$(losetup --find --show $file) && break',
    'done',
    // While somebody has the device open, `--detach` only says that it ends with its last user.
    'exec 3<$device',
    'sleep infinity >/dev/null 2>&1 &',
    'losetup --detach $device',
    'echo $device)',
  ].join('\n');
}
