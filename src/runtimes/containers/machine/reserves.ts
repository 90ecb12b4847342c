import { ShortageError } from '../../../base/errors.ts';
import type { RemoteShell } from '../../remote/shell.ts';

const KIB = 1024;
const MIB = 1024 * KIB;
/** The block size of our disks. */
const BLOCK_BYTES = 4096;

/**
 * What must stay free, so that the engine can still remove the run, and the machine stays usable.
 */
const RESOURCES = {
  disk: {
    reserveBytes: 512 * MIB,
    name: 'disk space',
    fix: "Free some space there ('docker system df' shows what is using it), or let the store write less",
  },
  memory: {
    reserveBytes: 256 * MIB,
    name: 'memory',
    fix: 'Give the engine more memory, stop other programs, or run fewer clusters at once',
  },
  cgroup: {
    reserveBytes: 256 * MIB,
    name: 'the memory that its cgroup allows',
    fix: 'Raise the memory limit of the container or slice in which the engine runs, or run fewer clusters at once',
  },
} as const;

type Resource = keyof typeof RESOURCES;

/**
 * How long it may take to notice a shortage and to kill the services. What they use meanwhile is no
 * reserve.
 */
const REACTION_MS = 1000;
/** A store hardly takes space or memory faster, so measurements can be rare while much is left. */
const MAX_BYTES_PER_MS = 4 * MIB;
const MIN_PAUSE_MS = 200;
const MAX_PAUSE_MS = 5000;

/**
 * The bytes that are left of a resource, and how fast they have dwindled since the measurement
 * before.
 */
interface Level {
  readonly bytes: number;
  readonly atMs: number;
  readonly bytesPerMs: number;
}

/**
 * Watches the engine's disk and memory from inside a container, and reports before one of them runs
 * out.
 */
export class Reserves {
  readonly #shell: Pick<RemoteShell, 'run'>;
  readonly #script: string;
  readonly #onShortage: (error: ShortageError) => void;
  readonly #levels = new Map<Resource, Level>();
  #timer: NodeJS.Timeout | undefined;
  #measuring: Promise<void> | null = null;
  #isClosed = false;

  /**
   * @param shell runs in a container with the options of `listCgroupOptions`
   * @param devices the names of our loop devices, such as `loop3`
   * @param onShortage called at most once
   */
  constructor(
    shell: Pick<RemoteShell, 'run'>,
    devices: readonly string[],
    onShortage: (error: ShortageError) => void,
  ) {
    this.#shell = shell;
    this.#script = writeScript(devices);
    this.#onShortage = onShortage;
  }

  /** Measures now, and from then on by itself. Never rejects. */
  measure(): Promise<void> {
    this.#measuring ??= this.#measure().finally(() => {
      this.#measuring = null;
    });
    return this.#measuring;
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
  }

  async #measure(): Promise<void> {
    clearTimeout(this.#timer);
    // A shell that has ended fails the run elsewhere.
    const output = await this.#shell.run(this.#script).catch(() => '');
    if (this.#isClosed) return;
    let pauseMs = MAX_PAUSE_MS;
    for (const [resource, bytes] of parseLevels(output)) {
      if (bytes === Infinity) continue;
      const bytesPerMs = this.#noteLevel(resource, bytes);
      const spareBytes = bytes - RESOURCES[resource].reserveBytes - bytesPerMs * REACTION_MS;
      if (spareBytes < 0) {
        this.close();
        return this.#onShortage(explainShortage(resource, bytes, bytesPerMs));
      }
      pauseMs = Math.min(pauseMs, spareBytes / MAX_BYTES_PER_MS);
    }
    this.#timer = setTimeout(() => this.measure(), Math.max(MIN_PAUSE_MS, pauseMs)).unref();
  }

  /**
   * Returns the slower of the last two rates, because a store that reserves one large file does not
   * go on like that.
   */
  #noteLevel(resource: Resource, bytes: number): number {
    const atMs = performance.now();
    const last = this.#levels.get(resource) ?? { bytes, atMs, bytesPerMs: 0 };
    const bytesPerMs = Math.max(0, last.bytes - bytes) / Math.max(MIN_PAUSE_MS, atMs - last.atMs);
    this.#levels.set(resource, { bytes, atMs, bytesPerMs });
    return Math.min(bytesPerMs, last.bytesPerMs);
  }
}

