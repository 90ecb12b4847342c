import { Random } from '../../../base/random.ts';
import {
  type DiskFailure,
  type DiskOperation,
  SimDisk,
} from '../../../runtimes/simulator/sim-disk.ts';

/**
 * A simulated disk that records its calls and fails on request. Without a clock, a test runs the
 * calls itself, one by one.
 */
export class TestDisk extends SimDisk {
  /** Calls that succeeded, such as `append wal-00000001.log`. */
  readonly journal: string[] = [];
  /** Calls whose journal line contains this text fail. */
  failing: string | null = null;
  /** Message of those failures. */
  failure = 'EIO';
  /** Total size that all files may have. An append that needs more is only written partly. */
  capacity: number = Number.POSITIVE_INFINITY;
  readonly #steps: (() => void)[];

  constructor(
    random: Random = new Random(1),
    later?: (delayNs: number, action: () => void) => void,
  ) {
    const steps: (() => void)[] = [];
    super(random, later ?? ((_delayNs, action) => steps.push(action)));
    this.#steps = steps;
  }

  get names(): string[] {
    return this.content.names;
  }

  /** Total size of all files. */
  get used(): number {
    return this.names.reduce((sum, name) => sum + this.bytesOf(name).length, 0);
  }

  bytesOf(name: string): Buffer {
    return Buffer.from(this.content.get(name)?.bytes ?? []);
  }

  /**
   * Stores a file as an earlier process left it.
   *
   * @param synced how many of its bytes are synced; if 0, its name is not synced either
   */
  put(name: string, bytes: Uint8Array, synced: number = bytes.length): void {
    this.content.remove(name);
    this.content.syncNames();
    const file = this.content.open(name);
    file.append(bytes.subarray(0, synced));
    file.sync();
    file.append(bytes.subarray(synced));
    if (synced > 0) this.content.syncNames();
  }

  /** Runs the next call. @returns false if there is none */
  next(): boolean {
    const step = this.#steps.shift();
    step?.();
    return step !== undefined;
  }

  /** Runs all calls, including those that callbacks make. */
  drain(): void {
    while (this.next());
  }

  override kill(): void {
    super.kill();
    this.#steps.length = 0;
  }

  /** The power fails. By default, everything is lost that was not synced. */
  override cutPower(keepsNames = false, keptBytes: (unsynced: number) => number = () => 0): void {
    this.kill();
    this.content.cutPower(keepsNames, keptBytes);
  }

  protected override findFailure(
    operation: DiskOperation,
    target: string,
    length = 0,
  ): DiskFailure | null {
    const call = `${operation} ${target}`.trim();
    if (this.failing !== null && call.includes(this.failing)) {
      return { error: new Error(this.failure), writtenBytes: 0 };
    }
    this.journal.push(call);
    const free = this.capacity - this.used;
    return length > free ? { error: new Error('ENOSPC'), writtenBytes: free } : null;
  }
}
