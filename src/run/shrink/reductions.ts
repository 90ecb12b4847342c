import { NS_PER_MS } from '../../base/time.ts';
import type { RunNeeds } from '../../contract/run-options.ts';
import type { Settings } from '../../contract/system.ts';
import { isOneClassic } from '../../nemesis/chains/stored-chains.ts';
import { LENGTH_FACTOR } from '../../nemesis/classics/classic-rounds.ts';
import {
  findEndMs,
  nameClassic,
  type Scenario,
  type Step,
} from '../../nemesis/scenario/scenario.ts';
import { findFirstViolationNs } from '../findings/check-summary.ts';
import { standsFor } from '../findings/same-failure.ts';
import { findWarmUpMs, MIN_DURATION_MS, planPhases, shortestDurationMs } from '../plan/phases.ts';
import { describeGuarantee, type PlannedRun, planRun } from '../plan/plan.ts';
import type { VerdictFile } from '../records/results.ts';
import { findCalmEndNs } from '../verdict/rule-watch.ts';

/** A scenario that specifies every option of its run. */
export interface WholeScenario extends Scenario {
  readonly run: Needs;
}

type Needs = RunNeeds & {
  readonly [K in Exclude<keyof RunNeeds, 'consistency' | 'latency' | 'speed' | 'upgrade'>]: Exclude<
    RunNeeds[K],
    undefined
  >;
};

/**
 * Makes a scenario simpler in one respect: a list of proposals, the greatest simplification first.
 */
export type Reduction = (scenario: WholeScenario) => readonly WholeScenario[];

/** Steps before this time of the fault phase are early enough. */
const SOON_MS = 100;

export function withRun(scenario: WholeScenario, changes: Partial<Needs>): WholeScenario {
  return { ...scenario, run: { ...scenario.run, ...changes } };
}

/**
 * Whether a run may take the place of the original one. A reduction never adds a step, but fewer
 * steps can inject more faults: rounds get shorter, a fault that was skipped finds its target, or a
 * run that ends at its violation gets further.
 */
export function canReplace(verdict: VerdictFile, original: VerdictFile): boolean {
  const countInjected = ({ faults }: VerdictFile) =>
    faults.filter(({ state }) => state === 'done').length;
  const [failure] = original.symptoms ?? [];
  // Both runs must have this failure as their first symptom, so the simpler run has no other cause.
  const isSame = failure !== undefined && standsFor((verdict.symptoms ?? []).slice(0, 1), failure);
  return isSame && countInjected(verdict) <= countInjected(original);
}

/** Reduces a tour to the round that its failure is attributed to. Null if there is none. */
export function onlyFailedRound(
  scenario: WholeScenario,
  { chains = [], ending }: VerdictFile,
): WholeScenario | null {
  const failed = chains.findLast(({ outcome }) => outcome === 'failed');
  const round =
    failed?.classic && scenario.steps.find((step) => nameClassic(step) === failed.classic);
  if (!failed || !round || isOneClassic(scenario)) return null;
  const others = scenario.steps.filter(({ action }) => action?.type !== 'sequence');
  const tookMs = ((failed.endNs ?? ending.atNs) - failed.startNs) / NS_PER_MS;
  const steps = [...others, { ...round, atMs: 0 }];
  return withRun(
    { ...scenario, steps },
    { durationMs: shortestDurationMs(LENGTH_FACTOR * tookMs) },
  );
}

/** Plans a run of a reduced scenario. It ends at its violation if the original run does. */
export function planReduced(scenario: WholeScenario, plan: PlannedRun): PlannedRun {
  const stopOnViolation = stopsOnViolation(plan);
  return planRun({ seed: scenario.run.seed, system: plan.system, scenario, stopOnViolation });
}

/** A guarantee is checked only at the end, so its run cannot use `--stop-on-violation`. */
export function stopsOnViolation({ system, config }: PlannedRun): boolean {
  return (
    config.stopOnViolation === true && describeGuarantee(config.workload, system) === undefined
  );
}

/**
 * When a run failed, in ms since its start, as if its warm-up had lasted as long as planned. Null
 * if only the whole run shows the failure.
 */
