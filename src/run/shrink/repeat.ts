import { rmSync } from 'node:fs';
import type { Cluster } from '../../contract/system.ts';
import type { StopSignal } from '../../nemesis/wait.ts';
import type { PlannedRun } from '../plan/plan.ts';
import type { VerdictFile } from '../records/results.ts';
import { executeRun, type RunOutcome, type RunRequest } from '../run.ts';
import { simulate } from '../simulate/simulate.ts';
import { canReplace } from './reductions.ts';

/** Does a run again, to see whether it still fails. */
export interface Repeater {
  /** Whether the same plan always gives the same run. */
  readonly isExact: boolean;
  /** @param untilMs the time at which it may end early, as for `simulate` */
  run(plan: PlannedRun, stop: StopSignal, untilMs: number): Promise<VerdictFile>;
}

/** Follows the runs with processes or containers, each of which takes its real time. */
export interface RunWatcher {
  /** Called before each run. The first has the number 1. */
  onRun(number: number, plan: PlannedRun): void;
  /** See `RunRequest`. */
  onCluster(cluster: Cluster): void;
  /**
   * Called with whether the run failed like the original one, unless it was stopped before it
   * could.
   */
  onResult(isSame: boolean, verdict: VerdictFile): void;
}

/** What all runs of a search share. */
export type SharedRequest = Omit<RunRequest, keyof PlannedRun | 'stop'>;

/** How often a plan was run, and the first of these runs that failed. */
export interface PlanTally {
  readonly plan: PlannedRun;
  outcome: RunOutcome | null;
  failed: number;
  runs: number;
}

export const exactRepeater: Repeater = { isExact: true, run: simulate };

/**
 * Repeats runs with real processes or containers. It keeps the records of the last plan that
 * failed, so a search can end at any time without another run.
 */
export class RealRepeater implements Repeater {
  readonly isExact = false;
  readonly #original: VerdictFile;
  readonly #shared: SharedRequest;
  readonly #watcher: RunWatcher | undefined;
  #runs = 0;
  #current: PlanTally | null = null;
  #lastFailed: PlanTally | null = null;

  constructor(original: VerdictFile, shared: SharedRequest, watcher?: RunWatcher) {
    this.#original = original;
    this.#shared = shared;
    this.#watcher = watcher;
  }

  /** Goes on counting if its plan is run again. Null if no plan has failed. */
  get lastFailed(): Readonly<PlanTally> | null {
    return this.#lastFailed;
  }

  /** Ends at the first violation. */
  async run(plan: PlannedRun, stop: StopSignal): Promise<VerdictFile> {
    this.#watcher?.onRun(++this.#runs, plan);
    const outcome = await executeRun({
      ...this.#shared,
      ...plan,
      stop,
      config: { ...plan.config, stopOnViolation: true },
      onCluster: (cluster) => this.#watcher?.onCluster(cluster),
    });
    const isSame = canReplace(outcome.verdict, this.#original);
    const tally = this.#tallyOf(plan);
    if (isSame || !stop.stopped) {
      tally.runs += 1;
      tally.failed += Number(isSame);
      this.#watcher?.onResult(isSame, outcome.verdict);
    }
    if (isSame && tally.outcome === null) {
      remove(this.#lastFailed?.outcome ?? null);
      tally.outcome = outcome;
      this.#lastFailed = tally;
    } else remove(outcome);
    return outcome.verdict;
  }

  #tallyOf(plan: PlannedRun): PlanTally {
    const known = [this.#lastFailed, this.#current].find((tally) => tally?.plan === plan);
    this.#current = known ?? { plan, outcome: null, failed: 0, runs: 0 };
    return this.#current;
  }
}

function remove(outcome: RunOutcome | null): void {
  if (outcome !== null) rmSync(outcome.folder, { recursive: true, force: true });
}
