import type { ReportedOperation, ReportedOutcome } from './operations.ts';

/** Enough to show a gap of a second in a run of a minute, and few enough for a smooth line. */
const BUCKETS = 120;

/** Numbers over time for the charts, one entry per bucket. */
export interface Buckets {
  /** The middle of each bucket, in seconds. */
  readonly middleS: readonly number[];
  /** Completions per second, by outcome. */
  readonly throughput: Readonly<Record<ReportedOutcome, readonly number[]>>;
  /** Latency of successful operations; null if a bucket has none. */
  readonly p50Ms: readonly (number | null)[];
  readonly p99Ms: readonly (number | null)[];
}

/** The smallest value that at least this share of `sorted` does not exceed; null if it is empty. */
export function percentile(sorted: readonly number[], share: number): number | null {
  return sorted[Math.max(0, Math.ceil(sorted.length * share) - 1)] ?? null;
}

/** The latencies of operations in ms, ascending. */
export function latenciesMs(operations: readonly ReportedOperation[]): number[] {
  const latencies = operations.map((op) => ((op.endNs ?? Number.NaN) - op.startNs) / 1e6);
  return [...Float64Array.from(latencies.filter(Number.isFinite)).sort()];
}

/**
 * Counts throughput at the time of the completion, when the client got its answer. Latency belongs
 * to the time of the call, which is closer to the fault that caused it.
 */
export function bucketsOf(operations: readonly ReportedOperation[], endNs: number): Buckets {
  const widthNs = endNs / BUCKETS;
  const bucketOf = (ns: number): number => Math.min(BUCKETS - 1, Math.floor(ns / widthNs));
  const throughput = { ok: zeros(), fail: zeros(), info: zeros() };
  const called: ReportedOperation[][] = Array.from({ length: BUCKETS }, () => []);
  for (const op of operations) {
    if (op.outcome === 'ok') called[bucketOf(op.startNs)]?.push(op);
    if (op.endNs === null) continue;
    const counts = throughput[op.outcome];
    const bucket = bucketOf(op.endNs);
    counts[bucket] = (counts[bucket] ?? 0) + 1e9 / widthNs;
  }
  const sorted = called.map(latenciesMs);
  return {
    middleS: Array.from({ length: BUCKETS }, (_, i) => ((i + 0.5) * widthNs) / 1e9),
    throughput,
    p50Ms: sorted.map((bucket) => percentile(bucket, 0.5)),
    p99Ms: sorted.map((bucket) => percentile(bucket, 0.99)),
  };
}

function zeros(): number[] {
  return new Array<number>(BUCKETS).fill(0);
}
