import { closeSync, openSync, readFileSync, readSync } from 'node:fs';

/** The kernel's uptime in seconds, with two decimals. */
const UPTIME_FILE = '/proc/uptime';
const BOOT_ID_FILE = '/proc/sys/kernel/random/boot_id';
/** Field 22 in a process's stat is its start time, in these ticks since the kernel started. */
const TICKS_PER_SECOND = 100;
const FIELDS_AFTER_NAME = 19;

/**
 * The uptime of the kernel. It is the same for all containers on a machine, even if their clocks
 * are skewed, because that affects libc but not files. It is used only in traces, to put events of
 * several nodes in order. No node bases a decision on it.
 */
export class Uptime {
  /** The result of the last `update`, in milliseconds. */
  lastReadMs = 0;
  /** Identifies one run of the kernel. Uptimes can be compared only if these are equal. */
  readonly bootId: string;
  readonly #descriptor: number;
  readonly #buffer = Buffer.alloc(64);
  #latestMs = 0;
  #isClosed = false;

  private constructor(descriptor: number, bootId: string) {
    this.#descriptor = descriptor;
    this.bootId = bootId;
  }

  /**
   * @returns null if there is no such file, or if it shows the uptime of the container instead of
   *   the kernel (as with lxcfs): then this process seems to have started before it
   */
  static open(): Uptime | null {
    try {
      const bootId = readFileSync(BOOT_ID_FILE, 'latin1').trim();
      const startMs = ownStartMs();
      const uptime = new Uptime(openSync(UPTIME_FILE, 'r'), bootId);
      if (uptime.nowMs() + 1_000 >= startMs) return uptime;
      uptime.close();
    } catch {
      // Not Linux.
    }
    return null;
  }

  /** The uptime in milliseconds, with a precision of 10. After `close`, the last known value. */
  nowMs(): number {
    if (this.#isClosed) return this.#latestMs;
    const length = readSync(this.#descriptor, this.#buffer, 0, this.#buffer.length, 0);
    const text = this.#buffer.toString('latin1', 0, length);
    this.#latestMs = Math.round(Number.parseFloat(text) * 1_000);
    return this.#latestMs;
  }

  /** Reads the uptime before a step, for the trace of this step. */
  update(): void {
    this.lastReadMs = this.nowMs();
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    closeSync(this.#descriptor);
  }
}

function ownStartMs(): number {
  const stat = readFileSync('/proc/self/stat', 'latin1');
  // The process name before it may contain spaces.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fields[FIELDS_AFTER_NAME]) / TICKS_PER_SECOND) * 1_000;
}
