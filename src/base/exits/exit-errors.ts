/** The errors with which the exit of a node ends its run. */

import type { Accident } from '../blame.ts';
import { HarnessError } from '../errors.ts';
import { listShownLines, mentionsFullDisk, type NodeEnd, RestartError } from '../failed-restart.ts';
import type { LogEntry } from '../logs/entries.ts';
import { findCauseEntry } from '../logs/exit-cause.ts';
import { findLastLine } from '../logs/lines.ts';
import type { NodeId } from '../network.ts';
import { blameUncaught, findLastWords, shortenStack } from '../uncaught.ts';
import {
  CRASH_SIGNALS,
  type ExitFacts,
  type ExitJudgement,
  findExitHarm,
  judgeExit,
  SHOWN_LINES,
} from './judge-exit.ts';

/**
 * A node exited without an excuse, and without an uncaught exception. This is a finding about the
 * store.
 */
export class ExitError extends Error {
  override readonly name = 'ExitError';
  readonly node: NodeId;
  readonly end: NodeEnd;

  constructor(node: NodeId, end: NodeEnd) {
    super(describeEnd(end));
    this.node = node;
    this.end = end;
  }
}

/** Each follows the name of the node. */
const ACCIDENTS: Readonly<Record<Accident, string>> = {
  memory: 'ran out of memory and was killed. Raise its memory limit',
  outside:
    'was stopped from outside, and not by a fault. Look for another program that stopped it, or for a machine that ran out of memory',
  killed: 'was killed from outside, most likely because this machine ran out of memory',
  'other tool': 'exited, and the faults of another tool may be the cause',
  resources: 'exited, and its log says that its machine lacks something, such as space or memory',
  listener:
    "exited after an interrupted call, and splitbrain's listener for crash points lets a signal do that to a call to the disk",
  removal:
    "exited after a fault had removed it from the members. If it can start and join again, list its message under 'allowedExits' in splitbrain.yaml",
};

/**
 * The error for an exit that has no excuse.
 *
 * @param when as `describeStartMoment` returns it
 */
export function blameExit(
  { node, name }: { readonly node: NodeId; readonly name: string },
  facts: ExitFacts,
  judgement: Exclude<ExitJudgement, { kind: 'excused' }>,
  when: string | null,
): Error {
  const { code, log, uncaught } = facts;
  if (judgement.kind === 'error')
    return new HarnessError(`${name} ${ACCIDENTS[judgement.why]}. ${describeLogEnd(log)}`);
  if (when === null && uncaught !== null) return blameUncaught(node, name, uncaught);
  const what = `${name} ${describeCode(code)}${when === null ? '' : ` ${when}`}`;
  const end = completeEnd({ what, code, hasExited: true, harm: findExitHarm(facts) }, log);
  return when === null ? new ExitError(node, end) : new RestartError(node, describeEnd(end), end);
}

/**
 * The error that an exit would be without `allowedExits`, or without the benefit of a doubt.
 * Undefined unless one of these alone excuses it.
 */
export function blameSparedExit(
  who: { readonly node: NodeId; readonly name: string },
  facts: ExitFacts,
  when: string | null,
): Error | undefined {
  const unlisted = judgeExit({ ...facts, allowedExits: [] });
  const isUnexcused = unlisted.kind === 'finding' || 'doubt' in unlisted;
  const isSpared = isUnexcused && judgeExit(facts).kind === 'excused';
  return isSpared ? blameExit(who, facts, { kind: 'finding' }, when) : undefined;
}

/**
 * The error for a node on a real disk that never served again. A full disk is a problem of the
 * machine, and says nothing about the store.
 */
export function blameFailedRestart(
  node: NodeId,
  known: Omit<NodeEnd, 'output'>,
  log: readonly string[],
): RestartError | HarnessError {
  if (log.some(mentionsFullDisk)) return new HarnessError(`${known.what}. ${describeLogEnd(log)}`);
  const end = completeEnd(known, log);
  return new RestartError(node, describeEnd(end), end);
}

/** `exited with code 1`, or `died of SIGSEGV`. */
export function describeCode(code: number): string {
  return code in CRASH_SIGNALS ? `died of ${CRASH_SIGNALS[code]}` : `exited with code ${code}`;
}

/**
 * The last lines of a log, with a sentence that introduces them. An earlier line about a full disk
 * is kept.
 */
export function describeLogEnd(lines: readonly string[]): string {
  if (lines.length === 0) return 'It printed nothing.';
  const last = lines.slice(-SHOWN_LINES);
  const cause = last.some(mentionsFullDisk) ? undefined : lines.findLast(mentionsFullDisk);
  return ['The end of its log:', ...(cause === undefined ? [] : [cause, '…']), ...last].join('\n');
}

/** Adds the node's last words, and the end of its log from at least that line on. */
function completeEnd(end: Omit<NodeEnd, 'output'>, log: readonly string[]): NodeEnd {
  const { what, hasExited, code = 1 } = end;
  const last = log.slice(-SHOWN_LINES);
  if (!hasExited) return { ...end, output: last };
  const line = findLastLine(log, code);
  const isShown = line === undefined || last.includes(line);
  const output = isShown ? last : shortenStack(log.slice(log.lastIndexOf(line)));
  const cause = findCauseEntry(log, code);
  return {
    ...end,
    what: what + findLastWords(log, code),
    output,
    ...(cause && { cause: shortenEntry(cause) }),
  };
}

function shortenEntry({ lines, rootCause }: LogEntry): readonly string[] {
  const short = shortenStack(lines);
  return rootCause === undefined || short.includes(rootCause) ? short : [...short, rootCause];
}

/** Its first line is whole, because lists of runs show no more. */
function describeEnd(end: NodeEnd): string {
  const { what, advice } = end;
  const output = listShownLines(end);
  const log = output.length === 0 ? ['It printed nothing.'] : ['The end of its log:', ...output];
  return [advice ? `${what}. ${advice}` : what, ...log].join('\n');
}
