/** Does expensive work once for a whole command, in whichever of its threads needs it first. */
import { createHash } from 'node:crypto';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { REAL_MACHINE } from './machine.ts';
import { poll } from './waits.ts';

const NAME = 'splitbrain: work of this command';
/** Work with further keys is done each time. */
const MAX_KEYS = 1024;

/**
 * Forgets all earlier work. The threads that start from now on share what this command has done.
 */
export function beginCommand(): void {
  const bytes = (1 + MAX_KEYS) * BigInt64Array.BYTES_PER_ELEMENT;
  setEnvironmentData(NAME, new SharedArrayBuffer(bytes));
}

/** A piece of work whose result lasts, such as an image. */
interface Work {
  readonly key: string;
  /** The longest time that it takes. After that, its thread is taken for dead. */
  readonly limitMs: number;
  /** Ends the wait for other work. */
  readonly signal: AbortSignal;
  /** Whether the result of earlier work still exists. */
  hasResult(): Promise<boolean>;
  run(): Promise<void>;
}

/**
 * Does the work, unless this command has done it. Only one piece runs at a time, and one that fails
 * is tried again by its next caller. Outside a command, as in the library, the work is always done.
 */
export async function doOncePerCommand(work: Work): Promise<void> {
  const shared = getEnvironmentData(NAME);
  if (!(shared instanceof SharedArrayBuffer)) return await work.run();
  const lock = new BigInt64Array(shared, 0, 1);
  const done = new BigInt64Array(shared, lock.byteLength);
  const hash = createHash('sha256').update(work.key).digest().readBigInt64BE();
  await acquire(lock, work);
  try {
    if (done.includes(hash) && (await work.hasResult())) return;
    await work.run();
    if (done.includes(0n)) done[done.indexOf(0n)] = hash;
  } finally {
    Atomics.store(lock, 0, 0n);
  }
}

/** @param lock has the time at which it expires */
async function acquire(lock: BigInt64Array, { limitMs, signal }: Work): Promise<void> {
  const take = () => {
    signal.throwIfAborted();
    const expiry = Atomics.load(lock, 0);
    const own = BigInt(Date.now() + limitMs);
    return expiry < Date.now() && Atomics.compareExchange(lock, 0, expiry, own) === expiry;
  };
  await poll(take, { time: REAL_MACHINE });
}
