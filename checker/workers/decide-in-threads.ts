import type { ClockKind } from '../history/operation.ts';
import type { ObjectChecks } from '../partition/object-checks.ts';
import type { Partition } from '../partition/partition.ts';
import type { PartitionResult } from '../result.ts';
import type { Task } from './task.ts';

export interface ThreadsOptions {
  readonly count: number;
  /** The module whose default export the threads run. */
  readonly worker: URL;
  readonly signal?: AbortSignal;
}

/**
 * Decides objects of a check in threads, which start from the beginning.
 *
 * @returns the results, without those of threads that did not stop in time
 */
export async function decideInThreads(
  objects: readonly Partition[],
  { count, ...threads }: ThreadsOptions,
  { model, limits }: ObjectChecks,
  clock: ClockKind,
): Promise<Map<Partition, PartitionResult>> {
  const resultOf = new Map<Partition, PartitionResult>();
  if (objects.length === 0) return resultOf;
  const { memoryLimitBytes, minimizingMs, stopAtViolation } = limits;
  const { name, initialValue, initialValues, isInitialUnknown } = model;
  const initial = { initialValue, initialValues, isInitialUnknown };
  const shared = { model: name, initial, clock, minimizingMs, stopAtViolation };
  const endMs = limits.startMs + limits.timeLimitMs;
  const groups = divide(objects, Math.min(count, objects.length));
  const share = Math.floor(memoryLimitBytes / groups.length);
  const stop = new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT);
  const tasks = groups.map((group): Task => {
    const timeLimitMs = Math.max(0, endMs - performance.now());
    const sent = group.map(({ subject: { key }, operations }) => ({
      ...{ key, operations: [...operations] },
    }));
    return { ...shared, objects: sent, timeLimitMs, memoryLimitBytes: share, stop };
  });
  // Loaded only when needed, because most histories are decided without threads.
  const { runInThreads } = await import('./threads.ts');
  const timeLimitMs = Math.max(0, endMs - performance.now());
  const results = await runInThreads(tasks, { ...threads, timeLimitMs, stop });
  for (const [number, group] of groups.entries()) {
    for (const [index, partition] of group.entries()) {
      const result = results[number]?.[index];
      if (result !== undefined) resultOf.set(partition, result);
    }
  }
  return resultOf;
}

/**
 * Divides the objects into groups of similar size, by dealing them out from the largest to the
 * smallest.
 */
function divide(objects: readonly Partition[], count: number): Partition[][] {
  const groups: Partition[][] = Array.from({ length: count }, () => []);
  const bySize = objects.toSorted((a, b) => b.operations.length - a.operations.length);
  for (const [number, one] of bySize.entries()) groups[number % count]?.push(one);
  return groups;
}
