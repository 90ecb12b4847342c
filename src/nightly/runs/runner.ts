import { join } from 'node:path';
import { forFile } from '../../base/command-line.ts';
import { HarnessError, messageOf } from '../../base/errors.ts';
import type { System } from '../../contract/system.ts';
import { planRun } from '../../run/plan/plan.ts';
import type { RunRequest } from '../../run/run.ts';
import type { Claim } from '../claims/claim.ts';
import { optionsOf } from '../claims/read-claims.ts';
import type { Job, RunResult } from '../records.ts';
import { withPlantedBug } from './planted-bug.ts';
import { runInFolder, type WantedRuns } from './run-in-folder.ts';
import { SimPool } from './sim-pool.ts';
import type { SimTask } from './worker.ts';

/** A run in the simulator takes seconds. One that hangs must not block its core for the rest of the night. */
const SIM_LIMIT_MINUTES = 10;
/** How soon runs in the simulator end when the night is stopped. */
const STOP_INTERVAL_MS = 100;

export interface RunnerRequest extends Pick<RunRequest, 'stop' | 'onCluster'> {
  /** The store under test, in each place where it can run. The first one has most runs. */
  readonly systems: readonly [System, ...System[]];
  /** The `splitbrain.yaml` that describes it; null for the bundled store. */
  readonly definition: string | null;
  /** The command that repeats a run. */
  readonly commandOf: (claim: Claim, job: Job) => string;
}

/** Makes the runs of a night: those in the simulator in threads, those in containers here. */
export class Runner {
  readonly #request: RunnerRequest;
  readonly #folder: string;
  readonly #pool: SimPool | null;
  readonly #abort = new AbortController();
  readonly #timer: NodeJS.Timeout;

  /** @param folder the folder of the night */
  constructor(request: RunnerRequest, folder: string) {
    this.#request = request;
    this.#folder = folder;
    const { systems, stop } = request;
    this.#pool = systems.some(({ cluster }) => cluster === 'sim') ? new SimPool() : null;
    this.#timer = setInterval(() => {
      if (stop.stopped) this.#abort.abort();
    }, STOP_INTERVAL_MS);
  }

  /** Where runs can go on at the same time. Those in containers take turns. */
  get places(): readonly Job['cluster'][] {
    return this.#request.systems.flatMap(({ cluster }) =>
      cluster === 'sim' ? Array<'sim'>(this.#pool?.size ?? 0).fill('sim') : [cluster],
    );
  }

  /**
   * Never rejects: a run that cannot be made is an error.
   *
   * @returns null if it was interrupted, and has found nothing
   */
  async run(job: Job, claim: Claim, wanted: WantedRuns): Promise<RunResult | null> {
    const { stop } = this.#request;
    try {
      const result = await this.#start(job, claim, wanted);
      return stop.stopped && result.verdict !== 'violation' ? null : result;
    } catch (error) {
      return stop.stopped ? null : failedRun(messageOf(error));
    }
  }

  /**
   * Looks for the simplest run that fails like one in the simulator. The night goes on without it if that fails.
   *
   * @param run the folder of the run, in that of the night
   */
  async shrink(job: Job, claim: Claim, run: string, limitMs: number): Promise<void> {
    const { seed, durationMs } = job;
    const options = { seed, durationMs, ...optionsOf(claim) };
    const { definition } = this.#request;
    const task = { folder: join(this.#folder, run), options, definition, limitMs };
    await this.#pool?.shrink(task, this.#abort.signal).catch(() => {});
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await this.#pool?.close();
  }

  #start(job: Job, claim: Claim, wanted: WantedRuns): Promise<RunResult> {
    const { systems, definition, commandOf, stop, onCluster } = this.#request;
    const { cluster, seed, durationMs } = job;
    const { hasPlantedBug = false } = claim;
    const options = { seed, durationMs, ...optionsOf(claim) };
    const command = commandOf(claim, job);
    const bundled = cluster === 'sim' ? [] : ['--cluster', cluster];
    const target = definition === null ? bundled : ['--system', forFile.path(definition)];
    const shared = { night: this.#folder, command, target, wanted };
    if (cluster === 'sim' && this.#pool !== null) {
      return this.#simulate(this.#pool, { ...shared, options, hasPlantedBug, definition });
    }
    const store = systems.find((one) => one.cluster === cluster) ?? systems[0];
    const system = hasPlantedBug ? withPlantedBug(store) : store;
    return runInFolder({
      ...planRun({ ...options, system }),
      ...shared,
      stop,
      onProgress: () => {},
      ...(onCluster === undefined ? {} : { onCluster }),
    });
  }

  async #simulate(pool: SimPool, task: SimTask): Promise<RunResult> {
    const limit = AbortSignal.timeout(SIM_LIMIT_MINUTES * 60_000);
    try {
      return await pool.run(task, AbortSignal.any([this.#abort.signal, limit]));
    } catch (error) {
      if (!limit.aborted) throw error;
      throw new HarnessError(`the run did not end within ${SIM_LIMIT_MINUTES} minutes`);
    }
  }
}

/** The result of a run that did not get to a verdict. */
function failedRun(message: string): RunResult {
  const nothing = { operations: 0, timeMs: 0, faults: {}, withoutServiceMs: 0, run: null };
  return { verdict: 'error', sentence: `error: ${message}`, what: 'the run failed', ...nothing };
}
