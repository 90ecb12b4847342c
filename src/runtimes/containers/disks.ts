import { posix } from 'node:path';
import { quote } from 'shlex';
import { HarnessError, messageOf } from '../../base/errors.ts';
import { hashOf } from '../../base/random.ts';
import type { NodeId } from '../../contract/system.ts';
import type { TornFile } from '../../contract/torn-file.ts';
import type { RemoteShell } from '../remote/shell.ts';
import { findUncutFiles } from './disks-coverage.ts';
import { docker } from './engine/docker-cli.ts';
import { formatLabels } from './engine/names.ts';
import type { ClusterLayout } from './layout.ts';
import { openShell } from './network/holders.ts';
import type { Volume } from './project/read-project.ts';

/** Only what a store writes takes space on this machine. */
const SIZE = '8G';
/**
 * We commit the journal ourselves, because the flushes of ext4's own timer would look like syncs of
 * the store.
 */
const MOUNT_OPTIONS = 'commit=300';
/** By default, ext4 commits its journal after this time. */
const COMMIT_MS = 5000;
const WRITE_BACK_TICK_MS = 1000;
/** The major number of loop devices. */
const LOOP = 7;

/**
 * A volume with a file for each device, by which the engine mounts it. An engine that runs in a
 * container gets no new devices in its own `/dev`. It is a tmpfs, because the engine's disk may
 * forbid devices.
 */
const DEVICES = '/devices';

/** What it takes to create block devices, to mount them, and to open the folders of any user. */
const CAPABILITIES = ['SYS_ADMIN', 'MKNOD', 'DAC_OVERRIDE'];

