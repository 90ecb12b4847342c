import type { Disk, DiskCallback } from '../../base/disk.ts';
import type { DiskProblem } from '../../base/disk-problem.ts';
import type { Random } from '../../base/random.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { DiskMoment } from './ambush.ts';
import { DiskContent, type SimFile } from './disk-content.ts';
import type { DiskState } from './probes.ts';

/** Some consecutive bytes of a file. */
export interface ByteRange {
  readonly from: number;
  readonly to: number;
}

/** Typical times of an SSD, in µs: a write to the page cache, a sync, and a rare slow sync. */
export const WRITE_US: ByteRange = { from: 5, to: 40 };
export const SYNC_US: ByteRange = { from: 150, to: 900 };
export const SLOW_SYNC_US: ByteRange = { from: 2_000, to: 15_000 };
export const SLOW_SYNC_PERCENT: number = 2;

/** How often a simulated disk fails, per 10,000 calls of each kind. */
export interface DiskFailureRates {
  /** An append fails with ENOSPC after writing a random part of the data. */
  readonly fullPer10k: number;
  /** A sync fails with EIO (see `SimFile.failSync`). */
  readonly syncFailsPer10k: number;
}

/** The operations of `Disk`. */
export type DiskOperation =
  | 'list'
  | 'read'
  | 'append'
  | 'rename'
  | 'remove'
  | 'sync'
  | 'sync directory';

/** How a call of the disk fails. */
export interface DiskFailure {
  readonly error: Error;
  /** How many bytes a failed append has written. */
  readonly writtenBytes: number;
}

/** A call that waits for the disk, or is in progress. */
interface Call {
  readonly durationUs: number;
  readonly run: () => void;
  /** Runs a random part of the call. */
  readonly tear: () => void;
}

/**
 * A simulated disk. Its content outlives the processes of its node. Calls run one after the other.
 * If the process dies during a call, that call is done partly or not at all.
 */
export class SimDisk implements Disk {
  readonly content: DiskContent = new DiskContent();
  /** Called after a change that is not durable yet. It may kill the process. */
  onChange: (moment: DiskMoment) => void = () => {};
  /** Called when a fault makes a call fail. */
  onFailure: (call: 'write' | 'sync') => void = () => {};
  readonly #random: Random;
  readonly #later: (delayNs: number, action: () => void) => void;
  readonly #rates: DiskFailureRates | null;
  readonly #syncLatencyUs: number;
  /** The first call is in progress, the others wait. */
  #calls: Call[] = [];
  #problem: DiskProblem = {};
  /** Whether the first call waits for the end of a stall. */
  #isWaiting = false;
  #affectedCalls = 0;
  #hasFailedSync = false;

  /**
   * @param later runs an action after a delay, unless the node's process has died by then
   * @param syncLatencyMs how much longer a sync takes than on an SSD, at most
   */
  constructor(
    random: Random,
    later: (delayNs: number, action: () => void) => void,
    rates: DiskFailureRates | null = null,
    syncLatencyMs = 0,
  ) {
    this.#random = random;
    this.#later = later;
    this.#rates = rates;
    this.#syncLatencyUs = 1000 * syncLatencyMs;
  }

  /** How many calls were delayed or refused because of `problem`. */
  get affectedCalls(): number {
    return this.#affectedCalls;
  }

  get state(): DiskState {
    const hasUnsynced = this.content.names.some((name) => this.content.get(name)?.hasUnsynced);
    return { hasUnsynced, hasFailedSync: this.#hasFailedSync };
  }

  /** Replaces what is wrong with this disk. */
  setProblem(problem: DiskProblem): void {
    this.#problem = problem;
    if (problem.isStalled || !this.#isWaiting) return;
    this.#isWaiting = false;
    this.#runNext();
  }

  list(done: (error: Error | null, names: readonly string[]) => void): void {
    this.#call(WRITE_US, () => {
      done(this.findFailure('list', '')?.error ?? null, this.content.names);
    });
  }

