import type { ChildProcess } from 'node:child_process';
import { UsageError } from './errors.ts';

/**
 * Programs of users are stopped through their process group, which also ends their children.
 *
 * @param what needs this, as the subject of a sentence
 * @param alternative what works everywhere, as an order
 * @throws UsageError on Windows, which has none
 */
export function requireProcessGroups(what: string, alternative: string): void {
  if (process.platform !== 'win32') return;
  throw new UsageError(
    `${what} cannot run on Windows, where splitbrain cannot stop processes. Run splitbrain in WSL, or ${alternative}.`,
  );
}

/** Kills a child that was started with `detached: true`, and the processes that it has started. */
export function killGroup(
  child: Pick<ChildProcess, 'pid' | 'exitCode' | 'signalCode'> & { kill(signal: 'SIGKILL'): void },
): void {
  const { pid, exitCode, signalCode } = child;
  if (pid === undefined || exitCode !== null || signalCode !== null) return;
  try {
    process.kill(-pid, 'SIGKILL');
  } catch {
    // Windows has no process groups.
    child.kill('SIGKILL');
  }
}

/**
 * Kills what is left of a detached child's group. Call it as soon as the child has exited, before
 * its id can be reused.
 */
export function killOrphans({ pid }: Pick<ChildProcess, 'pid'>): void {
  try {
    if (pid !== undefined) process.kill(-pid, 'SIGKILL');
  } catch {
    // Usually nothing is left.
  }
}
