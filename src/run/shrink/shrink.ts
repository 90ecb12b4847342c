import { UsageError } from '../../base/errors.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { Settings, System } from '../../contract/system.ts';
import type { StopSignal } from '../../nemesis/wait.ts';
import { pickOptions } from '../plan/config.ts';
import { planPhases } from '../plan/phases.ts';
import type { PlannedRun } from '../plan/plan.ts';
import type { VerdictFile } from '../records/results.ts';
import {
  canReplace,
  earlier,
  fewerExtras,
  fewerSteps,
  findFailureMs,
  lastMoments,
  lessLoad,
  onlyFailedRound,
  plainer,
  planReduced,
  type Reduction,
  shorter,
  untilFailure,
  type WholeScenario,
  withRun,
} from './reductions.ts';

/** A run that failed, as a scenario that repeats it. */
export interface RunToShrink {
  readonly scenario: WholeScenario;
  readonly verdict: VerdictFile;
}

/** A failed run, and the means to try simpler ones. */
export interface ShrinkRequest {
  readonly plan: PlannedRun;
  /** The run's verdict, which is a violation. */
  readonly verdict: VerdictFile;
  /** Ends the search. What was found so far counts. */
  readonly stop: StopSignal;
  /** Makes a run, which may end early at `untilMs`. The same plan must always give the same run. */
  readonly simulate: (plan: PlannedRun, stop: StopSignal, untilMs: number) => Promise<VerdictFile>;
  readonly onProgress?: (best: RunToShrink) => void;
}

/** A failure that depends on rare timing may still occur with another seed. */
const OTHER_SEEDS = 5;
/** How much of the time before a failure is tried alone, and with how many seeds. */
const LAST_MOMENTS_MS = [2000, 4000, 8000];
const SHORT_RUN_SEEDS = 8;
/** A trial run continues for this long after the moment at which the failure is expected. */
const MARGIN_MS = 2000;

/** The simplest failure that was found. */
export interface Simplest extends RunToShrink {
  /**
   * Whether each of its faults is needed: without any one of them, no seed that was tried failed.
   */
  readonly isMinimal: boolean;
}

/**
 * Looks for the simplest run that fails like one in the simulator.
 *
 * @returns null if the run does not fail again
 */
export async function shrink(request: ShrinkRequest): Promise<Simplest | null> {
  const { plan, stop, onProgress = () => {} } = request;
  const { system } = plan;
  const attempts = new Attempts(request);
  const whole = { scenario: wholeScenario(plan), verdict: request.verdict };
  const round = onlyFailedRound(whole.scenario, whole.verdict);
  let best = round && (await attempts.fail(round, SHORT_RUN_SEEDS, null));
  best ??= await findFirst([...cut(whole), whole.scenario], whole, 1);
  if (best === null) return null;
  best = (await findShortRun(best, attempts)) ?? best;
  const simpler = [
    fewerExtras,
    shorter,
    fewerSteps,
    earlier,
    lessLoad,
    plainer(system.plainSettings ?? {}),
  ];
  for (const seeds of [1, 1 + OTHER_SEEDS]) {
    for (let last: RunToShrink | null = null; last !== best && !stop.stopped; ) {
      last = best;
      best = (await findFirst(cut(best), best, 1)) ?? best;
      for (const reduction of simpler) best = await reduce(best, reduction, seeds);
    }
  }
  return { ...best, isMinimal: !stop.stopped };

  /**
   * Returns the first proposal that fails in the same way.
   *
   * @param like an earlier failure. A trial may end soon after the moment at which that one
   * happened
   */
  async function findFirst(
    proposals: readonly WholeScenario[],
    like: RunToShrink,
    seeds: number,
  ): Promise<RunToShrink | null> {
    for (const proposal of proposals) {
      const found = await attempts.fail(proposal, seeds, findFailureMs(like.verdict));
      if (found !== null) return found;
    }
    return null;
  }

  async function reduce(
    failure: RunToShrink,
    reduction: Reduction,
    seeds: number,
  ): Promise<RunToShrink> {
    const next = await findFirst(reduction(failure.scenario), failure, seeds);
    if (next === null) return failure;
    onProgress(next);
    return await reduce(next, reduction, seeds);
  }
}

