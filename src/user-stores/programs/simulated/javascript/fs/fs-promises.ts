import { createInterface } from 'node:readline';
import type { Stream } from 'node:stream';
import { promisify } from 'node:util';
import { type Callback, withCode } from '../api/sandbox.ts';

/** The simulated functions of `node:fs` by their names. */
export type Fs = Record<string, Callback>;

/** They differ from the callback form only in that they return a promise. */
const PATH_FUNCTIONS = [
  ...['access', 'chmod', 'chown', 'copyFile', 'link', 'lstat', 'mkdir', 'mkdtemp', 'readdir'],
  ...['realpath', 'rename', 'rm', 'rmdir', 'stat', 'truncate', 'unlink', 'utimes'],
];

/** The methods of a `FileHandle`, and the functions of `fs` that they call with its descriptor. */
const METHODS = {
  read: 'read',
  write: 'write',
  writev: 'writev',
  readFile: 'readFile',
  sync: 'fsync',
  datasync: 'fdatasync',
  truncate: 'ftruncate',
  stat: 'fstat',
  chmod: 'fchmod',
};

function call(fs: Fs, name: string, ...args: unknown[]): Promise<unknown> {
  return Reflect.apply(promisify(fs[name] as Callback), undefined, args);
}

/** The module `node:fs/promises`. */
export function createFsPromises(fs: Fs): object {
  const open = async (...args: unknown[]) =>
    new FileHandle(fs, Number(await call(fs, 'open', ...args)));
  const writeWith =
    (flag: string) =>
    async (file: unknown, data: unknown, options?: { flag?: string; flush?: boolean }) => {
      if (file instanceof FileHandle) return await file.writeFile(data, options);
      if (!isIterable(data))
        return await call(fs, flag === 'a' ? 'appendFile' : 'writeFile', file, data, options);
      const handle = await open(file, options?.flag ?? flag);
      return await handle.writeFile(data, options).finally(() => handle.close());
    };
  return {
    ...Object.fromEntries(
      PATH_FUNCTIONS.map((name) => [name, (...args: unknown[]) => call(fs, name, ...args)]),
    ),
    open,
    readFile: (file: unknown, options?: unknown) =>
      call(fs, 'readFile', file instanceof FileHandle ? file.fd : file, options),
    writeFile: writeWith('w'),
    appendFile: writeWith('a'),
  };
}

/** Whether data comes in chunks. */
function isIterable(data: unknown): data is AsyncIterable<unknown> {
  if (typeof data !== 'object' || data === null || ArrayBuffer.isView(data)) return false;
  return Symbol.iterator in data || Symbol.asyncIterator in data;
}

/** The `FileHandle` of `node:fs/promises`, on the simulated disk. */
class FileHandle {
  /** -1 after it was closed. */
  fd: number;
  readonly #fs: Fs;
  /** `close` waits for these. */
  readonly #pending = new Set<Promise<unknown>>();

  static {
    for (const [method, name] of Object.entries(METHODS)) {
      Reflect.set(FileHandle.prototype, method, function (this: FileHandle, ...args: unknown[]) {
        return this.#use((fd) => call(this.#fs, name, fd, ...args));
      });
    }
  }

  constructor(fs: Fs, fd: number) {
    this.#fs = fs;
    this.fd = fd;
  }

  writeFile(data: unknown, options?: unknown): Promise<void> {
    return this.#use(async (fd) => {
      if (!isIterable(data)) return void (await call(this.#fs, 'writeFile', fd, data, options));
      for await (const chunk of data) await call(this.#fs, 'writeFile', fd, chunk, options);
    });
  }

  /** As in Node, only the flags of `open` decide where it writes. */
  appendFile(data: unknown, options?: unknown): Promise<void> {
    return this.writeFile(data, options);
  }

  createReadStream(options?: StreamOptions): NodeJS.ReadableStream {
    return this.#createStream('createReadStream', options) as Stream & NodeJS.ReadableStream;
  }

  createWriteStream(options?: StreamOptions): Stream {
    return this.#createStream('createWriteStream', options);
  }

  readLines(options?: StreamOptions): object {
    return createInterface({
      input: this.createReadStream(options),
      crlfDelay: Number.POSITIVE_INFINITY,
    });
  }

  async close(): Promise<void> {
    const { fd } = this;
    if (fd === -1) return;
    this.fd = -1;
    await Promise.allSettled(this.#pending);
    await call(this.#fs, 'close', fd);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #createStream(name: string, options?: StreamOptions): Stream {
    const stream = this.#fs[name]?.('', { ...options, fd: this.fd }) as Stream;
    // The stream closes the descriptor, whose number may then go to another file.
    return stream.once('close', () => {
      this.fd = -1;
    });
  }

  async #use<Result>(action: (fd: number) => Promise<Result>): Promise<Result> {
    if (this.fd === -1) throw withCode('EBADF', new Error('file closed'));
    const pending = action(this.fd);
    this.#pending.add(pending);
    try {
      return await pending;
    } finally {
      this.#pending.delete(pending);
    }
  }
}

type StreamOptions = Readonly<Record<string, unknown>>;
