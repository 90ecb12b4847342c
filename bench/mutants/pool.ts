import { availableParallelism } from 'node:os';
import { Tinypool } from 'tinypool';

/** Runs `work` with a process for each core, which has its own CPU time. They offer the functions of `worker.ts`. */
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
