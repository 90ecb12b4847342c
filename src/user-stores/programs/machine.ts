import type { Skew } from '../../base/clock.ts';
import type { DiskProblem } from '../../base/disk-problem.ts';
import type { Uncaught } from '../../base/uncaught.ts';
import type { NodeDisk } from '../../contract/system.ts';
import type { DiskMoment } from '../../runtimes/simulator/ambush.ts';
import type { DiskState } from '../../runtimes/simulator/probes.ts';

/** What a machine reports about the program that runs on it. */
export interface MachineEvents {
  /**
   * A whole line on standard output, without its end. `atNs` is when it was written, which may be a
   * little later than now.
   */
  line(line: string, atNs: number): void;
  /** A part of what the program wrote to standard error. A simulated machine says when. */
  log(bytes: Uint8Array, virtualNs?: number): void;
  /** The program is between two calls to its simulated disk. */
  changedDisk?(moment: DiskMoment): void;
  /** A call to its simulated disk has failed because of a fault. */
  diskFailed?(call: 'write' | 'sync'): void;
  /** The program ended by itself. */
  ended(exit: ProgramExit): void;
  /** It has ended after it was asked to shut down, which may have been a crash. */
  stopped?(exit: ProgramExit): void;
}

/** How a program ended. */
export interface ProgramExit {
  /** Continues a sentence about the node: `exited with code 3`, `crashed`. */
  readonly what: string;
  /** The cause, such as `stack overflow`. */
  readonly detail?: string;
  /** Whether this machine may be to blame, for example because it ran out of memory. */
  readonly mayBeMachine?: boolean;
  /** As a shell shows it. Missing if the simulator ended the program. */
  readonly code?: number;
  /** Whether it has chosen that code itself. */
  readonly hasExited?: boolean;
  /**
   * The exception or trap that ended it, if the machine saw one. Otherwise only its log can tell.
   */
  readonly uncaught?: Uncaught;
}

/** A shell reports SIGKILL as this exit code. */
const KILLED_CODE = 137;

export function exitWithCode(code: number): ProgramExit {
  return {
    what: `exited with code ${code}`,
    code,
    hasExited: true,
    mayBeMachine: code === KILLED_CODE,
  };
}

/**
 * Says how a program ended.
 *
 * @param when a phrase such as `while it was starting again`
 */
export function describeExit({ what, detail }: ProgramExit, when?: string): string {
  const event = when === undefined ? what : `${what} ${when}`;
  return detail === undefined ? event : `${event}: ${detail}`;
}

/** The line in a program's log that says that the simulator refused something. */
export function formatRefusalLine(what: string): string {
  return `splitbrain: refused ${what}, which cannot be simulated`;
}

/** The inverse of `formatRefusalLine`; undefined for any other line. */
export function readRefusalLine(line: string): string | undefined {
  return /splitbrain: refused (.+), which cannot be simulated$/.exec(line)?.[1];
}

/**
 * A machine that runs one node: a program that reads lines from standard input, and writes lines to
 * standard output. Its disk and its clocks outlive the program. Methods may be called in any state,
 * and resolve when they are done.
 */
export interface NodeMachine {
  /** Whether its program runs, paused or not. */
  readonly isUp: boolean;
  /** The names in its data folder. */
  readonly files: readonly string[];
  /** Whether its program was seen to have a socket of its own. Missing if it cannot have any. */
  readonly hasSockets?: boolean;
  /** Starts the program, unless it runs. */
  start(): void;
  /** Writes a line to the program's standard input. Nothing happens if it is down. */
  write(line: string): void;
  /** Kills the program. What it wrote to its disk stays. */
  kill(): Promise<void>;
  /** Asks the program to stop, and kills it after a grace period. Missing if it gets no signals. */
  shutDown?(): Promise<'exited' | 'killed'>;
  pause(): void;
  /** The program continues, and reads what has arrived meanwhile. */
  resume(): void;
  /** Kills the program, and loses what it had not synced. Missing if the machine cannot do it. */
  powerCut?(): Promise<void>;
  /** Missing if it cannot lose power. */
  readonly diskState?: DiskState;
  /** Missing if its files cannot be damaged. */
  readonly disk?: NodeDisk;
  /** Missing if its clocks cannot be changed. */
  skew?(skew: Skew): void;
  /** Its clocks now. Missing if nobody knows. */
  readonly clock?: { readonly monotonicMs: number; readonly wallMs: number };
  /** Missing if its disk cannot fail. */
  setDiskProblem?(problem: DiskProblem): void;
  /** How many calls of its disk were delayed or refused. */
  readonly affectedDiskCalls?: number;
  /** Ends the program and removes everything. */
  close(): Promise<void>;
}