export function findFailureMs(verdict: VerdictFile): number | null {
  const { invariants, faults, phases, ending } = verdict;
  const answeredNs = findFirstViolationNs(verdict);
  const brokenNs = invariants?.findings[0]?.atNs;
  // For an observed Raft, the broken invariant is the failure, even if it was seen later. But an
  // invariant that broke before any fault counts only once a client has noticed it.
  const times =
    invariants?.rules && typeof brokenNs === 'number'
      ? [brokenNs < findCalmEndNs(faults) ? (answeredNs ?? brokenNs) : brokenNs]
      : [answeredNs, brokenNs];
  const known = times.filter((atNs) => typeof atNs === 'number');
  if (known.length === 0) return null;
  const failedMs = Math.min(...known) / NS_PER_MS;
  const { warmUpMs } = planPhases(ending.ofNs / NS_PER_MS);
  const delayMs = Math.min(failedMs, (phases[0]?.endNs ?? 0) / NS_PER_MS) - warmUpMs;
  return Math.ceil(failedMs - Math.max(0, delayMs));
}

/**
 * Drops the steps that begin after the failure, and shortens the run as far as that allows. Those
 * steps cannot have caused the failure, and in the simulator everything before it stays the same.
 *
 * @param enoughMs when the warm-up had enough operations
 */
export function untilFailure(
  scenario: WholeScenario,
  failedMs: number,
  enoughMs: number,
): readonly WholeScenario[] {
  const plan = planPhases(scenario.run.durationMs);
  const toMs = failedMs - plan.warmUpMs;
  const steps = scenario.steps.filter(({ atMs = 0 }) => atMs <= Math.max(0, toMs));
  const cut = steps.length < scenario.steps.length ? [{ ...scenario, steps }] : [];
  // A shorter run may have a shorter warm-up, but each step must keep its moment.
  const findLaterMs = (length: number) =>
    findWarmUpMs(plan, enoughMs) - findWarmUpMs(planPhases(length), enoughMs);
  const endMs = Math.max(toMs, ...steps.map(findEndMs));
  const endsInTime = (length: number) => planPhases(length).faultsMs > endMs + findLaterMs(length);
  let durationMs = MIN_DURATION_MS;
  while (!endsInTime(durationMs) && durationMs < scenario.run.durationMs) durationMs += 1000;
  if (!isTimed(scenario) || durationMs >= scenario.run.durationMs) return cut;
  const laterMs = findLaterMs(durationMs);
  const moved = steps.map((step) => ({ ...step, atMs: (step.atMs ?? 0) + laterMs }));
  return [withRun({ ...scenario, steps: moved }, { durationMs }), ...cut];
}

/**
 * A short run with only the faults of the last moments before a failure. A change of any fault
 * changes the timing of everything after it, so a failure that needs some luck is found again
 * sooner in many short runs than in a few long ones.
 *
 * @returns null if that is no shorter
 */
export function lastMoments(
  scenario: WholeScenario,
  failedMs: number,
  lengthMs: number,
): WholeScenario | null {
  const toMs = failedMs - planPhases(scenario.run.durationMs).warmUpMs;
  const fromMs = toMs - lengthMs;
  if (!isTimed(scenario) || fromMs < lengthMs) return null;
  const rate = scenario.steps.findLast(
    ({ atMs = 0, action }) => atMs < fromMs && action?.type === 'clients',
  );
  const steps = scenario.steps.flatMap((step): Step[] => {
    const { atMs = 0, action } = step;
    if (atMs >= fromMs) return atMs <= toMs ? [{ ...step, atMs: atMs - fromMs }] : [];
    if (action?.type !== 'fault') return step === rate ? [{ ...step, atMs: 0 }] : [];
    if (action.forMs === undefined) return [{ ...step, atMs: 0 }];
    const forMs = atMs + action.forMs - fromMs;
    return forMs > 0 ? [{ atMs: 0, action: { ...action, forMs } }] : [];
  });
  return withRun(
    { ...scenario, steps },
    { durationMs: shortestDurationMs(Math.max(lengthMs, ...steps.map(findEndMs))) },
  );
}

