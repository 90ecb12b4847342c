import { readFileSync, readlinkSync } from 'node:fs';
import { hostname } from 'node:os';

/** Identifies a process. Its pid alone does not, because the system reuses pids. @internal */
export interface ProcessIdentity {
  readonly pid: number;
  /** When the process started, in the system's own unit; empty if unknown. */
  readonly startedAt: string;
  /** Where `pid` is valid: a boot of a machine, and a container on it. */
  readonly scope: string;
}

export function thisProcess(): ProcessIdentity {
  const { pid } = process;
  return { pid, startedAt: startTimeOf(pid) ?? '', scope: currentScope() };
}

/**
 * Whether a process is still running, under any user. Null if that cannot be known, because it was
 * started on another machine, in another container, or before a reboot.
 */
export function isRunning({ pid, startedAt, scope }: ProcessIdentity): boolean | null {
  if (scope !== currentScope()) return null;
  const found = startTimeOf(pid);
  return found === null ? exists(pid) : found === startedAt;
}

function currentScope(): string {
  try {
    const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
    return `${boot} ${readlinkSync('/proc/self/ns/pid')}`;
  } catch {
    return hostname();
  }
}

/** Null if unknown: there is no /proc, or no such process, or it is hidden. */
function startTimeOf(pid: number): string | null {
  let stat: string;
  try {
    stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  } catch {
    return null;
  }
  // The second field is the program's name in parentheses, which may contain spaces. Field 3
  // follows.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const hasEnded = fields[0] === 'Z';
  return hasEnded ? 'ended' : (fields[19] ?? null);
}

function exists(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // The process exists, but belongs to another user.
    return error instanceof Error && 'code' in error && error.code === 'EPERM';
  }
}
