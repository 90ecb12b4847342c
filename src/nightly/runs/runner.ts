import { join } from 'node:path';
import { forFile } from '../../base/command-line.ts';
import { HarnessError, messageOf, UsageError } from '../../base/errors.ts';
import { formatFlags, pickByRole, RUN_OPTIONS, toFlags } from '../../contract/run-options.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { StoreChoice } from '../../contract/store-choice.ts';
import { formatChoice } from '../../contract/store-choice.ts';
import type { Cluster, System } from '../../contract/system.ts';
import type { ChainOrders } from '../../contract/tried.ts';
import { wordVerdict } from '../../run/findings/wording.ts';
import { describeGuarantee, planRun, type RunOptions } from '../../run/plan/plan.ts';
import type { RunRequest } from '../../run/run.ts';
import { countDefaultJobs } from '../../run/simulate/jobs.ts';
import { startWorkers, type Workers } from '../../run/simulate/simulator-pool.ts';
import { makeShortHash, saveScenario } from '../bugs/reproducers.ts';
import type { Claim } from '../claims/claim.ts';
import { toRunOptions, toTourOptions, withOwnKinds } from '../claims/claim-runs.ts';
import type { Job, RunResult, Study } from '../records.ts';
import type { StoreIdentity } from '../store-identity.ts';
import { ClusterThreads } from './cluster-threads.ts';
import { withPlantedBug } from './planted-bug.ts';
import { findReplayFile, runInFolder, type WantedRuns } from './run-in-folder.ts';
import { type RunStatus, reportStatus } from './run-status.ts';
import { findSpeed } from './speed.ts';
import type { ShrinkTask, SimTask } from './tasks.ts';

/**
 * A run in the simulator takes seconds. One that hangs must not block its core for the rest of the
 * night.
 */
const SIM_LIMIT_MINUTES = 10;
/** How soon runs in the simulator end when the night is stopped. */
const STOP_INTERVAL_MS = 100;

/** What a night needs to make its runs. */
export interface RunnerRequest extends Pick<RunRequest, 'stop'> {
  /** Called with what must be stopped in an emergency. */
  readonly onCluster?: (cluster: Pick<Cluster, 'stop'>) => void;
  /** Called with all runs in progress, whenever a run starts, ends or makes progress. */
  readonly onRunning?: (runs: readonly CurrentRun[]) => void;
  /** How many runs of a user's store in containers go on at the same time. Default: 1 */
  readonly clusters?: number | undefined;
  /** The store under test, in each runtime where it can run. The first one has most runs. */
  readonly systems: readonly [System, ...System[]];
  readonly source: Omit<StoreIdentity, 'name'>;
  /** How many runs in the simulator go on at the same time. Default: as many as fit. */
  readonly jobs?: number | undefined;
  /** The command that repeats a usual run of a claim. */
  readonly commandOf?: (claim: Claim, job: Job) => string;
}

/** A slot for one of the runs that can take place at the same time. */
export interface Lane {
  readonly cluster: Job['cluster'];
}

/** A run that is going on. */
export interface CurrentRun extends Lane {
  readonly seed: number;
  /** Missing in the simulator, where a run takes seconds. */
  readonly status?: RunStatus;
}

/** Gives a free lane its next piece of work; null if there is none for it now. */
type NextWork = (lane: Lane) => Promise<void> | null;

/** Everything that determines a run, wherever it takes place. */
export type RunOrder = Lane &
  Pick<SimTask, 'options' | 'command' | 'wanted' | 'hasPlantedBug' | 'windsDown' | 'knownExits'>;

/** What a run learns from the earlier ones of its night. */
export interface Lessons extends Pick<SimTask, 'knownExits'> {
  /** What their chains have tried. */
  readonly tables?: Pick<ChainOrders, 'ever' | 'version' | 'tonight'> | undefined;
  /**
   * Whether a whole run has already shown this scenario's failure, so that this run can stop at its
   * first wrong answer.
   */
  readonly isProven?: boolean;
}

/**
 * Schedules and executes the runs of a night and of `shrink`. Parallel runs use worker threads, and
 * other runs use the current thread.
 */
export class Runner {
  readonly #request: RunnerRequest;
  readonly folder: string;
  readonly #threads: number;
  readonly #pool: Workers | null;
  readonly #clusterThreads: ClusterThreads | null;
  readonly #abort = new AbortController();
  readonly #timer: NodeJS.Timeout;
  readonly #running = new Map<RunOrder, CurrentRun>();

