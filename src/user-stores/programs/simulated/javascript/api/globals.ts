import { Console } from 'node:console';
import { Random } from '../../../../../base/random.ts';
import { replaceProperties } from '../shared-objects.ts';
import { createPerformance, installEventTimes, installWallClock } from './clocks.ts';
import { createCrypto, drawFraction } from './crypto.ts';
import { createRequire } from './modules.ts';
import type { SimProcess } from './process.ts';
import { createRefusal } from './refusals.ts';
import type { Sandbox } from './sandbox.ts';
import { createTimers, type Timers } from './timers.ts';

/** These use the network, the real clock, or threads that finish in real time. */
export const REFUSED: readonly string[] = [
  ...['fetch', 'WebSocket', 'EventSource', 'BroadcastChannel', 'MessageChannel'],
  ...['CompressionStream', 'DecompressionStream', 'PerformanceObserver', 'PerformanceMark'],
];

/** What Node stores in these would survive a crash. */
const STORAGES = ['localStorage', 'sessionStorage'];
const STORAGE_METHODS = ['getItem', 'setItem', 'removeItem', 'clear', 'key'];

/**
 * Replaces every global whose behaviour the seed would not decide. `SharedObjects` undoes that.
 *
 * @returns the program's `require`
 */
export function installGlobals(sandbox: Sandbox, process: SimProcess): (name: string) => unknown {
  const random = new Random(sandbox.start.seed);
  const { timers, promises } = createTimers(sandbox.loop);
  const performance = createPerformance(sandbox);
  const console = createConsole(process, performance.now);
  const crypto = createCrypto(sandbox, random.fork('crypto'));
  const refuseAll = (names: readonly string[], prefix = '') =>
    Object.fromEntries(names.map((name) => [name, createRefusal(sandbox, prefix + name)]));
  const optional = Object.entries({
    ...refuseAll(REFUSED),
    ...Object.fromEntries(STORAGES.map((name) => [name, refuseAll(STORAGE_METHODS, `${name}.`)])),
    navigator: {
      hardwareConcurrency: 1,
      platform: 'linux',
      userAgent: 'Node.js',
      language: 'en-US',
      languages: ['en-US'],
      locks: refuseAll(['request', 'query'], 'navigator.locks.'),
    },
  });
  replaceProperties(globalThis, {
    // A program that tests for a global gets the same answer as from this version of Node.
    ...Object.fromEntries(optional.filter(([name]) => name in globalThis)),
    ...timers,
    process,
    console,
    performance,
    crypto: crypto.webcrypto,
    WeakRef: StrongRef,
    FinalizationRegistry: SilentRegistry,
  });
  replaceProperties(Math, { random: () => drawFraction(random) });
  installWallClock(sandbox);
  installEventTimes(sandbox, performance.now);
  installWaits(sandbox, timers);
  return createRequire(sandbox, {
    process,
    console,
    crypto,
    performance,
    timers: { ...timers, promises },
  });
}

function createConsole({ stdout, stderr }: SimProcess, nowMs: () => number): Console {
  const console = new Console({ stdout, stderr, colorMode: false, ignoreErrors: false });
  const startsMs = new Map<string, number>();
  const timeLog = (label = 'default', ...more: unknown[]) => {
    const startMs = startsMs.get(label);
    if (startMs !== undefined)
      console.log('%s: %sms', label, (nowMs() - startMs).toFixed(3), ...more);
  };
  return Object.assign(console, {
    Console,
    timeLog,
    time: (label = 'default') => void startsMs.set(label, nowMs()),
    timeEnd: (label = 'default') => {
      timeLog(label);
      startsMs.delete(label);
    },
  });
}

/** The other ways to wait for real time, or for another thread. */
function installWaits(sandbox: Sandbox, timers: Timers): void {
  sandbox.objects.watch(AbortSignal);
  replaceProperties(AbortSignal, {
    timeout: (delayMs: number) => {
      const controller = new AbortController();
      const message = 'The operation was aborted due to timeout';
      timers
        .setTimeout(() => controller.abort(new DOMException(message, 'TimeoutError')), delayMs)
        .unref();
      return controller.signal;
    },
  });
  replaceProperties(Atomics, {
    // Without threads, this is only a way to sleep.
    wait: (
      array: Int32Array,
      index: number,
      value: number,
      timeoutMs = Number.POSITIVE_INFINITY,
    ) => {
      if (Atomics.load(array, index) !== value) return 'not-equal';
      sandbox.loop.sleep(timeoutMs);
      return 'timed-out';
    },
    waitAsync: createRefusal(sandbox, 'Atomics.waitAsync'),
  });
  const { Module, Instance } = WebAssembly;
  replaceProperties(WebAssembly, {
    compile: async (bytes: BufferSource) => new Module(bytes),
    instantiate: async (
      source: BufferSource | WebAssembly.Module,
      imports?: WebAssembly.Imports,
    ) => {
      if (source instanceof Module) return new Instance(source, imports);
      const module = new Module(source);
      return { module, instance: new Instance(module, imports) };
    },
  });
}

/** Nobody may see when the garbage collector runs. So it never collects what these refer to. */
class StrongRef {
  readonly #target: object;

  constructor(target: object) {
    this.#target = target;
  }

  deref(): object {
    return this.#target;
  }
}

/**
 * A `FinalizationRegistry` that never calls back, because garbage collection is not deterministic.
 */
class SilentRegistry {
  register(): void {}

  unregister(): boolean {
    return false;
  }
}
