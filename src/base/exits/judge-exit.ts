import { stripVTControlCharacters } from 'node:util';
import { mentionsFullDisk } from '../failed-restart.ts';
import { ABORTED_CODE, mentionsMachineProblem, type Uncaught } from '../uncaught.ts';
import { compilePattern, findLastLine } from './log-lines.ts';

/** All that is known about an exit that no fault has asked for. A missing fact is false. */
export interface ExitFacts {
  /** As a shell shows it: 128 plus the number of a signal. */
  readonly code: number;
  /** The end of what this process has printed, without the lines of earlier ones. */
  readonly log: readonly string[];
  readonly uncaught: Uncaught | null;
  /** Whether it was started again, and had not yet answered, or only just. */
  readonly isStarting?: boolean | undefined;
  /** Whether its restart policy tries again, because it has not yet opened its port. */
  readonly isRetried?: boolean | undefined;
  readonly isOutOfMemory?: boolean | undefined;
  readonly isStoppedFromOutside?: boolean | undefined;
  /** Whether the code means that its trace says why. */
  readonly isTraced?: boolean | undefined;
  /** Whether its crash points are watched. */
  readonly hasListener?: boolean | undefined;
  readonly hasSimulatedDisk?: boolean | undefined;
  /** What faults have done to this node. */
  readonly isDamaged?: boolean | undefined;
  readonly isRemoved?: boolean | undefined;
  readonly isKeptFromDisk?: boolean | undefined;
  readonly isKeptFromPeers?: boolean | undefined;
  /** Whether another tool may inject faults. */
  readonly mayHaveUnseenFaults?: boolean | undefined;
  /** As in `splitbrain.yaml`. */
  readonly allowedExits?: readonly string[] | undefined;
}

/** Why a correct store may exit. */
export type Excuse = 'damage' | 'trace' | 'disk' | 'allowed' | 'peers' | 'restart policy';
/** How the machine or splitbrain has ended a node. */
export type Accident = 'memory' | 'outside' | 'resources' | 'listener' | 'removal';

/** What an exit means for its run: it goes on, it is an error, or it is a violation. @internal */
export type ExitJudgement =
  | { readonly kind: 'excused'; readonly why: Excuse }
  | { readonly kind: 'error'; readonly why: Accident }
  | { readonly kind: 'finding' };

export const SIGKILL_EXIT_CODE: number = 137;
/** How many of a node's last lines a verdict shows, and `allowedExits` sees. */
export const SHOWN_LINES: number = 20;

/** The signals with which Linux ends a faulty program, by exit code. */
export const CRASH_SIGNALS: Readonly<Record<number, string>> = {
  132: 'SIGILL',
  133: 'SIGTRAP',
  134: 'SIGABRT',
  135: 'SIGBUS',
  136: 'SIGFPE',
  139: 'SIGSEGV',
};
/** Go, the JVM and shells report a segfault, and exit with another code. */
const REPORTED_SEGFAULT = /\bSIG(SEGV|BUS)\b|segmentation fault/i;
/** A signal can interrupt a call until the listener has received it. No real disk allows that. */
export const INTERRUPTED: RegExp = /\bEINTR\b|interrupted system call/i;

/** Decides who is to blame for an exit, in every runtime. The first rule that applies counts. */
export function judgeExit(facts: ExitFacts): ExitJudgement {
  const { code, log, uncaught, isStarting, allowedExits = [] } = facts;
  const reason = uncaught?.stack ?? [findLastLine(log, code) ?? ''];
  const lastLines = [...reason, ...log.slice(-SHOWN_LINES)].map(stripVTControlCharacters);
  const says = (pattern: RegExp) => lastLines.some((line) => pattern.test(line));
  const isSegfault = (code in CRASH_SIGNALS && code !== ABORTED_CODE) || says(REPORTED_SEGFAULT);
  // Many programs give up their start by throwing. Later, that is a crash.
  const mayBeOnPurpose = !isSegfault && (isStarting || (!uncaught && code !== ABORTED_CODE));

  if (facts.isOutOfMemory) return blameMachine('memory');
  if (facts.isStoppedFromOutside) return blameMachine('outside');
  if (facts.isDamaged && code !== SIGKILL_EXIT_CODE) return excuse('damage');
  if (facts.isTraced) return excuse('trace');
  if (facts.isKeptFromDisk) return excuse('disk');
  if (allowedExits.map(compilePattern).some(says)) return excuse('allowed');
  // Only now, because a watchdog may have no other way to end a program that waits for its disk.
  if (code === SIGKILL_EXIT_CODE) return blameMachine('outside');
  if (!facts.hasSimulatedDisk && log.some(mentionsFullDisk)) return blameMachine('resources');
  // At a start, such words more likely come from what a crash has left on the disk.
  if (!isStarting && reason.some(mentionsMachineProblem)) return blameMachine('resources');
  if (mayBeOnPurpose && facts.isRemoved) return blameMachine('removal');
  if (mayBeOnPurpose && facts.isKeptFromPeers) return excuse('peers');
  if (mayBeOnPurpose && facts.isRetried) return excuse('restart policy');
  if (mayBeOnPurpose && facts.mayHaveUnseenFaults) return blameMachine('outside');
  if (facts.hasListener && says(INTERRUPTED)) return blameMachine('listener');
  return { kind: 'finding' };
}

function excuse(why: Excuse): ExitJudgement {
  return { kind: 'excused', why };
}

function blameMachine(why: Accident): ExitJudgement {
  return { kind: 'error', why };
}
