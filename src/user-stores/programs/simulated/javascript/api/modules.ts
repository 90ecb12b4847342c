import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import { builtinModules, createRequire as createRealRequire, isBuiltin } from 'node:module';
import { posix } from 'node:path';
import { createFs } from '../fs/fs-module.ts';
import { withCallback } from './crypto.ts';
import type { SimProcess } from './process.ts';
import { describeWayOut, refuse, restrictModule } from './refusals.ts';
import { type Sandbox, withCode } from './sandbox.ts';

const requireReal = createRealRequire(import.meta.url);

/**
 * Modules that use no clock, no random numbers and no I/O of their own. Programs get the real ones.
 */
const PURE =
  /^(assert|buffer|constants|diagnostics_channel|events|path|punycode|querystring|readline|stream|string_decoder|url|util)(\/|$)/;

/** The pure functions of other modules. */
const PURE_FUNCTIONS: Readonly<Record<string, RegExp>> = {
  net: /^isIP/,
  os: /^(endianness|EOL)$/,
  v8: /^(de)?serialize$|[sS]erializer$/,
  zlib: /Sync$|^(crc32|codes)$/,
};

const ZLIB_CALLS = [
  'gzip',
  'gunzip',
  'deflate',
  'inflate',
  'deflateRaw',
  'inflateRaw',
  'unzip',
  'brotliCompress',
  'brotliDecompress',
];

const OS = {
  hostname: 'node',
  platform: 'linux',
  type: 'Linux',
  arch: 'x64',
  release: '6.0.0',
  tmpdir: '/tmp',
  homedir: '/home/node',
  availableParallelism: 1,
  cpus: [],
  networkInterfaces: {},
};

/** The modules that are globals too, or parts of them. */
export interface GlobalModules {
  readonly process: SimProcess;
  readonly console: object;
  readonly crypto: object;
  readonly performance: object;
  readonly timers: { readonly promises: object };
}

/** The `require` of a bundle. It gets all that the bundler could not put into the bundle. */
export function createRequire(sandbox: Sandbox, globals: GlobalModules): (name: string) => unknown {
  const loaded = new Map<string, unknown>();
  const require = (path: string): unknown => {
    if (path.endsWith('.node')) return refuse(sandbox, `the native addon ${posix.basename(path)}`);
    // This throws Node's own error for a module that its version lacks.
    if (path.startsWith('node:') && !isBuiltin(path)) return requireReal(path);
    if (!isBuiltin(path)) throw createNotFoundError(sandbox, path);
    const name = path.replace(/^node:/, '');
    if (!loaded.has(name)) loaded.set(name, load(name));
    return loaded.get(name);
  };
  const restrict = (name: string, replacements: object = {}) => ({
    ...restrictModule(sandbox, name, requireReal(`node:${name}`), PURE_FUNCTIONS[name]),
    ...replacements,
  });
  const load = (name: string): unknown => {
    switch (name) {
      case 'process':
      case 'console':
      case 'crypto':
      case 'timers':
        return globals[name];
      case 'timers/promises':
      case 'fs/promises':
        return (require(posix.dirname(name)) as { promises: object }).promises;
      case 'fs':
        return createFs(sandbox, globals.process);
      case 'path':
        return loadPure(sandbox, 'path/posix');
      case 'perf_hooks':
        return restrict(name, { performance: globals.performance });
      case 'module':
        return restrict(name, { builtinModules, isBuiltin, createRequire: () => require });
      case 'os':
        return restrict(
          name,
          mapValues(OS, (value) => () => structuredClone(value)),
        );
      case 'tty':
        return restrict(name, { isatty: () => false });
      case 'worker_threads':
        return restrict(name, {
          isMainThread: true,
          threadId: 0,
          parentPort: null,
          workerData: null,
        });
      case 'zlib':
        return restrict(name, createZlibCalls(sandbox));
      case 'async_hooks':
        return restrict(name, createAsyncHooks(sandbox));
      default:
        return PURE.test(name) ? loadPure(sandbox, name) : restrict(name);
    }
  };
  Object.assign(globals.process, {
    getBuiltinModule: (name: string) => (isBuiltin(name) ? require(name) : undefined),
  });
  return require;
}

function loadPure({ objects }: Sandbox, name: string): object {
  const module = requireReal(`node:${name}`);
  objects.watch(module);
  return module;
}

/** Libraries catch this error if a dependency is optional. */
function createNotFoundError(sandbox: Sandbox, path: string): Error {
  const message = `Cannot find module '${path}'. The simulator has only the modules that an import or a plain require names in a string literal. Import it like that, or ${describeWayOut(sandbox)}`;
  return withCode('MODULE_NOT_FOUND', new Error(message));
}

function mapValues(object: object, change: (value: unknown) => unknown): object {
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, change(value)]));
}

/** The real ones work in other threads. */
function createZlibCalls(sandbox: Sandbox): object {
  const zlib = requireReal('node:zlib');
  return Object.fromEntries(
    ZLIB_CALLS.map((name) => [name, withCallback(sandbox, zlib[`${name}Sync`])]),
  );
}

function createAsyncHooks({ loop, onEnd }: Sandbox): object {
  loop.bind = (action) => AsyncResource.bind(action);
  /** An `AsyncLocalStorage` that is released when its program ends. */
  class Storage extends AsyncLocalStorage<unknown> {
    constructor() {
      super();
      // Node keeps a storage until then.
      onEnd(() => this.disable());
    }
  }
  return { AsyncResource, AsyncLocalStorage: Storage };
}
