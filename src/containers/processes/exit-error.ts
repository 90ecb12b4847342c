import { HarnessError } from '../../base/errors.ts';
import type { Exit } from './node-processes.ts';

const SIGKILL_EXIT_CODE = 137;

/** Whether the kernel or somebody else killed the node, which says nothing about the store. */
export function isKilledByMachine({ exitCode, isOutOfMemory }: Exit): boolean {
  return isOutOfMemory || exitCode === SIGKILL_EXIT_CODE;
}

/**
 * The error for a node that exited although nobody stopped it.
 *
 * @param log from `Containers.describeLog`
 */
export function exitError(
  { exitCode, isOutOfMemory }: Exit,
  name: string,
  log: string,
): HarnessError {
  if (isOutOfMemory) {
    return new HarnessError(
      `${name} ran out of memory and was killed. Raise its memory limit. ${log}`,
    );
  }
  // This run kills nodes too, but does not report them as unexpected exits.
  if (exitCode === SIGKILL_EXIT_CODE) {
    return new HarnessError(
      `${name} was killed from outside, most likely because this machine ran out of memory. ${log}`,
    );
  }
  return new HarnessError(`${name} exited unexpectedly with code ${exitCode}. ${log}`);
}
