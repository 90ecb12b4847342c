import { setTimeout } from 'node:timers/promises';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { check } from '../../../checker/check.ts';
import { readOperations } from '../../../checker/formats/history-file.ts';
import type { CheckVerdict } from '../../../checker/result.ts';
import { findShape } from './shapes.ts';

/**
 * `node --expose-gc measure-check.js FILE SHAPE`: checks a history, and prints a
 * {@link Measurement} as JSON. A second thread measures the memory, because the check blocks this
 * one.
 */
export interface Measurement {
  readonly verdict: CheckVerdict;
  /** The CPU time of the fastest run. */
  readonly ms: number;
  /** By how much the process grew during the first run. */
  readonly bytes: number;
}

const SETTLE_MS = 50;
const MAX_RUNS = 30;
const ENOUGH_MS = 1_000;
/**
 * Indexes into the shared array: the peak, and the phase: 0 before the check, 1 during it, 2 after
 * it.
 */
const PEAK = 0;
const PHASE = 1;

if (parentPort === null) await main();
else watch(new Float64Array(workerData as SharedArrayBuffer));

async function main(): Promise<void> {
  const [file = '', name] = process.argv.slice(2);
  const { model } = findShape(name);
  const shared = new SharedArrayBuffer(2 * Float64Array.BYTES_PER_ELEMENT);
  const seen = new Float64Array(shared);
  const watcher = new Worker(new URL(import.meta.url), { workerData: shared });
  await new Promise((resolve) => watcher.once('online', resolve));
  const run = async () => {
    const { history } = await readOperations(file);
    globalThis.gc?.();
    await setTimeout(SETTLE_MS);
    globalThis.gc?.();
    const before = process.memoryUsage.rss();
    seen[PHASE] ||= 1;
    const startMs = cpuMs();
    const { verdict } = check(history, model, { nowMs: cpuMs });
    const ms = cpuMs() - startMs;
    const peak = Math.max(seen[PEAK] ?? 0, process.memoryUsage.rss());
    seen[PHASE] = 2;
    return { verdict, ms, bytes: peak - before };
  };
  const first: Measurement = await run();
  let least = first.ms;
  let spent = first.ms;
  // Short checks are repeated, because the first one runs code that is not compiled yet.
  for (let runs = 1; runs < MAX_RUNS && spent < ENOUGH_MS; runs++) {
    const { ms } = await run();
    least = Math.min(least, ms);
    spent += ms;
  }
  process.stdout.write(JSON.stringify({ ...first, ms: least }));
}

/** Other work on the machine does not count, also not for the time limit. */
function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

function watch(seen: Float64Array): void {
  const pause = new Int32Array(new SharedArrayBuffer(4));
  while (seen[PHASE] !== 2) {
    if (seen[PHASE] === 1) seen[PEAK] = Math.max(seen[PEAK] ?? 0, process.memoryUsage.rss());
    Atomics.wait(pause, 0, 0, 2);
  }
}
