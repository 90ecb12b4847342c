import type { Action, Scenario, Step } from '../../nemesis/scenario/scenario.ts';
import type { RunConfig } from './config.ts';
import { findTrueElectionMs } from './duration.ts';
import { planPhases, shortestDurationMs } from './phases.ts';

/** As for a store with quick elections: disks and links are no faster on a fast clock. */
const MIN_OPERATION_TIMEOUT_MS = 1000;

/**
 * How long a client waits for an operation. By default, that is one election timeout, and so it
 * shrinks on a fast clock. Otherwise clients would sit out whole faults.
 */
export function findClientTimeoutMs(config: RunConfig): number {
  const { operationTimeoutMs, electionTimeoutMs } = config;
  if (operationTimeoutMs !== electionTimeoutMs) return operationTimeoutMs;
  return Math.min(
    operationTimeoutMs,
    Math.max(MIN_OPERATION_TIMEOUT_MS, findTrueElectionMs(config)),
  );
}

/**
 * A scenario that names its speed, for another one: its steps take as long on the nodes' clocks as
 * before. Any other scenario stays as it is.
 */
export function retimeScenario(scenario: Scenario, speed: number | undefined): Scenario {
  const { run } = scenario;
  if (run?.speed === undefined || speed === undefined || run.speed === speed) return scenario;
  const factor = run.speed / speed;
  const scale = (ms: number | undefined) => ms && Math.ceil(ms * factor);
  const retimeAction = (action: Action): Action => {
    if (action.type === 'repeat') return { ...action, steps: action.steps.map(retimeStep) };
    return action.type === 'fault' ? { ...action, forMs: scale(action.forMs) } : action;
  };
  const retimeStep = (step: Step): Step => ({
    ...step,
    atMs: scale(step.atMs),
    limitMs: scale(step.limitMs),
    waitMs: scale(step.waitMs),
    action: step.action && retimeAction(step.action),
  });
  const durationMs =
    run.durationMs && shortestDurationMs(planPhases(run.durationMs).faultsMs * factor);
  return {
    ...scenario,
    run: { ...run, speed, durationMs },
    everyMs: scale(scenario.everyMs),
    steps: scenario.steps.map(retimeStep),
  };
}
