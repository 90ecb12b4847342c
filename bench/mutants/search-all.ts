import { availableParallelism } from 'node:os';
import { Tinypool } from 'tinypool';
import { RARE } from './catalogue/index.ts';
import type { SearchResult } from './search.ts';
import type { SearchTask } from './worker.ts';

/** The results of all searches for a bug, by its id. */
export type Results = ReadonlyMap<string, readonly SearchResult[]>;

/** How much time the searches for seeded bugs get. */
export interface SearchLimits {
  /** CPU seconds for each search. */
  readonly budgetSeconds: number;
  /** No search begins later than this, on the clock of `performance.now()`. */
  readonly untilMs: number;
}

/** The first seed of each search for a rare bug. A single search would mostly measure luck. */
export const FIRST_SEEDS: readonly number[] = [1, 100_001, 200_001, 300_001, 400_001];

/** Searches for these mutants on all cores. */
export async function searchAll(
  ids: readonly string[],
  { budgetSeconds, untilMs }: SearchLimits,
  onResult: (id: string, result: SearchResult) => void,
): Promise<Results> {
  const untilEpochMs = performance.timeOrigin + untilMs;
  const tasks = FIRST_SEEDS.flatMap((firstSeed, i) =>
    ids
      .filter((id) => i === 0 || RARE.includes(id))
      .map((id): SearchTask => ({ id, firstSeed, budgetSeconds, untilEpochMs })),
  );
  const results = new Map<string, readonly SearchResult[]>();
  await withPool(async (pool) => {
    const searches = tasks.map(async (task) => {
      const result: SearchResult | null = await pool.run(task);
      if (result === null) return;
      onResult(task.id, result);
      results.set(task.id, [...(results.get(task.id) ?? []), result]);
    });
    await Promise.all(searches);
  });
  return results;
}

/**
 * Runs `work` with a process for each core, which has its own CPU time. They offer the functions of
 * `worker.ts`.
 */
export async function withPool<T>(work: (pool: Tinypool) => Promise<T>): Promise<T> {
  const pool = new Tinypool({
    filename: new URL('./worker.js', import.meta.url).href,
    runtime: 'child_process',
    minThreads: 1,
    maxThreads: availableParallelism(),
    isolateWorkers: false,
  });
  try {
    return await work(pool);
  } finally {
    await pool.destroy();
  }
}