function cut(failure: RunToShrink): readonly WholeScenario[] {
  const failedMs = findFailureMs(failure.verdict);
  if (failedMs === null) return [];
  const enoughMs = (failure.verdict.phases[0]?.enoughNs ?? 0) / NS_PER_MS;
  return untilFailure(failure.scenario, failedMs, enoughMs);
}

async function findShortRun(failure: RunToShrink, attempts: Attempts): Promise<RunToShrink | null> {
  const failedMs = findFailureMs(failure.verdict);
  if (failedMs === null) return null;
  for (const lengthMs of LAST_MOMENTS_MS) {
    const proposal = lastMoments(failure.scenario, failedMs, lengthMs);
    if (proposal === null) break;
    const { warmUpMs } = planPhases(proposal.run.durationMs);
    const found = await attempts.fail(proposal, SHORT_RUN_SEEDS, warmUpMs + lengthMs);
    if (found !== null) return found;
  }
  return null;
}

/** Tries scenarios, each of them once. */
class Attempts {
  readonly #plan: PlannedRun;
  readonly #original: VerdictFile;
  readonly #stop: StopSignal;
  readonly #simulate: ShrinkRequest['simulate'];
  readonly #tried = new Set<string>();

  constructor({ plan, verdict, stop, simulate }: ShrinkRequest) {
    this.#plan = plan;
    this.#original = verdict;
    this.#stop = stop;
    this.#simulate = simulate;
  }

  /**
   * @param expectedMs when the scenario should have failed; null to run to the end
   * @returns the first failure among `seeds` consecutive seeds, beginning with the scenario's
   */
  async fail(
    scenario: WholeScenario,
    seeds: number,
    expectedMs: number | null,
  ): Promise<RunToShrink | null> {
    for (let more = 0; more < seeds; more++) {
      const own = withRun(scenario, { seed: (scenario.run.seed + more) >>> 0 });
      const key = JSON.stringify(own);
      if (this.#tried.has(key)) continue;
      if (this.#stop.stopped) return null;
      this.#tried.add(key);
      const failure = await this.#try(own, expectedMs);
      if (failure !== null) return failure;
    }
    return null;
  }

  async #try(scenario: WholeScenario, expectedMs: number | null): Promise<RunToShrink | null> {
    try {
      const plan = planReduced(scenario, this.#plan);
      // Only the final reads show that data stay wrong.
      const needsEnd = expectedMs === null || this.#original.symptoms?.[0]?.isLasting;
      const verdict = await this.#simulate(
        plan,
        this.#stop,
        needsEnd ? Infinity : expectedMs + MARGIN_MS,
      );
      return canReplace(verdict, this.#original) ? { scenario, verdict } : null;
    } catch (error) {
      // Some steps depend on steps or nodes that the reduction has removed.
      if (error instanceof UsageError) return null;
      throw error;
    }
  }
}

/** The run's scenario, with everything that the seed had decided. */
export function wholeScenario({ system, config, scenario }: PlannedRun): WholeScenario {
  const settings = settingsOf(system, config.settings);
  return { ...scenario, run: { ...pickOptions(config), settings } };
}

/** All settings that the seed would draw, and those that the user chose. */
function settingsOf(system: System, settings: Settings): Settings {
  const plain = system.plainSettings ?? {};
  // No user can choose some of these.
  const usual = system.chooseSettings({});
  const own = Object.entries(settings).filter(
    ([name, value]) => name in plain || value !== usual[name],
  );
  return { ...plain, ...Object.fromEntries(own) };
}
