import { HarnessError } from '../../base/errors.ts';
import { mentionsFullDisk, type NodeEnd, RestartError } from '../../base/failed-restart.ts';
import type { NodeId } from '../../base/network.ts';

const SHOWN_LINES = 20;

/** The last lines of a log, with a sentence that introduces them. */
export function describeLogEnd(lines: readonly string[]): string {
  if (lines.length === 0) return 'It printed nothing.';
  return `The end of its log:\n${listLastLines(lines).join('\n')}`;
}

/**
 * The error for a node on a real disk that did not start again. A full disk is a problem of the
 * machine, and says nothing about the store.
 */
export function blameFailedRestart(
  node: NodeId,
  end: Omit<NodeEnd, 'output'>,
  log: readonly string[],
): RestartError | HarnessError {
  const message = [`${end.what}.`, end.advice, describeLogEnd(log)].filter(Boolean).join(' ');
  if (mentionsFullDisk(message)) return new HarnessError(message);
  return new RestartError(node, message, { ...end, output: listLastLines(log) });
}

/** An earlier line about a full disk is kept too, because it decides whether the store is to blame. */
function listLastLines(lines: readonly string[]): readonly string[] {
  const last = lines.slice(-SHOWN_LINES);
  const cause = last.some(mentionsFullDisk) ? undefined : lines.findLast(mentionsFullDisk);
  return cause === undefined ? last : [cause, '…', ...last];
}