  read(name: string, done: (error: Error | null, bytes: Uint8Array) => void): void {
    this.#callFile('read', name, WRITE_US, (error, file) =>
      done(error, Uint8Array.from(file?.bytes ?? [])),
    );
  }

  append(name: string, bytes: Uint8Array, done: DiskCallback): void {
    const write = (length: number) => this.content.open(name).append(bytes.subarray(0, length));
    const run = () => {
      const failure = this.findFailure('append', name, bytes.length);
      write(failure?.writtenBytes ?? bytes.length);
      done(failure?.error ?? null);
      this.onChange('write');
    };
    this.#call(WRITE_US, run, () => write(this.#random.between(0, bytes.length)));
  }

  rename(from: string, to: string, done: DiskCallback): void {
    this.#callFile('rename', from, WRITE_US, (error) => {
      if (error === null) this.content.rename(from, to);
      done(error);
      this.onChange('rename');
    });
  }

  remove(name: string, done: DiskCallback): void {
    this.#callFile('remove', name, WRITE_US, (error) => {
      if (error === null) this.content.remove(name);
      done(error);
      this.onChange('truncate');
    });
  }

  syncFile(name: string, done: DiskCallback): void {
    const isSlow = this.#random.chance(SLOW_SYNC_PERCENT);
    this.#callFile('sync', name, this.#syncTime(isSlow ? SLOW_SYNC_US : SYNC_US), (error, file) => {
      if (error === null) file?.sync();
      else file?.failSync();
      this.#hasFailedSync ||= error !== null;
      done(error);
    });
  }

  syncDirectory(done: DiskCallback): void {
    this.#call(this.#syncTime(SYNC_US), () => {
      const failure = this.findFailure('sync directory', '');
      if (failure === null) this.content.syncNames();
      done(failure?.error ?? null);
    });
  }

  #syncTime({ from, to }: ByteRange): ByteRange {
    return { from: from + Math.floor(this.#syncLatencyUs / 4), to: to + this.#syncLatencyUs };
  }

  /** The process died: the call in progress is done partly, those after it never. */
  kill(): void {
    this.#calls[0]?.tear();
    this.#calls = [];
    this.#isWaiting = false;
  }

  /** The power failed: chance decides how much remains of everything that was not synced. */
  cutPower(): void {
    this.#calls = [];
    this.#isWaiting = false;
    this.#hasFailedSync = false;
    const keepsNames = !this.#random.chance(50);
    this.content.cutPower(keepsNames, (unsynced) => this.#random.between(0, unsynced));
  }

  /** Decides whether a call fails, just before it runs. */
  protected findFailure(operation: DiskOperation, _name: string, length = 0): DiskFailure | null {
    const { isFull = false, failsNextSync = false } = this.#problem;
    const isSync = operation === 'sync';
    if (failsNextSync && isSync) this.#problem = { ...this.#problem, failsNextSync: false };
    if ((isFull && operation === 'append') || (failsNextSync && isSync)) {
      this.#affectedCalls += 1;
      this.onFailure(isSync ? 'sync' : 'write');
      return isSync ? this.#syncFailure() : this.#noSpace(length);
    }
    if (this.#rates === null) return null;
    const { fullPer10k, syncFailsPer10k } = this.#rates;
    if (operation === 'append' && this.#random.int(10_000) < fullPer10k) {
      return this.#noSpace(length);
    }
    if (isSync && this.#random.int(10_000) < syncFailsPer10k) return this.#syncFailure();
    return null;
  }

  #noSpace(length: number): DiskFailure {
    const error = new Error('ENOSPC: no space left on device, write');
    return { error, writtenBytes: this.#random.between(0, Math.max(0, length - 1)) };
  }

  #syncFailure(): DiskFailure {
    return { error: new Error('EIO: i/o error, fdatasync'), writtenBytes: 0 };
  }

  /** Runs a call that fails if there is no such file. */
  #callFile(
    operation: DiskOperation,
    name: string,
    duration: ByteRange,
    run: (error: Error | null, file: SimFile | undefined) => void,
  ): void {
    this.#call(duration, () => {
      const file = this.content.get(name);
      const missing = file === undefined ? new Error(`${name}: no such file`) : null;
      run(missing ?? this.findFailure(operation, name)?.error ?? null, file);
    });
  }

  #call(duration: ByteRange, run: () => void, tear: () => void = () => {}): void {
    this.#calls.push({ durationUs: this.#random.between(duration.from, duration.to), run, tear });
    if (this.#calls.length === 1) this.#runNext();
  }

  #runNext(): void {
    const call = this.#calls[0];
    if (call === undefined) return;
    const { isStalled = false, latencyMs = 0 } = this.#problem;
    if (isStalled || latencyMs > 0) this.#affectedCalls += 1;
    this.#isWaiting = isStalled;
    if (isStalled) return;
    this.#later(call.durationUs * 1000 + latencyMs * NS_PER_MS, () => {
      // The call may end the process. It is complete by then, so `kill` must not tear it.
      const complete: Call = { ...call, tear: () => {} };
      this.#calls[0] = complete;
      call.run();
      // If the process ended, the queue is cleared.
      if (this.#calls[0] !== complete) return;
      this.#calls.shift();
      this.#runNext();
    });
  }
}
