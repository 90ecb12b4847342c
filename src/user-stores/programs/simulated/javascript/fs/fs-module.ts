import real from 'node:fs';
import type { Readable } from 'node:stream';
import { promisify } from 'node:util';
import type { DiskAnswer } from '../../disk/disk-call.ts';
import { refuse, restrictModule } from '../api/refusals.ts';
import { type Callback, requireCallback, type Sandbox } from '../api/sandbox.ts';
import type { DiskSteps, FsPath } from './calls.ts';
import { Descriptors, POSIX_FLAGS, STANDARD_STREAMS } from './descriptors.ts';
import { createFileFunctions } from './file-functions.ts';
import { createFolderFunctions } from './folder-functions.ts';
import { createFsPromises, type Fs } from './fs-promises.ts';
import { Dirent } from './stats.ts';

/**
 * The callbacks of these functions also get the buffer. `promisify` gives both values these names.
 */
const RESULT_NAMES: Readonly<Record<string, readonly [string, string]>> = {
  read: ['bytesRead', 'buffer'],
  write: ['bytesWritten', 'buffer'],
  writev: ['bytesWritten', 'buffers'],
};
const READ_BYTES = 16_384;

/** The module `node:fs`, on the simulated disk. */
export function createFs(sandbox: Sandbox, process: { readonly stdin: Readable }): object {
  const fs = createBothForms(sandbox);
  const { accessSync, access, realpath, realpathSync } = fs;
  const exists = (path: FsPath, done: Callback) =>
    access?.(path, (error: unknown) => done(error === null));
  Object.assign(fs, {
    exists: Object.assign(exists, {
      [promisify.custom]: (path: FsPath) => new Promise((done) => exists(path, done)),
    }),
    existsSync: (path: FsPath) => {
      try {
        accessSync?.(path);
        return true;
      } catch {
        return false;
      }
    },
    // Node's own streams work on any `fs`.
    createWriteStream: (path: string, options?: StreamOptions) =>
      real.createWriteStream(path, adapt(options)),
    createReadStream: (path: string, options?: StreamOptions) => {
      const { fd, encoding } = adapt(options);
      if (fd !== 0 && path !== STANDARD_STREAMS[0])
        return real.createReadStream(path, adapt(options));
      return encoding ? process.stdin.setEncoding(encoding) : process.stdin;
    },
  });
  for (const form of [realpath, realpathSync]) Object.assign(form ?? {}, { native: form });
  const adapt = (options?: StreamOptions) => {
    const { fd, ...rest } =
      typeof options === 'string' ? { encoding: options, fd: undefined } : (options ?? {});
    return { ...rest, fd: typeof fd === 'object' ? fd?.fd : fd, fs } as {
      fd?: number;
      encoding?: BufferEncoding;
    };
  };
  // Not a class, because graceful-fs calls it on an object of its own.
  const adaptClass = (Real: typeof real.ReadStream | typeof real.WriteStream) => {
    function Stream(this: unknown, path: string, options?: StreamOptions) {
      return Reflect.apply(Real, this, [path, adapt(options)]);
    }
    return Object.assign(Stream, { prototype: Real.prototype });
  };
  const constants = { ...real.constants, ...POSIX_FLAGS };
  const promises = {
    ...restrictModule(sandbox, 'fs.promises', real.promises),
    ...createFsPromises(fs),
    constants,
  };
  return {
    ...restrictModule(sandbox, 'fs', real, /^(Stats|[FRWX]_OK)$/),
    ...fs,
    Dirent,
    ReadStream: adaptClass(real.ReadStream),
    WriteStream: adaptClass(real.WriteStream),
    constants,
    promises,
  };
}

type StreamOptions =
  | BufferEncoding
  | { readonly fd?: number | { readonly fd: number } | null | undefined }
  | null;

/** Each function in its blocking form, such as `readSync`, and in the form with a callback. */
function createBothForms(sandbox: Sandbox): Fs {
  const functions = {
    ...createFileFunctions(new Descriptors(sandbox)),
    ...createFolderFunctions(),
  };
  const fs: Fs = {};
  for (const [name, begin] of Object.entries(functions)) {
    const start = (args: unknown[]): DiskSteps<unknown> => {
      sandbox.loop.countCall();
      return Reflect.apply(begin, undefined, args);
    };
    fs[`${name}Sync`] = (...args) => runBlocking(sandbox, start(args));
    fs[name] = createCallbackForm(sandbox, name, start);
  }
  return fs;
}

function createCallbackForm(
  sandbox: Sandbox,
  name: string,
  start: (args: unknown[]) => DiskSteps<unknown>,
): Callback {
  const names = RESULT_NAMES[name];
  const form: Callback = (...args) => {
    // Only `close` works without a callback.
    const done = name === 'close' && args.length === 1 ? () => {} : requireCallback(args.pop());
    if (name.startsWith('read') && (args[0] === 0 || args[0] === STANDARD_STREAMS[0])) {
      refuse(sandbox, `fs.${name} on standard input, instead of process.stdin`);
    }
    if (name === 'read' && !ArrayBuffer.isView(args[1])) {
      const options = (args[1] ?? {}) as { buffer?: unknown };
      args.splice(1, 1, options.buffer ?? Buffer.alloc(READ_BYTES), options);
    }
    runInBackground(sandbox, start(args), (error, result) => {
      if (error !== null) done(error);
      else if (names !== undefined) done(null, result, args[1]);
      else if (result === undefined) done(null);
      else done(null, result);
    });
  };
  if (names === undefined) return form;
  const promised = (...args: unknown[]) =>
    new Promise((resolve, reject) => {
      form(...args, (error: unknown, count: number, buffer: unknown) =>
        error === null ? resolve({ [names[0]]: count, [names[1]]: buffer }) : reject(error),
      );
    });
  return Object.assign(form, { [promisify.custom]: promised });
}

/** The whole program waits for each call, however slow the disk is. */
function runBlocking<Result>({ host }: Sandbox, steps: DiskSteps<Result>): Result {
  let step = steps.next();
  while (!step.done) step = steps.next(host.disk.call(step.value));
  return step.value;
}

/** The program continues meanwhile. `done` is never called before this returns. */
function runInBackground<Result>(
  { loop }: Sandbox,
  steps: DiskSteps<Result>,
  done: (error: unknown, result?: Result) => void,
): void {
  const advance = (answer?: DiskAnswer) => {
    const finish = (error: unknown, result?: Result) =>
      answer === undefined
        ? void loop.setImmediate(() => done(error, result))
        : done(error, result);
    let step: ReturnType<typeof steps.next>;
    try {
      step = answer === undefined ? steps.next() : steps.next(answer);
    } catch (error) {
      return finish(error);
    }
    if (step.done) finish(null, step.value);
    else loop.callDisk(step.value, advance);
  };
  advance();
}