/**
 * The options of `docker run` with which a container can read the cgroups above its own.
 *
 * @param hasOldCgroups whether the engine limits memory with version 1. A container then sees only
 *   its own folder
 */
export function listCgroupOptions(hasOldCgroups: boolean): readonly string[] {
  const folder = '/sys/fs/cgroup/memory';
  const mount = ['--mount', `type=bind,source=${folder},target=${folder},readonly`];
  return ['--cgroupns', 'host', ...(hasOldCgroups ? mount : [])];
}

/**
 * Shell commands that print the free blocks of the engine's disks, and lines of kernel files after
 * their paths. The layers of containers may be on another disk than logs and volumes, whose disk
 * also has `/etc/hostname`.
 */
function writeScript(devices: readonly string[]): string {
  const delayed = devices.map((name) => `/sys/fs/ext4/${name}/delayed_allocation_blocks`);
  return `stat --file-system --format 'disk %a %S %b' / /etc/hostname
files=
while IFS=: read -r id controllers path; do
  case $controllers in
    '') root=/sys/fs/cgroup names='max current' ;;
    *memory*) root=/sys/fs/cgroup/memory names='limit_in_bytes usage_in_bytes' ;;
    *) continue ;;
  esac
  path=$path/
  while [ -n "$path" ]; do
    path=\${path%/*}
    for name in $names stat; do files="$files $root$path/memory.$name"; done
  done
done </proc/self/cgroup
grep -sHE '^([0-9]+$|MemAvailable:|(total_)?(in)?active_file |slab_reclaimable )' /proc/meminfo $files ${delayed.join(' ')}
true`;
}

/** The bytes that are left of each resource. Infinity if the engine shows no limit. */
function parseLevels(output: string): ReadonlyMap<Resource, number> {
  const find = (pattern: RegExp) => [...output.matchAll(pattern)].map(([, ...groups]) => groups);
  // A file system that has no size reports no blocks at all.
  const free = find(/^disk (\d+) (\d+) [1-9]/gm).map(
    ([count, size]) => Number(count) * Number(size),
  );
  // These wait in the cache of our disks. They reach the engine's disk later, at the latest in the
  // cleanup.
  const delayed = find(/delayed_allocation_blocks:(\d+)$/gm).reduce(
    (sum, [count]) => sum + Number(count),
    0,
  );
  const available = find(/MemAvailable: *(\d+) kB/g).map(([kib]) => Number(kib) * KIB);
  const limits = find(/^(.*)\/memory\.(?:max|limit_in_bytes):(\d+)$/gm);
  return new Map([
    ['disk', Math.min(...free) - delayed * BLOCK_BYTES],
    ['memory', Math.min(...available)],
    [
      'cgroup',
      Math.min(...limits.map(([folder = '', limit]) => Number(limit) - readUsage(output, folder))),
    ],
  ]);
}

/** What a cgroup uses, without the caches that Linux can take back. */
function readUsage(output: string, folder: string): number {
  const read = (...names: readonly string[]) => {
    const starts = names.map((name) => `${folder}/memory.${name}`);
    const lines = output
      .split('\n')
      .filter((line) => starts.some((start) => line.startsWith(start)));
    return lines.reduce((sum, line) => sum + Number(/\d+$/.exec(line)), 0);
  };
  return (
    read('current:', 'usage_in_bytes:') -
    // In version 1, only the totals include the cgroups below.
    (read('stat:total_') || read('stat:'))
  );
}

function explainShortage(resource: Resource, bytes: number, bytesPerMs: number): ShortageError {
  const { name, reserveBytes, fix } = RESOURCES[resource];
  const format = (count: number) => `${Math.max(0, Math.floor(count / MIB))} MiB`;
  const pace = bytes < reserveBytes ? '' : `, and ${format(bytesPerMs * 1000)} went each second`;
  return new ShortageError(
    `the Docker engine is running out of ${name}: ${format(bytes)} were left${pace}. A run ends before less than ${format(reserveBytes)} are left. ${fix}.`,
  );
}
