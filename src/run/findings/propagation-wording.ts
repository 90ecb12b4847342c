import type { Propagation } from '../records/results.ts';

/** `12.31 per operation, 24,620 between nodes in all`. */
export function describeMessages({ messages, messagesPerOperation }: Propagation): string {
  const total = messages.toLocaleString('en-US');
  return `${messagesPerOperation.toFixed(2)} per operation, ${total} between nodes in all`;
}

/** `median 452 ms, 95% 674 ms, 99% 731 ms, maximum 794 ms`. */
export function describeLatencies({ stableLatenciesMs }: Propagation): string {
  if (stableLatenciesMs === null) return 'unknown, because nothing reached all nodes';
  const { median, p95, p99, max } = stableLatenciesMs;
  return `median ${median} ms, 95% ${p95} ms, 99% ${p99} ms, maximum ${max} ms`;
}
