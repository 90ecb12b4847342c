import { availableParallelism } from 'node:os';
import { type CheckOptions, ReadingChecks } from '../../check.ts';
import type { History } from '../../core/history/operations.ts';
import { isBuiltIn } from '../../core/models/index.ts';
import type { Model } from '../../core/models/model.ts';
import type { CheckResult, PartitionResult } from '../../result.ts';
import type { ObjectChecks } from '../../verdict/partition/object-checks.ts';
import type { Partition } from '../../verdict/partition/partition.ts';
import { engines } from '../engines/index.ts';
import { findModule, loadModel } from './load-model.ts';
import type { WorkerTask } from './task.ts';

/**
 * How long the calling thread works before it starts workers. A worker has a cold JIT, and must
 * check its keys from scratch. So workers pay off only for keys that take longer than this.
 */
const DEFAULT_ALONE_MS = 1_000;
/** The workers' entry point. It is in `dist/bundle/`, even when this file runs from source. */
const OWN_WORKER = import.meta.url.endsWith('.ts')
  ? new URL('../../../dist/bundle/checker-worker.js', import.meta.url)
  : new URL('./checker-worker.js', import.meta.url);

/**
 * The options of `checkWithWorkers`. Unlike `check`, it accepts neither `engines` nor `nowMs`,
 * because functions cannot be sent to a thread.
 */
export interface WorkersOptions
  extends Pick<
    CheckOptions,
    'timeLimitMs' | 'memoryLimitBytes' | 'minimizingMs' | 'stopAtViolation' | 'maxLatenessMs'
  > {
  /** The number of threads. Default: one per processor. */
  readonly threads?: number;
  /** How long to check in the calling thread before starting workers. Default: one second. */
  readonly aloneMs?: number;
  /** Aborts the check, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  /** The entry point of the worker threads. Default: the worker script of this package. */
  readonly worker?: URL;
}

/** How many threads a check gets, and what they run. */
interface ThreadsOptions {
  readonly count: number;
  /** The module whose default export the threads run. */
  readonly worker: URL;
  readonly signal?: AbortSignal;
}

/**
 * Like `check`, but uses worker threads for objects (usually keys) that take long to check. The
 * calling thread starts alone, so an easy history never waits for a worker to start. If at least
 * two objects have no verdict after `aloneMs`, workers check those objects from scratch.
 *
 * The limits of time and memory cover the whole check. One worker may use all the memory.
 *
 * @param model a model, its name, or the URL of a module whose default export is a custom model.
 *   Functions cannot be sent to a thread, so a custom model gets threads only as a URL
 * @throws HistoryError, ModelError or RangeError, as `check` does
 * @throws the error that a worker threw, or the abort reason of `options.signal`
 */
export async function checkWithWorkers(
  history: History,
  model: string | Model | URL,
  options: WorkersOptions = {},
): Promise<CheckResult> {
  // Functions cannot be sent to a thread, so always use the default `engines` and `nowMs`.
  const same = { engines, nowMs: () => performance.now() };
  const given = model instanceof URL ? await loadModel(model) : model;
  const readings = new ReadingChecks(history, given, { ...options, ...same });
  const module = typeof given === 'string' ? undefined : findModule(given);
  for (const objects of readings) {
    const threads = chooseThreads(options, isBuiltIn(objects.model) || module !== undefined);
    const hard = tryAlone(objects, threads, options.aloneMs ?? DEFAULT_ALONE_MS);
    const shared = { clock: readings.clock, module: module?.href ?? null };
    readings.finish(objects, await decideInThreads(hard, threads, objects, shared));
  }
  return readings.result;
}

/**
 * Checks objects in the calling thread for `aloneMs`, and returns those that have no verdict yet.
 * If only one object is left, the calling thread finishes it, because a worker would be no faster.
 */
function tryAlone(
  objects: ObjectChecks,
  { count, signal }: ThreadsOptions,
  aloneMs: number,
): readonly Partition[] {
  const untilMs = performance.now() + aloneMs;
  for (const _ of objects.steps()) {
    signal?.throwIfAborted();
    if (count < 2 || performance.now() < untilMs) continue;
    const { hard } = objects;
    if (hard.length > 1) return hard;
  }
  return [];
}

/** If threads cannot get the model, `count` is 1: the calling thread. */
function chooseThreads(
  { threads, worker, signal }: WorkersOptions,
  canShareModel: boolean,
): ThreadsOptions {
  const count = canShareModel ? (threads ?? availableParallelism()) : 1;
  return { count, worker: worker ?? OWN_WORKER, ...(signal !== undefined && { signal }) };
}

/**
 * Decides the given objects in worker threads, which check each object from scratch.
 *
 * @returns each object's result. If a thread did not stop in time, its objects are missing.
 */
async function decideInThreads(
  objects: readonly Partition[],
  { count, ...threads }: ThreadsOptions,
  { model, limits }: ObjectChecks,
  { clock, module }: Pick<WorkerTask, 'clock' | 'module'>,
): Promise<Map<Partition, PartitionResult>> {
  const decided = new Map<Partition, PartitionResult>();
  if (objects.length === 0) return decided;
  const { startMs, timeLimitMs, memoryLimitBytes, minimizingMs, stopAtViolation } = limits;
  const { name, initialValue, initialValues, isInitialUnknown } = model;
  const initial = { initialValue, initialValues, isInitialUnknown };
  const timeouts = objects[0]?.context.timeouts ?? null;
  const shared = { model: name, module, initial, clock, timeouts, minimizingMs, stopAtViolation };
  const groups = divide(objects, Math.min(count, objects.length));
  const usedMemory = new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT);
  const stop = new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT);
  const tasks = groups.map((group): WorkerTask => {
    const elapsedMs = performance.now() - startMs;
    const sent = group.map(({ subject: { key }, operations }) => ({
      key,
      operations: [...operations],
    }));
    return { ...shared, objects: sent, timeLimitMs, elapsedMs, memoryLimitBytes, usedMemory, stop };
  });
  // Loaded only when needed, because most histories are decided without threads.
  const { runInThreads } = await import('./threads.ts');
  const leftMs = Math.max(0, startMs + timeLimitMs - performance.now());
  const results = await runInThreads(tasks, { ...threads, timeLimitMs: leftMs, stop });
  for (const [number, group] of groups.entries()) {
    for (const [index, partition] of group.entries()) {
      const result = results[number]?.[index];
      if (result !== undefined) decided.set(partition, result);
    }
  }
  return decided;
}

/** Divides the objects into groups of similar size: round-robin, largest object first. */
function divide(objects: readonly Partition[], count: number): Partition[][] {
  const groups: Partition[][] = Array.from({ length: count }, () => []);
  const bySize = objects.toSorted((a, b) => b.operations.length - a.operations.length);
  for (const [number, partition] of bySize.entries()) groups[number % count]?.push(partition);
  return groups;
}
