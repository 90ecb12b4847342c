import type { HistoryEvent } from '../../../checker/index.ts';
import type { TimeoutsFinding } from '../findings/finding.ts';

/**
 * Null unless more than half of the operations timed out, in the whole run or in its warm-up. The
 * warm-up is also counted separately, because no fault can explain its timeouts.
 */
export function findTimeouts(history: readonly HistoryEvent[]): TimeoutsFinding | null {
  const ofRun = countTimeouts(history);
  if (ofRun !== null) return ofRun;
  const end = history.findIndex(
    ({ process, f, value }) => process === 'nemesis' && f === 'phase' && value !== 'warm-up',
  );
  const ofWarmUp = end < 0 ? null : countTimeouts(history.slice(0, end));
  return ofWarmUp && { ...ofWarmUp, phase: 'warm-up' };
}

function countTimeouts(history: readonly HistoryEvent[]): TimeoutsFinding | null {
  const ended = history.filter(({ process, type }) => process !== 'nemesis' && type !== 'invoke');
  const count = (text: string) => ended.filter(({ error }) => error === text).length;
  const operation = count('timeout');
  const connect = count('no connection: timeout');
  const timedOut = operation + connect;
  if (timedOut <= ended.length / 2) return null;
  const timeout = connect > operation ? 'connect' : 'operation';
  return { kind: 'mostly timed out', timeout, timedOut, operations: ended.length };
}
