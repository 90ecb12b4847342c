import assert from 'node:assert/strict';
import type { HistoryEvent } from '../../../checker/index.ts';
import type { WorkloadTraits } from '../../../workloads/own/own.ts';
import type { Observation } from '../../contract/system.ts';
import type { Propagation } from '../records/results.ts';

/** How many messages the nodes have sent each other. Null if a node does not say. */
export function countMessages(observations: readonly Observation[]): number | null {
  let count = 0;
  for (const { status } of observations) {
    if (status?.links === undefined) return null;
    for (const link of Object.values(status.links)) {
      count += link.requestsOffered + link.repliesOffered;
    }
  }
  return count;
}

/**
 * How many messages and how much time it took to spread the elements. Null if the workload has no
 * elements, or if the messages were not counted because the run ended early.
 */
export function measurePropagation(
  history: readonly HistoryEvent[],
  { guarantee }: WorkloadTraits,
  messages: number | undefined,
): Propagation | null {
  const operations = history.filter(({ type }) => type === 'invoke').length;
  if (guarantee?.measureLatenciesMs === undefined) return null;
  if (messages === undefined || operations === 0) return null;
  const sorted = guarantee.measureLatenciesMs(history).toSorted((a, b) => a - b);
  // Jepsen rounds the position like this.
  const at = (share: number) => {
    const latencyMs = sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))];
    assert(latencyMs !== undefined, 'a quantile needs at least one latency');
    return latencyMs;
  };
  return {
    messages,
    messagesPerOperation: messages / operations,
    stableLatenciesMs:
      sorted.length === 0
        ? null
        : { min: at(0), median: at(0.5), p95: at(0.95), p99: at(0.99), max: at(1) },
  };
}