  /** @param folder gets the runs that are kept, and the scenarios of bugs */
  constructor(request: RunnerRequest, folder: string) {
    this.#request = request;
    this.folder = folder;
    const { systems, stop, jobs = countDefaultJobs(), clusters = 1 } = request;
    this.#clusterThreads = clusters > 1 ? new ClusterThreads(clusters, folder, stop) : null;
    if (this.#clusterThreads !== null) request.onCluster?.(this.#clusterThreads);
    this.#threads = jobs;
    const needsWorkers = systems.some((system) => getTraits(system).runsInWorker);
    this.#pool = needsWorkers ? startWorkers(this.#threads) : null;
    this.#timer = setInterval(() => {
      if (stop.stopped) this.#abort.abort();
    }, STOP_INTERVAL_MS);
  }

  /** The runtime of each run that can go on at the same time. */
  get lanes(): readonly Job['cluster'][] {
    return this.#request.systems.flatMap((system) => {
      const length = getTraits(system).runsInWorker ? this.#threads : (this.#request.clusters ?? 1);
      return Array.from({ length }, () => system.cluster);
    });
  }

  /**
   * Keeps the lanes busy. An idle lane asks for work again whenever another lane finishes, because
   * that result may lead to more work. Resolves when all lanes are idle.
   */
  async schedule(next: NextWork, runtimes: readonly Job['cluster'][] = this.lanes): Promise<void> {
    const lanes = runtimes.map((cluster) => ({ cluster }));
    const busy = new Map<Lane, Promise<unknown>>();
    try {
      for (;;) {
        for (const lane of lanes) {
          const work = busy.has(lane) || this.#request.stop.stopped ? null : next(lane);
          if (work !== null)
            busy.set(
              lane,
              work.then(() => busy.delete(lane)),
            );
        }
        if (busy.size === 0) return;
        await Promise.race(busy.values());
      }
    } finally {
      // After an error, the other runs must still remove their clusters.
      await Promise.allSettled(busy.values());
    }
  }

  /**
   * Makes the run of a job, like `play`.
   *
   * @param windsDown whether it ends soon after its first wrong answer.
   */
  run(
    job: Job,
    claim: Claim,
    wanted: WantedRuns,
    windsDown: boolean,
    { tables, knownExits, isProven = false }: Lessons = {},
  ): Promise<RunResult | null> {
    return this.play(() => ({
      cluster: job.cluster,
      options: {
        ...this.#chooseOptions(job, claim),
        chains: job.chains && { ...job.chains, ...tables, tour: job.tour },
        ...(windsDown && isProven && this.#isCheckedLive(job) && { stopOnViolation: true }),
      },
      command: this.formatCommand(job, claim),
      hasPlantedBug: claim.hasPlantedBug ?? false,
      windsDown,
      knownExits,
      wanted,
    }));
  }

  /**
   * Never rejects: a run that cannot be planned or executed gets the verdict `error`.
   *
   * @returns null if the run was interrupted and found no violation
   */
  async play(order: () => RunOrder): Promise<RunResult | null> {
    const { stop } = this.#request;
    try {
      const result = await this.#startAndReport(order());
      return stop.stopped && result.verdict !== 'violation' ? null : result;
    } catch (error) {
      return stop.stopped ? null : failedRun(error);
    }
  }

  /**
   * Shrinks a failed run in the simulator. If shrinking fails, the night continues without a
   * minimal run.
   *
   * @param run the folder of the run, relative to the night's folder
   */
  async shrink(job: Job, claim: Claim, run: string, limitMs: number): Promise<Study['simplest']> {
    const task: ShrinkTask = {
      folder: join(this.folder, run),
      options: this.#chooseOptions(job, claim),
      source: this.#request.source,
      store: this.nameStore(job),
      limitMs,
    };
    return await this.#pool
      ?.run<Study['simplest']>(task, { name: 'shrinkForNight', signal: this.#abort.signal })
      .catch(() => undefined);
  }

  /**
   * The command that repeats a run. If `result` shows that the run ended before its first chain,
   * the seed is enough and no scenario file is needed.
   */
  formatCommand(job: Job, claim: Claim, result?: RunResult): string {
    const { speed } = this.#chooseOptions(job, claim);
    const hasChains = job.chains && (result === undefined || result.played !== undefined);
    const scenario = hasChains ? findReplayFile(this.folder, job.seed) : this.#saveScenario(job);
    if (scenario === undefined)
      return (
        this.#request.commandOf?.(withOwnKinds(claim, this.#findStore(job), job), {
          ...job,
          speed,
        }) ?? ''
      );
    const words = ['--seed', String(job.seed), '--scenario', forFile.path(scenario)];
    return forFile.command(
      'run',
      ...formatChoice(this.nameStore(job)),
      ...words,
      ...formatFlags(RUN_OPTIONS, toFlags(RUN_OPTIONS, pickByRole(claim, 'store'))),
    );
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await this.#pool?.destroy();
    await this.#clusterThreads?.close();
  }

  /** The path of the scenario that a job plays. Undefined for a new run of its claim. */
  #saveScenario({ reproducer, played }: Job): string | undefined {
    if (reproducer?.file !== undefined) return saveScenario(this.folder, reproducer);
    if (played === undefined) return undefined;
    return saveScenario(this.folder, { id: makeShortHash(played, 8), file: played });
  }

  #chooseOptions(job: Job, claim: Claim): RunOptions {
    const { seed, durationMs } = job;
    const scenario = this.#saveScenario(job);
    if (scenario !== undefined) return { seed, scenario, ...pickByRole(claim, 'store') };
    const store = this.#findStore(job);
    const speed = findSpeed(job, claim, store);
    return {
      seed,
      durationMs: job.tour?.limitMs ?? durationMs,
      ...(speed && { speed }),
      ...(job.tour
        ? toTourOptions(claim, job.tour)
        : toRunOptions(withOwnKinds(claim, store, job))),
    };
  }

  /** Whether the scenario of a job has a workload that can be checked while it runs. */
  #isCheckedLive(job: Job): boolean {
    const workload: unknown = Object(job.reproducer?.file).run?.workload;
    return typeof workload === 'string' && !describeGuarantee(workload, this.#findStore(job));
  }

  #findStore({ cluster }: Lane): System {
    const { systems } = this.#request;
    return systems.find((system) => system.cluster === cluster) ?? systems[0];
  }

  /** The options that select a lane's store in a command. */
  nameStore({ cluster }: Lane): StoreChoice {
    const { definition, node, program } = this.#request.source;
    const latency = program?.latencyMs === undefined ? undefined : `${program.latencyMs}ms`;
    if (node !== undefined) return { node, latency };
    return definition === null ? { cluster } : { system: forFile.path(definition) };
  }

  async #startAndReport(order: RunOrder): Promise<RunResult> {
    const running = this.#running;
    const run = { cluster: order.cluster, seed: order.options.seed };
    const report = () => this.#request.onRunning?.([...running.values()]);
    running.set(order, run);
    report();
    try {
      return await this.#start(order, (status) => {
        // A thread's last message may arrive after its result.
        if (running.has(order)) running.set(order, { ...run, status });
        report();
      });
    } finally {
      running.delete(order);
      report();
    }
  }

  #start(
    { cluster, options, hasPlantedBug, ...others }: RunOrder,
    onStatus: (status: RunStatus) => void,
  ): Promise<RunResult> {
    const { source, stop, onCluster } = this.#request;
    const job = { cluster };
    const shared = { ...others, night: this.folder, store: this.nameStore(job) };
    if (getTraits(job).runsInWorker && this.#pool !== null) {
      return this.#simulate(this.#pool, { ...shared, options, hasPlantedBug, source });
    }
    const store = this.#findStore(job);
    if (this.#clusterThreads !== null) {
      return this.#clusterThreads.run(
        { ...shared, options, hasPlantedBug, source },
        store,
        onStatus,
      );
    }
    const system = hasPlantedBug ? withPlantedBug(store) : store;
    const request = { ...planRun({ ...options, system }), ...shared, stop };
    return reportStatus(onStatus, (callbacks) =>
      runInFolder({ ...request, ...callbacks, ...(onCluster && { onCluster }) }),
    );
  }

  async #simulate(pool: Workers, task: SimTask): Promise<RunResult> {
    const limit = AbortSignal.timeout(SIM_LIMIT_MINUTES * 60_000);
    try {
      const signal = AbortSignal.any([this.#abort.signal, limit]);
      return await pool.run(task, { name: 'runForNight', signal });
    } catch (error) {
      if (!limit.aborted) throw error;
      throw new HarnessError(`the run did not end within ${SIM_LIMIT_MINUTES} minutes`);
    }
  }
}

/** The result of a run that did not get to a verdict. */
function failedRun(error: unknown): RunResult {
  const nothing = { operations: 0, timeMs: 0, faults: {}, withoutServiceMs: 0, run: null };
  const cause = error instanceof UsageError && ({ obstacle: 'mistake' } as const);
  return {
    ...wordVerdict('error', messageOf(error)),
    what: 'the run failed',
    ...nothing,
    ...cause,
  };
}
