import { EventEmitter } from 'node:events';
import real from 'node:process';
import { Readable, Writable } from 'node:stream';
import { inspect } from 'node:util';
import { ABORTED_CODE, type Uncaught } from '../../../../../base/uncaught.ts';
import { exitWithCode } from '../../../machine.ts';
import { DATA_FOLDER } from '../../disk/disk-call.ts';
import { createProcessClocks } from './clocks.ts';
import { createRefusal, findRefusalExit } from './refusals.ts';
import type { Sandbox } from './sandbox.ts';

/** An exit must fit into one message to the simulator. */
const MAX_STACK_LENGTH = 10_000;
/** Real numbers would differ from run to run. */
const MEMORY = { rss: 0, heapTotal: 0, heapUsed: 0, external: 0, arrayBuffers: 0 };

/** The global `process` of a program. */
export class SimProcess extends EventEmitter {
  readonly stdout: Writable;
  readonly stderr: Writable;
  exitCode: number | string | undefined;
  readonly #sandbox: Sandbox;
  #stdin: Readable | undefined;
  #isExiting = false;
  #uncaught: Uncaught | undefined;

  constructor(sandbox: Sandbox) {
    super();
    this.#sandbox = sandbox;
    this.stdout = createOutput(sandbox, 1);
    this.stderr = createOutput(sandbox, 2);
    Object.assign(this, describeProcess(sandbox), createProcessClocks(sandbox));
  }

  get stdin(): Readable {
    this.#stdin ??= createInput(this.#sandbox);
    return this.#stdin;
  }

  readonly exit = (code: number | string | undefined = this.exitCode): never => {
    this.exitCode = code;
    if (!this.#isExiting) {
      this.#isExiting = true;
      this.emit('exit', Number(code ?? 0));
    }
    const exit = exitWithCode(Number(this.exitCode ?? 0) & 255);
    return this.#sandbox.host.exit({
      ...exit,
      ...(this.#uncaught && { uncaught: this.#uncaught }),
    });
  };

  readonly emitWarning = (warning: unknown): void => {
    this.stderr.write(`Warning: ${warning instanceof Error ? warning.message : warning}\n`);
  };

  /** Ends the program, unless it handles uncaught exceptions. */
  onException(error: unknown, origin = 'uncaughtException'): void {
    this.#endIfRefused(error);
    try {
      this.emit('uncaughtExceptionMonitor', error, origin);
      if (this.emit('uncaughtException', error, origin)) return;
    } catch (second) {
      this.#endIfRefused(second);
      this.#crash('Exception in the handler of uncaughtException', second);
    }
    this.#crash(
      origin === 'uncaughtException' ? 'Uncaught exception' : 'Unhandled rejection',
      error,
    );
  }

  onRejection(reason: unknown, promise: Promise<unknown>): void {
    this.#endIfRefused(reason);
    if (!this.emit('unhandledRejection', reason, promise)) {
      this.onException(reason, 'unhandledRejection');
    }
  }

  /**
   * A handler for all exceptions does not count as catching: the program would go on half broken.
   */
  #endIfRefused(error: unknown): void {
    const exit = findRefusalExit(this.#sandbox, () => describeThrown(error));
    if (exit === null) return;
    this.#sandbox.host.write(2, Buffer.from(`${describeThrown(error)}\n`));
    this.#sandbox.host.exit(exit);
  }

  /** Runs no code of the program after it has thrown, except for its handlers of `exit`. */
  #crash(title: string, error: unknown): never {
    this.removeAllListeners('uncaughtException').removeAllListeners('uncaughtExceptionMonitor');
    const text = describeThrown(error);
    this.#sandbox.onCrash?.(error);
    this.#sandbox.host.write(2, Buffer.from(`${title}: ${text}\n`));
    const stack = text.slice(0, MAX_STACK_LENGTH).split('\n');
    this.#uncaught ??= { reason: stack[0] ?? '', stack };
    return this.exit(1);
  }
}

/** Inspecting a value may run code of the program, which may throw again. */
function describeThrown(value: unknown): string {
  try {
    return inspect(value);
  } catch {
    return 'a value that cannot be printed';
  }
}

function describeProcess(sandbox: Sandbox): object {
  const { start, script, host } = sandbox;
  const refused = ['chdir', 'kill', 'dlopen', 'binding', 'loadEnvFile'];
  return {
    ...Object.fromEntries(refused.map((key) => [key, createRefusal(sandbox, `process.${key}`)])),
    title: 'node',
    argv0: 'node',
    execPath: 'node',
    platform: 'linux',
    arch: 'x64',
    version: real.version,
    versions: { ...real.versions },
    release: { name: 'node' },
    argv: ['node', script.file, ...start.args.slice(1)],
    execArgv: [],
    env: { ...start.env },
    features: {},
    // Programs use it to make names unique.
    pid: 2 + (start.seed % 4_000_000),
    ppid: 1,
    nextTick: real.nextTick,
    cwd: () => DATA_FOLDER,
    umask: () => 0o022,
    abort: () => host.exit(exitWithCode(ABORTED_CODE)),
    memoryUsage: Object.assign(() => ({ ...MEMORY }), { rss: () => 0 }),
    cpuUsage: () => ({ user: 0, system: 0 }),
    setSourceMapsEnabled: () => {},
    [Symbol.toStringTag]: 'process',
  };
}

/** Like a pipe on Linux, it takes each write at once. */
function createOutput({ host, loop }: Sandbox, fd: 1 | 2): Writable {
  const stream = new Writable({
    decodeStrings: false,
    write: (chunk: Buffer | string, encoding, done) => {
      loop.countCall();
      if (typeof chunk !== 'string') host.write(fd, chunk);
      else if (encoding === 'utf8') host.writeText(fd, chunk);
      else host.write(fd, Buffer.from(chunk, encoding));
      done();
    },
  });
  return Object.assign(stream, { fd });
}

function createInput({ loop }: Sandbox): Readable {
  const stream = new Readable({ read: () => {} });
  let hasRef = true;
  const setRef = (value: boolean) => () => {
    hasRef = value;
    return stream;
  };
  loop.reader = {
    get isReading() {
      const isWanted = stream.readableFlowing === true || stream.listenerCount('readable') > 0;
      return isWanted && !stream.destroyed;
    },
    get hasRef() {
      return hasRef;
    },
    push: (bytes) => stream.push(bytes),
  };
  return Object.assign(stream, { fd: 0, ref: setRef(true), unref: setRef(false) });
}