/** Whether each step happens once, at a time of its own. */
function isTimed({ steps, everyMs }: Scenario): boolean {
  return everyMs === undefined && steps.every(({ atMs }) => atMs !== undefined);
}

/** Shorter runs, without the steps that would come too late. */
export const shorter: Reduction = (scenario) => {
  const { durationMs } = scenario.run;
  const shares = [0, 0.25, 0.5, 0.75].map((share) => roundUp(durationMs * share));
  const lengths = [...new Set(shares)].filter((length) => length < durationMs);
  return lengths.map((length) => {
    const { faultsMs } = planPhases(length);
    const steps = scenario.steps.filter(({ atMs = 0 }) => atMs < faultsMs);
    return withRun({ ...scenario, steps }, { durationMs: length });
  });
};

function roundUp(durationMs: number): number {
  return Math.max(MIN_DURATION_MS, Math.ceil(durationMs / 1000) * 1000);
}

/** Moves the steps earlier: so that the first begins at once, or each to half its time. */
export const earlier: Reduction = (scenario) => {
  const { steps } = scenario;
  // A step that only sets the rate at the start stays there.
  const moving = steps.filter(({ atMs, action }) => atMs !== 0 || action?.type !== 'clients');
  const firstMs = Math.min(...moving.map(({ atMs = 0 }) => atMs));
  if (moving.length === 0 || firstMs < SOON_MS) return [];
  const moved = (move: (atMs: number) => number) => ({
    ...scenario,
    steps: steps.map((step) =>
      step.atMs === undefined || !moving.includes(step)
        ? step
        : { ...step, atMs: Math.round(move(step.atMs)) },
    ),
  });
  return [moved((atMs) => atMs - firstMs), moved((atMs) => atMs / 2)];
};

/** Removes all steps, then each half, each quarter, and so on down to single steps. */
export const fewerSteps: Reduction = (scenario) => {
  const { steps } = scenario;
  const proposals: WholeScenario[] = [];
  for (let size = steps.length; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < steps.length; from += size) {
      proposals.push({ ...scenario, steps: without(steps, from, size) });
    }
  }
  return proposals;
};

function without(steps: readonly Step[], from: number, count: number): readonly Step[] {
  return [...steps.slice(0, from), ...steps.slice(from + count)];
}

type Load = Pick<Needs, 'nodes' | 'concurrency' | 'rate' | 'keys'>;

const LOAD = ['nodes', 'concurrency', 'rate', 'keys'] as const;
/** With fewer nodes, no minority can be cut off. */
const LEAST: Load = { nodes: 3, concurrency: 2, rate: 5, keys: 1 };

/**
 * Reduces nodes, clients, keys and operations: first to the minimum, together and one at a time,
 * and then by half.
 */
export const lessLoad: Reduction = (scenario) => {
  const { run } = scenario;
  const others = LOAD.filter((name) => run[name] > LEAST[name]);
  const half = (name: keyof Load) => Math.max(LEAST[name], Math.ceil(run[name] / 2));
  const all = [others, others.filter((name) => name !== 'nodes'), ...others.map((name) => [name])];
  const least = all.map((names) => names.map((name) => [name, LEAST[name]]));
  const halves = [others, ...others.map((name) => [name])].map((names) =>
    names.map((name) => [name, half(name)]),
  );
  return [...least, ...halves]
    .filter((changes) => changes.length > 0)
    .map((changes) => withRun(scenario, Object.fromEntries(changes)));
};

/** Without the bare majorities at the end, and without latency. */
export const fewerExtras: Reduction = (scenario) => [
  ...(scenario.majorities ? [{ ...scenario, majorities: undefined }] : []),
  ...(scenario.run.latency ? [withRun(scenario, { latency: undefined })] : []),
];

/** Resets the settings to those of the simplest store: all at once, then one at a time. */
export function plainer(plain: Settings): Reduction {
  return (scenario) => {
    const { settings } = scenario.run;
    const other = Object.keys(plain).filter((name) => settings[name] !== plain[name]);
    if (other.length === 0) return [];
    const each = other.map((name) => ({ ...settings, [name]: plain[name] }) as Settings);
    return [plain, ...(other.length === 1 ? [] : each)].map((settings) =>
      withRun(scenario, { settings }),
    );
  };
}
