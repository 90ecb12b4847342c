import { stripVTControlCharacters } from 'node:util';
import type { Accident, Excuse, ExitDoubt, Harm } from '../blame.ts';
import { findCause } from '../blame.ts';
import { mentionsFullDisk } from '../failed-restart.ts';
import { findCauseEntry } from '../logs/exit-cause.ts';
import { compilePattern, findLastLine } from '../logs/lines.ts';
import { matchesMasked } from '../secrets/known-secrets.ts';
import { ABORTED_CODE, mentionsMachineProblem, type Uncaught } from '../uncaught.ts';
import { ABORT, DISK_ERROR, DISK_TROUBLE, RUNTIME_ERROR, TIMEOUT } from './exit-words.ts';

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
  /** Whether it missed only a minority of its peers, in a store that names no quorum. */
  readonly mayNeedEachPeer?: boolean | undefined;
  /** Whether another tool may inject faults. */
  readonly mayHaveUnseenFaults?: boolean | undefined;
  /** As in `splitbrain.yaml`. */
  readonly allowedExits?: readonly string[] | undefined;
}

/** What an exit means for its run: it goes on, it is an error, or it is a violation. @internal */
export type ExitJudgement =
  /**
   * `isCrash`: it did not just exit, so a night lists it. `isKnown`: it is allowed only because its
   * night has seen this bug. `doubt`: the fault may not explain it, so the run cannot pass.
   */
  | {
      readonly kind: 'excused';
      readonly why: Excuse;
      readonly isCrash?: true;
      readonly isKnown?: true;
      readonly doubt?: ExitDoubt;
    }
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
const SEGFAULT = /\bSIG(SEGV|BUS)\b|segmentation fault/i;
/** A signal can interrupt a call until the listener has received it. No real disk allows that. */
export const INTERRUPTED: RegExp = /\bEINTR\b|interrupted system call/i;

/** Whether an entry of `allowedExits` is an exit code, and so no pattern. */
export function isExitCode(text: string): boolean {
  return /^\d+$/.test(text) && Number(text) <= 255;
}

/** Whether a node has crashed, or may have given up on purpose. */
export function findExitHarm(facts: ExitFacts): Harm {
  const { code, uncaught, isStarting } = facts;
  const isDisguised = isAbortOfFirstProcess(facts);
  const isAborted = code === ABORTED_CODE || isDisguised;
  const isSegfault = SEGFAULT.test(CRASH_SIGNALS[code] ?? '') || hasSaid(facts, SEGFAULT);
  if (isSegfault && !isDisguised) return 'segfault';
  if (code in CRASH_SIGNALS && !isAborted) return 'crash';
  if (!uncaught && !isAborted) return 'stall';
  return isStarting ? 'crash at start' : 'crash';
}

/**
 * Linux does not deliver `SIGABRT` to the first process of a container, so there `abort` ends with
 * a segfault. Only the order of the last words tells the two apart.
 */
function isAbortOfFirstProcess({ code, log }: ExitFacts): boolean {
  const first = log.find((line) => matchesMasked(ABORT, line) || matchesMasked(SEGFAULT, line));
  return CRASH_SIGNALS[code] === 'SIGSEGV' && first !== undefined && matchesMasked(ABORT, first);
}

/** Looks an exit up in the table of `../blame.ts`, in every runtime. */
export function judgeExit(facts: ExitFacts): ExitJudgement {
  const { code, log, isStarting, allowedExits = [] } = facts;
  const harm = findExitHarm(facts);
  // An exception or a panic has an ordinary code, such as 1.
  const isAllowedBy = (entry: string) =>
    isExitCode(entry)
      ? Number(entry) === code && (harm === 'stall' || code in CRASH_SIGNALS)
      : hasSaid(facts, compilePattern(entry));
  const hasFaultyDisk =
    facts.isKeptFromDisk &&
    !listLastWords(facts).some((line) => matchesMasked(RUNTIME_ERROR, line));
  const isMachineProblem = (line: string) =>
    mentionsMachineProblem(line) && !(facts.isKeptFromDisk && matchesMasked(DISK_ERROR, line));
  const cause = findCause<Excuse | Accident | ExitDoubt>(harm, {
    memory: facts.isOutOfMemory,
    outside: facts.isStoppedFromOutside,
    damage: facts.isDamaged && code !== SIGKILL_EXIT_CODE,
    trace: facts.isTraced,
    disk: hasFaultyDisk && blamesDisk(facts),
    allowed: allowedExits.some(isAllowedBy),
    // A watchdog may have no other way to end a program that waits for its disk.
    killed: code === SIGKILL_EXIT_CODE && !hasFaultyDisk,
    resources:
      (!facts.hasSimulatedDisk && log.some(mentionsFullDisk)) ||
      // At a start, such words more likely come from what a crash has left on the disk.
      (!isStarting && readReason(facts).some(isMachineProblem)),
    removal: facts.isRemoved,
    peers: facts.isKeptFromPeers,
    'restart policy': facts.isRetried,
    'other tool': facts.mayHaveUnseenFaults,
    listener: facts.hasListener && hasSaid(facts, INTERRUPTED),
    'unclear exit': hasFaultyDisk,
    'unknown quorum': facts.mayNeedEachPeer,
  });
  if (cause === undefined) return { kind: 'finding' };
  if (cause.kind === 'doubt')
    return {
      kind: 'excused',
      why: cause.why === 'unclear exit' ? 'disk' : 'peers',
      doubt: cause.why,
    };
  const { upTo: _, ...judgement } = cause;
  return judgement.kind === 'excused' && harm !== 'stall'
    ? { ...judgement, isCrash: true }
    : judgement;
}

/** Whether a node has reported an error of its disk or a timeout as it exited. */
export function blamesDisk(facts: ExitFacts): boolean {
  const words = listLastWords(facts);
  const lines = words.length > 0 ? words : facts.log.slice(-SHOWN_LINES);
  return (
    // A long stack may follow the error.
    [...words, ...facts.log].some((line) => matchesMasked(DISK_ERROR, line)) ||
    lines.some((line) => matchesMasked(DISK_TROUBLE, line) || matchesMasked(TIMEOUT, line))
  );
}

/** The reason for an exit, without the frames of a stack, whose names say nothing about it. */
function listLastWords(facts: ExitFacts): readonly string[] {
  const { uncaught } = facts;
  if (!uncaught) return readReason(facts);
  const causes = uncaught.stack.filter((line) => /^\s*(Caused by|\[cause\]):/.test(line));
  return [uncaught.reason, ...uncaught.stack.slice(0, 1), ...causes];
}

function readReason({ uncaught, log, code }: ExitFacts): readonly string[] {
  if (uncaught) return uncaught.stack;
  const { line, exception, rootCause } = findCauseEntry(log, code) ?? {};
  return [findLastLine(log, code), line, exception, rootCause].flatMap((text) => text ?? []);
}

function hasSaid(facts: ExitFacts, pattern: RegExp): boolean {
  const lines = [...readReason(facts), ...facts.log.slice(-SHOWN_LINES)];
  return lines.some((line) => matchesMasked(pattern, stripVTControlCharacters(line)));
}
