import type { System } from '../../contract/system.ts';
import { FAULT_TYPES } from '../../nemesis/faults/list.ts';
import { drawableFaults } from '../../nemesis/needs.ts';
import {
  type Check,
  OPTIONAL_FAULTS,
  summarizeCheck,
  surveyMachine,
} from '../../runtimes/containers/machine/survey.ts';

/**
 * The system without the faults that this machine cannot inject, so that a seed draws only what
 * works. It tries the machine only if a seed could draw such a fault.
 *
 * @param onDelay called with what it waits for, before each pull or build of an image
 */
export async function fitMachine(
  system: System,
  onDelay: (reason: string) => void,
): Promise<System> {
  const dependsOnEngine =
    system.cluster === 'docker' &&
    drawableFaults(system).some((kind) => OPTIONAL_FAULTS.includes(kind));
  return dependsOnEngine ? applyChecks(system, await surveyMachine(onDelay)) : system;
}

/** Like `fitMachine`, for a system in containers and a machine that was already tried. */
export function applyChecks(system: System, checks: readonly Check[]): System {
  const abilities = new Set(system.abilities);
  const obstacles = { ...system.obstacles };
  for (const kind of drawableFaults(system)) {
    const failed = checks.find(({ name, ok }) => name === kind && !ok);
    if (failed === undefined) continue;
    obstacles[kind] = summarizeCheck(failed);
    for (const ability of FAULT_TYPES[kind].abilities) abilities.delete(ability);
  }
  return { ...system, abilities, obstacles };
}
