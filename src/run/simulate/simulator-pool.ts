import { join } from 'node:path';
import { Tinypool } from 'tinypool';
import { packageFolder } from '../../base/package-folder.ts';
import type { RunOptions } from '../plan/plan.ts';
import type { VerdictFile } from '../records/results.ts';
import { countDefaultJobs } from './jobs.ts';
import { unpackError } from './sent-error.ts';

/** A run of the bundled store in the simulator. Plain data, so that it can be sent to a thread. */
export type SimulationOptions = Omit<RunOptions, 'system'>;

/**
 * The result of a simulated run. To get its records, repeat it with `executeRun` and the same
 * options.
 */
export interface SimulationSummary
  extends Pick<
    VerdictFile,
    | 'verdict'
    | 'sentence'
    | 'reasons'
    | 'operations'
    | 'phases'
    | 'rounds'
    | 'effects'
    | 'wallDurationMs'
  > {
  readonly seed: number;
}

/**
 * Runs many seeds of the bundled store in the simulator, on all cores and without folders. The
 * verdicts are the same as those of `executeRun` with the same options. Use that to get the folder
 * of a run.
 */
export class SimulatorPool {
  /** How many runs are in progress at the same time. Others wait. */
  readonly threads: number;
  readonly #pool: Workers;

  /** @param threads default: one for each core, as far as the memory allows */
  constructor(threads: number = countDefaultJobs()) {
    this.threads = threads;
    this.#pool = startWorkers(threads);
  }

  /** @throws UsageError if the options contradict each other */
  async run(options: SimulationOptions): Promise<SimulationSummary> {
    return await this.#pool.run(options, { name: 'simulateSeed' });
  }

  /** Ends all threads. Runs that are not finished reject. */
  async close(): Promise<void> {
    await this.#pool.destroy();
  }
}

/** The used part of `Tinypool`, whose own types compile only with the DOM types. */
export interface Workers {
  /** Calls the function of this name in `src/worker.ts`. Rejects if `signal` aborts it. */
  run<Result>(task: object, options: { name: string; signal?: AbortSignal }): Promise<Result>;
  destroy(): Promise<void>;
}

/** Starts threads for runs in the simulator. */
export function startWorkers(threads: number): Workers {
  const pool = new Tinypool({
    filename: join(packageFolder(), 'dist/bundle/simulate-worker.js'),
    runtime: 'worker_threads',
    minThreads: threads,
    maxThreads: threads,
    // The first runs of a thread take several times longer than all others.
    isolateWorkers: false,
    // A thread refuses some flags of the process, such as --input-type.
    execArgv: [],
  });
  return {
    run: (task, options) =>
      pool.run(task, options).catch((sent) => Promise.reject(unpackError(sent))),
    destroy: () => pool.destroy(),
  };
}
