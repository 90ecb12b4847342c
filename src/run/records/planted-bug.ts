import type { RunFile } from './results.ts';

/** The cause that a run's records give for a planted violation. */
export const PLANTED_OPTION = 'a planted bug';

/** Whether a night has falsified answers in this run, to prove that it finds violations. */
export function hasPlantedBug({ config }: RunFile): boolean {
  return config.system.settingsNotes?.expectedViolation?.option === PLANTED_OPTION;
}