/** The options of `docker run` for the container that holds the disks. */
export const DISK_RIGHTS: readonly string[] = [
  ...['--network', 'none', '--security-opt', 'apparmor=unconfined'],
  ...['--cap-drop', 'ALL', ...CAPABILITIES.flatMap((capability) => ['--cap-add', capability])],
  ...['--device', '/dev/loop-control', '--device-cgroup-rule', 'b 7:* rmw'],
  ...['--mount', `type=volume,target=${DEVICES},volume-opt=type=tmpfs,volume-opt=device=tmpfs`],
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
  /** The same device among the engine's files. */
  readonly enginePath: string;
  /** The file behind the device. */
  readonly image: string;
  /** When its old pages were last written, in seconds since 1970 on the engine's clock. */
  agedAtS: number;
  /** The number of its journal's commits, and when we first saw that number. */
  journal: { readonly commits: string; readonly sinceMs: number } | null;
  /** The file whose pages a failed sync has dropped, while they are still in the cache. */
  droppedInode: number | null;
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
 * system each. If a file system is shut down without notice, everything that has not reached it is
 * lost, whatever the store is written in. `docker/disk/pages.c` decides what reaches it without a
 * sync.
 *
 * A container keeps the file systems mounted. Otherwise Linux would sync one as soon as its node is
 * killed. When the container is gone, and no node uses the devices any more, Linux removes them.
 */
export class Disks {
  readonly #shell: RemoteShell;
  readonly #disks: readonly Disk[];
  /** The flushes of each node's disks after we last caused some ourselves. */
  readonly #flushes = new Map<NodeId, string>();
  /** The nodes that have caused a flush. */
  readonly #flushers = new Set<NodeId>();
  /** As `Coverage.hasSynced`, for each node that has lost power. */
  readonly #hasSynced = new Map<NodeId, boolean>();
  /** Seconds since 1970, on the engine's clock. */
  #syncedAt = '0';
  /** Null if the container is not that of a run. */
  #options: DiskOptions | null = null;
  /**
   * The last change. After one has failed, nobody knows what the disks hold, so all later ones fail
   * too.
   */
  #turn: Promise<unknown> = Promise.resolve();
  #speed = 1;
  #timer: NodeJS.Timeout | undefined;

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
    const format = `{{range .Mounts}}{{if eq .Destination "${DEVICES}"}}{{.Source}}{{end}}{{end}}`;
    const devices = await docker(['inspect', '--format', format, container]);
    const disks: Disk[] = [];
    for (const [number, volume] of volumes.entries()) {
      const image = `/disk-${number}`;
      const device = (await shell.run(newDisk(image))).trim();
      await shell.run(`mkdir -p /mnt${device} && ${mount(device)}`);
      const paths = { device, enginePath: posix.join(devices, posix.basename(device)), image };
      disks.push({ ...volume, ...paths, agedAtS: 0, journal: null, droppedInode: null });
    }
    return new Disks(shell, disks);
  }

  /** The kernel's names of the devices, such as `loop3`. */
  get devices(): readonly string[] {
    return this.#disks.map(({ device }) => posix.basename(device));
  }

  /** What a compose file says about the volumes, by name. */
  get volumes(): ReadonlyMap<string, Volume> {
    return new Map(
      this.#disks.map(({ volume, enginePath: device }) => [
        volume,
        { driver: 'local', driver_opts: { type: 'ext4', device, o: MOUNT_OPTIONS } },
      ]),
    );
  }

  /**
   * Makes everything durable that was written so far. From then on, the disks are written as by a
   * default Linux.
   *
   * @param speed of the nodes' clocks, by which a store would wait for that
   */
  async sync(speed = 1): Promise<void> {
    this.#speed = speed;
    for (const { device } of this.#disks) await this.#shell.run(`sync --file-system /mnt${device}`);
    for (const { node } of this.#disks) this.#flushes.set(node, await this.#readFlushes(node));
    this.#syncedAt = (await this.#shell.run('date +%s.%N')).trim();
    for (const disk of this.#disks) disk.agedAtS = Math.floor(Number(this.#syncedAt));
    this.#timer ??= setTimeout(() => {
      // The next power cut throws the error.
      this.#inTurn(() => this.#writeBack()).then(
        () => this.#timer?.refresh(),
        () => {},
      );
    }, WRITE_BACK_TICK_MS).unref();
  }

  /**
   * Loses what was not synced. The node must be down, and stay down until this is done.
   *
   * @param tearSeed chooses a part of the unsynced pages that is kept. Default: none is
   * @throws HarnessError if something else keeps a disk mounted, or its folder is on another device
   */
  cutPower(node: NodeId, tearSeed?: number): Promise<readonly TornFile[]> {
    const disks = this.#disks.filter((disk) => disk.node === node);
    const cut = async () => {
      this.#hasSynced.set(node, this.#flushers.has(node));
      const torn: TornFile[][] = [];
      for (const [at, disk] of disks.entries()) {
        if (tearSeed !== undefined) torn.push(await this.#tear(disk, hashOf(tearSeed, at)));
        await this.#runPages(disk, 'shutdown', Number(disk.device.replace('/dev/loop', '')));
        await this.#shell.run(`umount /mnt${disk.device}`);
      }
      for (const disk of disks) await this.#mountAgain(disk);
      return torn.flat();
    };
    return this.#inTurn(() => this.#withOwnFlushes(node, cut));
  }

  /**
   * Does what Linux does when a sync fails: the file's unsynced pages can still be read, but no
   * later sync writes them. `restoreDropped`, `forgetDropped` or a power cut must follow before the
   * node starts again.
   *
   * @param file as `major:minor:inode`. Nothing happens if it is not on these disks
   */
  dropPages(file: string): Promise<void> {
    const [major, minor, inode = 0] = file.split(':').map(Number);
    const disk = this.#disks.find(({ device }) => major === LOOP && device === `/dev/loop${minor}`);
    return this.#inTurn(async () => {
      if (disk?.droppedInode !== null) return;
      disk.droppedInode = inode;
      await this.#runPages(disk, 'drop', inode);
    });
  }

  /**
   * Writes the dropped pages after all, as if the sync had failed only at its end. The node must be
   * down.
   */
  restoreDropped(node: NodeId): Promise<void> {
    return this.#settleDropped(node, (disk, inode) => this.#runPages(disk, 'restore', inode));
  }

  /**
   * Empties the cache as a reboot does, so the next process reads what the disk really has. The
   * node must be down.
   */
  forgetDropped(node: NodeId): Promise<void> {
    return this.#settleDropped(node, async (disk) => {
      await this.#shell.run(`umount /mnt${disk.device}`);
      await this.#mountAgain(disk);
    });
  }

  /**
   * Tests whether the nodes that have lost power keep their data on these disks. It lists those
   * that may have changed other files since `sync`.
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
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#shell.close();
  }

  /**
   * Writes what a default Linux would write by now. This machine may be set to wait much longer.
   */
  async #writeBack(): Promise<void> {
    for (const disk of this.#disks) {
      disk.agedAtS = Number(await this.#runPages(disk, 'age', disk.agedAtS));
      // A commit is noticed up to a tick late.
      if ((await this.#measureJournalAgeMs(disk)) < COMMIT_MS / this.#speed - WRITE_BACK_TICK_MS)
        continue;
      await this.#withOwnFlushes(disk.node, () => this.#runPages(disk, 'commit'));
    }
  }

  async #measureJournalAgeMs(disk: Disk): Promise<number> {
    const info = `/proc/fs/jbd2/${posix.basename(disk.device)}-8/info`;
    const commits = await this.#shell.run(`read commits rest <${info} && echo $commits`);
    if (disk.journal?.commits !== commits) disk.journal = { commits, sinceMs: performance.now() };
    return performance.now() - disk.journal.sinceMs;
  }

  async #tear(disk: Disk, seed: number): Promise<TornFile[]> {
    const lines = (await this.#runPages(disk, 'tear', seed)).split('\n').slice(0, -1);
    return lines.map((line) => {
      const [kept, unsynced, path = ''] = line.split('\t');
      return { node: disk.node, path, unsyncedPages: Number(unsynced), keptPages: Number(kept) };
    });
  }

  #settleDropped(
    node: NodeId,
    settle: (disk: Disk, inode: number) => Promise<unknown>,
  ): Promise<void> {
    return this.#inTurn(async () => {
      for (const disk of this.#disks) {
        const inode = disk.droppedInode;
        if (disk.node !== node || inode === null) continue;
        await this.#withOwnFlushes(node, () => settle(disk, inode));
        disk.droppedInode = null;
      }
    });
  }

  async #mountAgain(disk: Disk): Promise<void> {
    await this.#shell.run(recover(disk));
    disk.journal = null;
    disk.droppedInode = null;
  }

  #runPages(
    { image, device }: Disk,
    command: 'age' | 'commit' | 'tear' | 'drop' | 'restore' | 'shutdown',
    number = 0,
  ): Promise<string> {
    return this.#shell.run(
      `SPEED=${this.#speed} pages ${image} /mnt${device} ${command} ${number}`,
    );
  }

  #inTurn<T>(change: () => Promise<T>): Promise<T> {
    const done = this.#turn.then(change);
    this.#turn = done;
    return done;
  }

  /** The flushes during `change` do not count as syncs of the node. */
  async #withOwnFlushes<T>(node: NodeId, change: () => Promise<T>): Promise<T> {
    if ((await this.#readFlushes(node)) !== this.#flushes.get(node)) this.#flushers.add(node);
    const result = await change();
    this.#flushes.set(node, await this.#readFlushes(node));
    return result;
  }

  /**
   * A sync ends with a flush, and Linux's own write-back does not. Before Linux 5.5, any write
   * counts.
   */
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
    `if ${isInUse}; then echo ${quote(problem)}; false; else ${mount(device)}; fi`,
  ].join('\n');
}

/**
 * Shell commands that make a disk and print its device. Without `lost+found`, as some stores want
 * an empty folder.
 */
function newDisk(image: string): string {
  return [
    '(set -e',
    `file=${image}`,
    `truncate -s ${SIZE} $file`,
    'mkfs.ext4 -q -b 4096 -m 0 -J size=64 -E lazy_itable_init=1,lazy_journal_init=1,nodiscard $file',
    "debugfs -w -R 'rmdir lost+found' $file 2>/dev/null",
    // Another run may take the free device first. The error of that attempt must not pass for the
    // device's name.
    'for attempt in 1 2 3 4 5; do',
    'free=$(losetup --find)',
    `[ -e $free ] || mknod $free b ${LOOP} \${free#/dev/loop}`,
    'device=$(losetup --find --show $file 2>&1) && break',
    'done',
    '[ -b "$device" ] || { echo "$device"; exit 1; }',
    `mknod -m 600 ${DEVICES}/\${device#/dev/} b ${LOOP} \${device#/dev/loop}`,
    // While somebody has the device open, `--detach` only says that it ends with its last user.
    'exec 3<$device',
    'sleep infinity >/dev/null 2>&1 &',
    'losetup --detach $device',
    'echo $device)',
  ].join('\n');
}
