import { NOTHING_ANSWERED, summarizeEngines } from '../check.ts';
import type { Model } from '../models/model.ts';
import type { CheckVerdict } from '../result.ts';
import type { PartitionStatus, PartitionStream } from './partition-stream.ts';
import type { StreamPartitionResult, StreamResult } from './result.ts';

export interface StreamLimits {
  readonly model: Model;
  readonly timeLimitMs: number;
  readonly memoryLimitBytes: number;
}

export function summarize(
  streams: readonly PartitionStream[],
  limits: StreamLimits,
  { violation, durationMs }: Pick<StreamResult, 'violation' | 'durationMs'>,
): StreamResult {
  const isStopped = violation !== null;
  const results = streams.map((stream) => summarizeObject(stream, limits, isStopped));
  const isUnanswered = !isStopped && results.every(({ explained }) => explained === 0);
  const firstExhausted = results.find((one) => one.exhausted !== null)?.exhausted ?? null;
  const exhausted = firstExhausted ?? (isUnanswered ? NOTHING_ANSWERED : null);
  const verdict: CheckVerdict = exhausted === null ? 'valid' : 'inconclusive';
  return {
    verdict: isStopped ? 'violation' : verdict,
    model: limits.model.name,
    engine: summarizeEngines(results),
    partitions: results.length,
    operations: results.reduce((sum, one) => sum + one.operations, 0),
    exhausted: isStopped ? null : exhausted,
    violation,
    results,
    durationMs,
  };
}

function summarizeObject(
  { key, engine, operations, explained, status }: PartitionStream,
  limits: StreamLimits,
  isStopped: boolean,
): StreamPartitionResult {
  const isDecided = status === 'refuted' || (status === 'undecided' && !isStopped);
  const verdict = status === 'refuted' ? 'violation' : isDecided ? 'valid' : 'inconclusive';
  const where = key === null ? '' : ` on key ${JSON.stringify(key)}`;
  const ordered = `${explained} answered operations${where}`;
  const exhausted = isDecided ? null : `${describeLimit(status, limits)} after ordering ${ordered}`;
  return { key, engine: engine.name, operations, explained, exhausted, verdict };
}

function describeLimit(
  status: PartitionStatus,
  { timeLimitMs, memoryLimitBytes }: StreamLimits,
): string {
  if (status === 'memory') return `the memory limit of ${memoryLimitBytes} bytes was reached`;
  if (status === 'time') return `the time limit of ${timeLimitMs} ms was reached`;
  if (status === 'allowance') return 'the configurations allowed for its events were used up';
  // The only remaining case: the object is undecided, and another one has a violation.
  return 'the check was stopped at the violation of another object';
}
