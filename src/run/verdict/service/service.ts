/** Measures how a store serves its clients, during a run and afterwards. */

import type { HistoryEvent } from '../../../../checker/index.ts';
import { isRead } from '../../../../workloads/workload.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import type { NodeId, Observation } from '../../../contract/system.ts';
import type { WriteService } from '../../../nemesis/scenario/clients.ts';
import type { Span } from '../../findings/finding.ts';

/** Fewer failed operations than this could be a coincidence. */
export const MIN_FAILURES = 5;
/**
 * Clients sometimes only read. If those reads succeed, a period of this length without writes is
 * not part of an outage.
 */
export const WITHOUT_WRITES_MS = 2000;

/** What each node was doing at the end of a run. */
export type NodeRoles = readonly {
  readonly node: number;
  /** Missing if the node did not answer, or cannot tell. */
  readonly role?: string;
  readonly term?: number;
  readonly isUp: boolean;
}[];

export function rolesOf(observations: readonly Observation[]): NodeRoles {
  return observations.map(({ node, status }) => {
    const { role, term } = status ?? {};
    return {
      node,
      isUp: status !== null,
      ...(role !== undefined && { role }),
      ...(term !== undefined && { term }),
    };
  });
}

/** A cas that failed with a mismatch also counts as answered. */
export function isAnswer({ type, error }: HistoryEvent): boolean {
  return type === 'ok' || error === 'mismatch';
}

/** Whether the selected operations kept failing at the end of a span, for too long to be chance. */
export function hasStoppedAnswering(
  history: readonly HistoryEvent[],
  counts: (event: HistoryEvent) => boolean,
  { fromNs, toNs }: Span,
): boolean {
  const last = history.filter((event) => {
    const { process, type, time = 0 } = event;
    const isInSpan = time >= fromNs && time <= toNs;
    return isInSpan && process !== 'nemesis' && type !== 'invoke' && counts(event);
  });
  const answered = last.findLastIndex(isAnswer);
  const pauseMs = (toNs - (last[answered]?.time ?? fromNs)) / NS_PER_MS;
  return last.length - 1 - answered >= MIN_FAILURES && pauseMs >= WITHOUT_WRITES_MS;
}

/** Measures how clients have been served since `startNs`, in a run that is still in progress. */
export function measureService(
  {
    history,
    reads,
  }: { readonly history: readonly HistoryEvent[]; readonly reads: readonly string[] },
  startNs: number,
): WriteService {
  const recent = history.slice(history.findLastIndex(({ time = 0 }) => time < startNs) + 1);
  const open = new Set<HistoryEvent['process']>();
  let answered = 0;
  let unanswered = 0;
  let begun = 0;
  const writtenNs: number[] = [];
  const servers = new Set<NodeId>();
  let hasServed = false;
  for (const event of recent) {
    const { process, type, error, node, time = 0 } = event;
    if (type === 'invoke') open.add(process);
    if (type === 'invoke' && !isRead(event, reads)) begun += 1;
    if (type === 'invoke' || !open.delete(process)) continue;
    hasServed ||= type === 'ok';
    if (type === 'ok' && typeof node === 'number') servers.add(node);
    if (isRead(event, reads)) continue;
    if (type === 'ok' || error === 'mismatch') {
      answered += 1;
      if (type === 'ok') writtenNs.push(time);
    } else unanswered += 1;
  }
  const endNs = recent.at(-1)?.time ?? startNs;
  return {
    answered,
    unanswered,
    pending: begun - answered - unanswered,
    written: writtenNs.length,
    writtenNs: writtenNs[0],
    hasStoppedWriting: hasStoppedAnswering(recent, (event) => !isRead(event, reads), {
      fromNs: startNs,
      toNs: endNs,
    }),
    hasServed,
    servers: [...servers],
  };
}

/** The most frequent error of the operations that ended in this time. A mismatch is an answer. */
export function findCommonestError(
  history: readonly HistoryEvent[],
  startNs: number,
  endNs: number = Infinity,
): string | undefined {
  const errors = new Map<string, number>();
  for (const { error, time = 0 } of history) {
    if (error === undefined || error === 'mismatch' || time < startNs || time > endNs) continue;
    errors.set(error, (errors.get(error) ?? 0) + 1);
  }
  return [...errors].sort(([, a], [, b]) => b - a)[0]?.[0];
}
