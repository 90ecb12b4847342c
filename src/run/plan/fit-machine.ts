import type { Ability, System } from '../../contract/system.ts';
import { getFaultType } from '../../nemesis/faults/list.ts';
import { drawableFaults, withoutAbilities } from '../../nemesis/needs.ts';
import {
  type Check,
  OPTIONAL_ABILITIES,
  requireAnswer,
  summarizeCheck,
  surveyMachine,
} from '../../runtimes/containers/machine/survey.ts';

/**
 * Returns the system without the faults that this machine cannot inject, so that a seed draws only
 * faults that work. The machine is probed only if a seed could draw such a fault.
 *
 * @param onDelay called with the reason for the delay, before each pull or build of an image
 * @throws HarnessError if the probe does not show whether the machine can inject such a fault
 */
export async function fitMachine(
  system: System,
  onDelay: (reason: string) => void,
): Promise<System> {
  if (system.engineObstacles) return withoutAbilities(system, system.engineObstacles);
  const dependsOnEngine = system.cluster === 'docker' && listOptionalAbilities(system).length > 0;
  return dependsOnEngine ? applyChecks(system, await surveyMachine(onDelay)) : system;
}

/** Like `fitMachine`, for a system in containers and a machine that was already probed. */
export function applyChecks(system: System, checks: readonly Check[]): System {
  const missing = listOptionalAbilities(system).flatMap((ability) => {
    const failed = checks.find(({ name, ok }) => name === OPTIONAL_ABILITIES.get(ability) && !ok);
    if (failed === undefined) return [];
    requireAnswer(failed);
    return [[ability, summarizeCheck(failed)] as const];
  });
  return withoutAbilities(system, new Map(missing));
}

/** The abilities that a container engine may lack, and that randomly drawn faults can need. */
function listOptionalAbilities(system: System): readonly Ability[] {
  const needed = drawableFaults(system).flatMap((kind) => getFaultType({ kind }).abilities);
  return needed.filter(
    (ability) => OPTIONAL_ABILITIES.has(ability) && system.abilities.has(ability),
  );
}
