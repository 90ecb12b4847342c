import * as fs from 'node:fs';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Disk, DiskCallback } from '../host.ts';

/**
 * A Disk that stores its files in a folder. Calls for the same file run in order, calls for
 * different files in parallel. A rename counts as a call for both names.
 */
export class FolderDisk implements Disk {
  readonly #folder: string;
  readonly #beforeWrite: () => void;
  /** Waiting calls by file name. The first one of each file is running. */
  readonly #queues = new Map<string, (() => void)[]>();
  #syncs = 0;
  /** Folder syncs in progress. They do not wait for files. */
  #directorySyncs = 0;
  /** Files stay open, so that an append or a sync is a single system call. */
  readonly #descriptors = new Map<string, number>();

  /**
   * @param folder created if it does not exist
   * @param beforeWrite called before anything is written. If it throws, nothing is
   * @throws Error if the folder cannot be created
   */
  constructor(folder: string, beforeWrite: () => void = () => {}) {
    fs.mkdirSync(folder, { recursive: true });
    this.#folder = folder;
    this.#beforeWrite = beforeWrite;
  }

  list(done: (error: Error | null, names: readonly string[]) => void): void {
    fs.readdir(this.#folder, { withFileTypes: true }, (error, entries) => {
      if (error !== null) return done(error, []);
      const names = entries.filter((entry) => entry.isFile()).map((entry) => entry.name);
      done(null, names.sort());
    });
  }

  read(name: string, done: (error: Error | null, bytes: Uint8Array) => void): void {
    this.#runInTurn([name], (next) => {
      readFile(this.#path(name), (error, bytes) => {
        next();
        done(error, bytes);
      });
    });
  }

  append(name: string, bytes: Uint8Array, done: DiskCallback): void {
    try {
      this.#beforeWrite();
    } catch (error) {
      setImmediate(done, error as Error);
      return;
    }
    this.#withFile(name, fs.constants.O_CREAT, done, (descriptor, finish) => {
      writeAll(descriptor, bytes, finish);
    });
  }

  /** Number of file syncs so far. */
  get syncs(): number {
    return this.#syncs;
  }

  syncFile(name: string, done: DiskCallback): void {
    this.#syncs += 1;
    this.#withFile(name, 0, done, (descriptor, finish) => fs.fdatasync(descriptor, finish));
  }

  rename(from: string, to: string, done: DiskCallback): void {
    this.#runInTurn([from, to], (next) => {
      this.#closeFile(from);
      this.#closeFile(to);
      fs.rename(this.#path(from), this.#path(to), (error) => {
        next();
        done(error);
      });
    });
  }

  remove(name: string, done: DiskCallback): void {
    this.#runInTurn([name], (next) => {
      this.#closeFile(name);
      fs.unlink(this.#path(name), (error) => {
        next();
        done(error);
      });
    });
  }

  syncDirectory(given: DiskCallback): void {
    this.#directorySyncs += 1;
    const done: DiskCallback = (error) => {
      this.#directorySyncs -= 1;
      given(error);
    };
    fs.open(this.#folder, 'r', (openError, descriptor) => {
      if (openError !== null) return done(openError);
      fs.fsync(descriptor, (error) => fs.close(descriptor, () => done(error)));
    });
  }

  /** Resolves when no call is in progress, including calls made by callbacks. */
  async settled(): Promise<void> {
    while (this.#queues.size > 0 || this.#directorySyncs > 0) await nextTurn();
  }

  /** Closes all files. No call may be in progress. */
  close(): void {
    for (const name of [...this.#descriptors.keys()]) this.#closeFile(name);
  }

  #path(name: string): string {
    return join(this.#folder, name);
  }

  /** Runs `work` when all earlier calls for these names are done. */
  #runInTurn(names: readonly string[], work: (next: () => void) => void): void {
    const distinct = [...new Set(names)];
    let waitsFor = distinct.length;
    const onTurn = (): void => {
      waitsFor -= 1;
      if (waitsFor === 0) work(() => this.#leave(distinct));
    };
    // Join all queues at once. Then two tasks have the same order in every queue, so there is no
    // deadlock.
    for (const name of distinct) {
      const queue = this.#queues.get(name);
      if (queue !== undefined) {
        queue.push(onTurn);
      } else {
        this.#queues.set(name, [onTurn]);
        onTurn();
      }
    }
  }

  #leave(names: readonly string[]): void {
    for (const name of names) {
      const queue = this.#queues.get(name);
      queue?.shift();
      const next = queue?.[0];
      if (next === undefined) this.#queues.delete(name);
      else next();
    }
  }

  #withFile(
    name: string,
    flags: number,
    done: DiskCallback,
    work: (descriptor: number, finish: DiskCallback) => void,
  ): void {
    this.#runInTurn([name], (next) => {
      const finish: DiskCallback = (error) => {
        next();
        done(error);
      };
      const open = this.#descriptors.get(name);
      if (open !== undefined) return work(open, finish);
      const append = fs.constants.O_RDWR | fs.constants.O_APPEND;
      fs.open(this.#path(name), append | flags, 0o644, (error, descriptor) => {
        if (error !== null) return finish(error);
        this.#descriptors.set(name, descriptor);
        work(descriptor, finish);
      });
    });
  }

  #closeFile(name: string): void {
    const descriptor = this.#descriptors.get(name);
    if (descriptor === undefined) return;
    this.#descriptors.delete(name);
    fs.closeSync(descriptor);
  }
}

/**
 * Reads a whole file with one call. `fs.readFile` requests only half a MiB at a time, so it makes
 * little progress while this thread is busy, for example with the segment read before.
 */
function readFile(path: string, done: (error: Error | null, bytes: Uint8Array) => void): void {
  const nothing = new Uint8Array(0);
  fs.open(path, 'r', (openError, descriptor) => {
    if (openError !== null) return done(openError, nothing);
    const end = (error: Error | null, bytes: Uint8Array) =>
      fs.close(descriptor, () => done(error, error === null ? bytes : nothing));
    fs.fstat(descriptor, (error, stats) => {
      if (error !== null) return end(error, nothing);
      readInto(descriptor, Buffer.allocUnsafeSlow(stats.size), 0, end);
    });
  });
}

/** A read may return fewer bytes than requested; none at the end of the file. */
function readInto(
  descriptor: number,
  bytes: Uint8Array,
  filled: number,
  done: (error: Error | null, bytes: Uint8Array) => void,
): void {
  if (filled === bytes.length) return done(null, bytes);
  fs.read(descriptor, bytes, filled, bytes.length - filled, null, (error, count) => {
    if (error !== null) return done(error, bytes);
    if (count === 0) return done(null, bytes.subarray(0, filled));
    readInto(descriptor, bytes, filled + count, done);
  });
}

/** A write may accept fewer bytes than it was given. */
function writeAll(descriptor: number, bytes: Uint8Array, done: DiskCallback): void {
  fs.write(descriptor, bytes, 0, bytes.length, null, (error, written) => {
    if (error !== null) return done(error);
    if (written < bytes.length) return writeAll(descriptor, bytes.subarray(written), done);
    done(null);
  });
}
