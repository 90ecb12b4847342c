import { checkCount } from '../../base/count.ts';
import { UsageError } from '../../base/errors.ts';
import { RUN_OPTIONS } from '../../contract/run-options.ts';
import { getTraits, RUNTIME_PHRASES } from '../../contract/runtime.ts';
import type { System } from '../../contract/system.ts';
import { type Scenario, scaleSteps } from '../../nemesis/scenario/scenario.ts';
import { findTrueElectionMs } from './duration.ts';
import { planPhases, shortestDurationMs } from './phases.ts';

/** The same as for a store with quick elections, because a fast clock speeds up no disk or link. */
const MIN_OPERATION_TIMEOUT_MS = 1000;

/** @throws UsageError if the speed is out of range, or the runtime has no faster clocks */
export function checkSpeed(option: string, speed: number, system: System): number {
  checkCount(option, speed, 1, RUN_OPTIONS.speed.max);
  if (speed === 1 || getTraits(system).usesContainers) return speed;
  throw new UsageError(
    `${option}: clocks can run faster only in containers, and ${system.name} runs ${RUNTIME_PHRASES[system.cluster]}. Remove the option.`,
  );
}

/**
 * How long a client waits for an operation. By default, that is one election timeout, and so it
 * shrinks on a fast clock. Otherwise one operation could block a client for a whole fault.
 */
export function findFastTimeoutMs(system: System): number {
  const { operationTimeoutMs, electionTimeoutMs } = system;
  if (operationTimeoutMs !== electionTimeoutMs) return operationTimeoutMs;
  return Math.min(
    operationTimeoutMs,
    Math.max(MIN_OPERATION_TIMEOUT_MS, findTrueElectionMs(system)),
  );
}

/**
 * Adapts a scenario that specifies its speed to another speed, so that its steps take as long on
 * the nodes' clocks as before. Any other scenario is returned unchanged.
 */
export function retimeScenario(scenario: Scenario, speed: number | undefined): Scenario {
  const { run } = scenario;
  if (run?.speed === undefined || speed === undefined || run.speed === speed) return scenario;
  const factor = run.speed / speed;
  const durationMs =
    run.durationMs && shortestDurationMs(planPhases(run.durationMs).faultsMs * factor);
  return {
    ...scenario,
    run: { ...run, speed, durationMs },
    everyMs: scenario.everyMs && Math.ceil(scenario.everyMs * factor),
    steps: scaleSteps(scenario.steps, factor),
  };
}
