import { promisify } from 'node:util';
import type { EventLoop, LoopTask } from '../event-loop.ts';
import { requireCallback, withCode } from './sandbox.ts';

const MAX_DELAY_MS = 2 ** 31 - 1;

/** What `setTimeout`, `setInterval` and `setImmediate` return. */
class Timeout {
  readonly #loop: EventLoop;
  readonly #schedule: () => LoopTask;
  readonly #register: (timeout: Timeout) => number;
  #task: LoopTask;
  #hasRef = true;
  #isClosed = false;
  #id: number | undefined;

  constructor(loop: EventLoop, schedule: () => LoopTask, register: (timeout: Timeout) => number) {
    this.#loop = loop;
    this.#schedule = schedule;
    this.#register = register;
    this.#task = schedule();
  }

  ref(): this {
    return this.#setRef(true);
  }

  unref(): this {
    return this.#setRef(false);
  }

  hasRef(): boolean {
    return this.#hasRef;
  }

  refresh(): this {
    if (this.#isClosed) return this;
    this.#loop.cancel(this.#task);
    this.#task = this.#schedule();
    return this.#setRef(this.#hasRef);
  }

  close(): this {
    this.#isClosed = true;
    this.#loop.cancel(this.#task);
    return this;
  }

  [Symbol.dispose](): void {
    this.close();
  }

  [Symbol.toPrimitive](): number {
    this.#id ??= this.#register(this);
    return this.#id;
  }

  #setRef(hasRef: boolean): this {
    this.#hasRef = hasRef;
    this.#loop.setRef(this.#task, hasRef);
    return this;
  }
}

type SetTimer = (callback: unknown, delayMs?: unknown, ...args: unknown[]) => Timeout;

/** The functions of `node:timers`, which are also globals. */
export interface Timers {
  readonly setTimeout: SetTimer;
  readonly setInterval: SetTimer;
  readonly setImmediate: (callback: unknown, ...args: unknown[]) => Timeout;
  readonly clearTimeout: (timeout: unknown) => void;
  readonly clearInterval: (timeout: unknown) => void;
  readonly clearImmediate: (timeout: unknown) => void;
}

/** The modules `node:timers` and `node:timers/promises`. */
export function createTimers(loop: EventLoop): { timers: Timers; promises: object } {
  /** Only the timers that a program has converted to a number. */
  const numbered = new Map<number, Timeout>();
  let lastId = 0;
  const register = (timeout: Timeout) => {
    numbered.set(++lastId, timeout);
    return lastId;
  };
  const start = (delayMs: number | null, repeats: boolean, callback: unknown, args: unknown[]) => {
    const call = requireCallback(callback);
    const fire = () => {
      if (repeats) timeout.refresh();
      call.apply(timeout, args);
    };
    const schedule = () =>
      delayMs === null ? loop.setImmediate(fire) : loop.setTimer(delayMs, fire);
    const timeout: Timeout = new Timeout(loop, schedule, register);
    return timeout;
  };
  const clear = (timeout: unknown) => {
    if (timeout instanceof Timeout) return void timeout.close();
    numbered.get(Number(timeout))?.close();
    numbered.delete(Number(timeout));
  };
  const timers: Timers = {
    setTimeout: (callback, delayMs, ...args) => start(toDelayMs(delayMs), false, callback, args),
    setInterval: (callback, delayMs, ...args) => start(toDelayMs(delayMs), true, callback, args),
    setImmediate: (callback, ...args) => start(null, false, callback, args),
    clearTimeout: clear,
    clearInterval: clear,
    clearImmediate: clear,
  };
  const promises = createTimerPromises(timers);
  Object.assign(timers.setTimeout, { [promisify.custom]: promises.setTimeout });
  Object.assign(timers.setImmediate, { [promisify.custom]: promises.setImmediate });
  return { timers, promises };
}

/** As in Node, a timer takes whole milliseconds, and at least one. */
function toDelayMs(value: unknown): number {
  const delayMs = Number(value);
  return delayMs >= 1 && delayMs <= MAX_DELAY_MS ? Math.trunc(delayMs) : 1;
}

/** The options of the timers in `node:timers/promises`. */
interface WaitOptions {
  readonly signal?: AbortSignal;
  readonly ref?: boolean;
}

function createTimerPromises(timers: Timers) {
  const setTimeout = (delayMs?: number, value?: unknown, options?: WaitOptions) =>
    waitFor((done) => timers.setTimeout(done, delayMs), value, options);
  const setImmediate = (value?: unknown, options?: WaitOptions) =>
    waitFor(timers.setImmediate, value, options);
  async function* setInterval(delayMs?: number, value?: unknown, options: WaitOptions = {}) {
    let missed = 0;
    let wake = () => {};
    const interval = timers.setInterval(() => {
      missed += 1;
      wake();
    }, delayMs);
    if (options.ref === false) interval.unref();
    const begin = (done: () => void) => {
      wake = done;
      return interval;
    };
    try {
      for (; ; missed -= 1) {
        if (missed === 0 || options.signal?.aborted) await waitFor(begin, value, options);
        yield value;
      }
    } finally {
      interval.close();
    }
  }
  const scheduler = {
    wait: (delayMs: number, options?: WaitOptions) => setTimeout(delayMs, undefined, options),
    yield: () => setImmediate(),
  };
  return { setTimeout, setImmediate, setInterval, scheduler };
}

function waitFor(
  begin: (done: () => void) => Timeout,
  value: unknown,
  { signal, ref = true }: WaitOptions = {},
): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const timeout = begin(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    });
    const abort = () => {
      timeout.close();
      const error = new Error('The operation was aborted', { cause: signal?.reason });
      reject(withCode('ABORT_ERR', Object.assign(error, { name: 'AbortError' })));
    };
    if (!ref) timeout.unref();
    if (signal?.aborted) abort();
    else signal?.addEventListener('abort', abort, { once: true });
  });
}
