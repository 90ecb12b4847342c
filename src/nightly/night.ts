import { messageOf } from '../base/errors.ts';
import { getTraits } from '../contract/runtime.ts';
import { Stop } from '../run/stop.ts';
import type { NightBudget } from './budget.ts';
import type { Claim } from './claims/claim.ts';
import type { EndedRun } from './journal.ts';
import type { Job, RunResult } from './records.ts';
import { isMachineError } from './runs/obstacles.ts';
import { type Lane, Runner, type RunnerRequest } from './runs/runner.ts';
import { type EarlierRuns, getStrategy } from './strategy.ts';

/** After this many consecutive errors with new seeds, a lane starts no more runs. */
const MAX_ERRORS = 5;
/**
 * The night ends after this many consecutive runs that ran short of disk space or memory. A single
 * shortage may be caused by another program.
 */
const MAX_SHORTAGES = 2;

/** The options that a night needs to make runs. */
export interface NightOptions extends RunnerRequest {
  /** Whether new runs in containers may be longer than usual, and the last one shorter. */
  readonly mayStretch?: boolean;
}

/** What a night is about: all claims and bugs of a store, or the one bug of `repeat`. */
export interface NightScope {
  /** Begins a job. Null if nothing is left to do, or if the next run does not fit. */
  next(cluster: Job['cluster']): Job | null;
  findClaim(job: Job): Claim | undefined;
  review(job: Job, claim: Claim): EarlierRuns;
  note(run: EndedRun): void;
  /** Performs a job, which may include calling `run`. Default: only calls `run`. */
  work?(job: Job, claim: Claim, run: () => Promise<RunResult | null>): Promise<RunResult | null>;
}

/** Makes the runs for a scope under a budget, until there is nothing left or the time is over. */
export class Night {
  readonly runner: Runner;
  readonly budget: NightBudget;
  /** Once set, no further run begins. It is set when the user stops the night, and by any error. */
  readonly end: Stop;
  /** Why the night had to end early; null if it did not. */
  failure: string | null = null;
  readonly #request: NightOptions;
  /** How many new seeds in a row have ended with an error. */
  readonly #errors = new Map<Lane, number>();
  /** How many runs in a row have ended with a shortage. */
  readonly #shortages = new Map<Job['cluster'], number>();

  /** @param folder gets the runs that are kept */
  constructor(request: NightOptions, folder: string, budget: NightBudget) {
    this.#request = request;
    this.runner = new Runner(request, folder);
    this.budget = budget;
    this.end = new Stop(request.stop);
  }

  /** @throws the first error of its scope, once all runs have ended */
  async run(scope: NightScope): Promise<void> {
    const fail = (error: unknown): never => {
      this.end.set();
      throw error;
    };
    const begin = (lane: Lane) => {
      try {
        return this.#begin(scope, lane)?.catch(fail) ?? null;
      } catch (error) {
        return fail(error);
      }
    };
    try {
      await this.runner.schedule(begin);
    } finally {
      await this.runner.close();
    }
  }

  /** Ends the night once its runs in progress have ended. The first reason stays. */
  fail(error: unknown): void {
    this.failure ??= messageOf(error);
    this.end.set();
  }

  /** Whether this is the runtime in which most runs take place. */
  isMain(cluster: Job['cluster']): boolean {
    return this.#request.systems[0].cluster === cluster;
  }

  /** Whether the lengths of new runs adapt to the remaining time. */
  mayStretch(cluster: Job['cluster']): boolean {
    const isCostly = getTraits({ cluster }).usesContainers && this.isMain(cluster);
    return isCostly && this.#request.mayStretch === true;
  }

  /** One run's share of the machine's time for runs. */
  findShare(cluster: Job['cluster']): number {
    return this.isMain(cluster) ? 1 / this.countLanes(cluster) : 0;
  }

  /** How many runs can go on side by side in a runtime. */
  countLanes(cluster: Job['cluster']): number {
    return this.runner.lanes.filter((lane) => lane === cluster).length;
  }

  #begin(scope: NightScope, lane: Lane): Promise<void> | null {
    const isOpen = (this.#errors.get(lane) ?? 0) < MAX_ERRORS && !this.end.stopped;
    const job = isOpen ? scope.next(lane.cluster) : null;
    return job && this.#work(scope, job, lane);
  }

  async #work(scope: NightScope, job: Job, lane: Lane): Promise<void> {
    const claim = scope.findClaim(job);
    if (claim === undefined) return;
    const run = () => this.#make(scope, job, claim);
    const result = await (scope.work?.(job, claim, run) ?? run());
    if (!isMachineError(result)) this.#errors.delete(lane);
    else if (job.why !== 'failed before' && job.reproducer === undefined) {
      this.#errors.set(lane, (this.#errors.get(lane) ?? 0) + 1);
    }
    // Seeds that failed run again at once.
    const isUrgent = result?.verdict === 'violation' || job.why === 'failed before';
    if (!isUrgent && !this.isMain(job.cluster)) await this.budget.pause(job.cluster, this.end);
  }

  /** Returns null if the run was interrupted. */
  async #make(scope: NightScope, job: Job, claim: Claim): Promise<RunResult | null> {
    const { runner } = this;
    const strategy = getStrategy(job);
    const earlier = scope.review(job, claim);
    const wanted = {
      verdicts: strategy.listKeptVerdicts(job, claim, earlier),
      known: earlier.reported,
      incidents: earlier.incidents,
    };
    // The rounds after a failure would count for nothing.
    const windsDown = job.tour !== undefined || strategy.windsDown(earlier);
    const result = await this.budget.measure(
      job.cluster,
      this.findShare(job.cluster),
      () => runner.run(job, claim, wanted, windsDown, earlier),
      job.durationMs,
      // A run that fails may wait minutes for its store.
      (ended) =>
        job.tour === undefined &&
        (!this.mayStretch(job.cluster) ||
          claim.expect === 'violation' ||
          !(ended?.facts ?? ended?.doubted)),
    );
    if (result === null) return null;
    scope.note({ job, claim, result, command: runner.formatCommand(job, claim, result) });
    this.#noteShortage(job.cluster, result);
    return result;
  }

  #noteShortage(cluster: Job['cluster'], { shortage }: RunResult): void {
    const count = shortage === undefined ? 0 : (this.#shortages.get(cluster) ?? 0) + 1;
    this.#shortages.set(cluster, count);
    if (shortage === undefined || count < MAX_SHORTAGES) return;
    this.fail(`the night stopped, because ${shortage} Then repeat the command to continue`);
  }
}
