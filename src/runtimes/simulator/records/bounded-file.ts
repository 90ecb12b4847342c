import { closeSync, openSync, readFileSync, renameSync, rmSync, writeSync } from 'node:fs';
import { OLDER_SUFFIX } from '../../../contract/node-files.ts';

/** Small writes would slow the simulator down. */
const BUFFER_LENGTH = 64 * 1024;

/** How a `BoundedFile` is written. */
interface BoundedFileOptions {
  /** Whether some lines may be lost if this process is killed. */
  readonly delaysWrites?: boolean;
  /** Called each time the path may lead to a new file. */
  readonly onOpen?: () => void;
}

/** A file of lines that keeps only the last ones: between once and twice as much as its limit. */
export class BoundedFile {
  readonly #path: string;
  readonly #limit: number;
  readonly #options: BoundedFileOptions;
  #handle: number | null = null;
  #length = 0;
  #buffer = '';

  constructor(path: string, limit: number, options: BoundedFileOptions = {}) {
    this.#path = path;
    this.#limit = limit;
    this.#options = options;
  }

  /** @param lines with their ends */
  write(lines: string): void {
    this.#buffer += lines;
    if (!this.#options.delaysWrites || this.#buffer.length > BUFFER_LENGTH) this.#flush();
  }

  /** Puts both halves into one file. A later write opens it again. */
  close(): void {
    this.#flush();
    if (this.#handle === null) return;
    closeSync(this.#handle);
    this.#handle = null;
    const older = readIfExists(this.#older);
    if (older === null) return;
    const newer = readFileSync(this.#path);
    const handle = openSync(this.#path, 'w');
    writeSync(handle, older);
    writeSync(handle, newer);
    closeSync(handle);
    rmSync(this.#older);
  }

  get #older(): string {
    return this.#path + OLDER_SUFFIX;
  }

  #open(): number {
    const handle = openSync(this.#path, 'a');
    this.#options.onOpen?.();
    return handle;
  }

  #flush(): void {
    if (this.#buffer === '') return;
    this.#handle ??= this.#open();
    this.#length += writeSync(this.#handle, this.#buffer);
    this.#buffer = '';
    if (this.#length < this.#limit) return;
    closeSync(this.#handle);
    renameSync(this.#path, this.#older);
    this.#handle = this.#open();
    this.#length = 0;
  }
}

function readIfExists(path: string): Buffer | null {
  try {
    return readFileSync(path);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return null;
    throw error;
  }
}
