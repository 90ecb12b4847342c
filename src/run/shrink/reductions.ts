import { NS_PER_MS } from '../../base/time.ts';
import type { Settings } from '../../contract/system.ts';
import type { RunNeeds, Scenario, Step } from '../../nemesis/scenario/scenario.ts';
import { MIN_DURATION_MS, planPhases } from '../plan/phases.ts';
import type { VerdictFile } from '../records/results.ts';

/** A scenario that says everything about its run. */
export interface WholeScenario extends Scenario {
  readonly run: Needs;
}

type Needs = RunNeeds & {
  readonly [K in Exclude<keyof RunNeeds, 'consistency'>]: Exclude<RunNeeds[K], undefined>;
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
 * Without the steps that begin after the failure. They cannot have caused it, and in the simulator
 * everything before it stays the same.
 */
export function untilFailure(scenario: WholeScenario, verdict: VerdictFile): WholeScenario {
  const { invariants, check, phases } = verdict;
  const times = [check?.counterexamples[0]?.atNs, invariants?.findings[0]?.atNs];
  const known = times.filter((atNs) => typeof atNs === 'number');
  const startNs = phases.find(({ name }) => name === 'faults')?.startNs;
  if (known.length === 0 || startNs === undefined) return scenario;
  const failedMs = (Math.min(...known) - startNs) / NS_PER_MS;
  return {
    ...scenario,
    steps: scenario.steps.filter(({ atMs = 0 }) => atMs <= Math.max(0, failedMs)),
  };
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

/** The first steps at once, or all of them in half of the time. */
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

/** Without all steps, without halves of them, quarters, and so on down to single ones. */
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
 * Fewer nodes, clients, keys and operations: as few as possible, of all and of each, then half as
 * many.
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

/** All settings as in the simplest store, then each by itself. */
export function plainer(plain: Settings): Reduction {
  return (scenario) => {
    const { settings } = scenario.run;
    const other = Object.keys(plain).filter((name) => settings[name] !== plain[name]);
    if (other.length === 0) return [];
    const each = other.map((name) => ({ ...settings, [name]: plain[name] }) as Settings);
    return [plain, ...(other.length === 1 ? [] : each)].map((one) =>
      withRun(scenario, { settings: one }),
    );
  };
}
