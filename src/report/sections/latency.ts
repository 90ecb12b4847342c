import { operationName } from '../../../checker/core/history/text.ts';
import { latenciesMs, percentile } from '../data/buckets.ts';
import type { ReportedOperation, ReportedOutcome } from '../data/operations.ts';
import { count, durationOfMs } from '../format.ts';
import type { Html } from '../html.ts';
import { table } from './parts.ts';

const LATENCY_COLUMNS = ['Ok', 'Fail', 'Info', 'Median', '99th percentile', 'Maximum'];

/** How often each kind of operation ended in each way, and how long it took. */
export function latencyTable(operations: readonly ReportedOperation[]): Html {
  const name = ({ f, input }: ReportedOperation) => operationName(f, input);
  const functions = [...new Set(operations.map(name))].sort();
  const rows = functions.map((f) => {
    const same = operations.filter((op) => name(op) === f);
    const of = (outcome: ReportedOutcome) => same.filter((op) => op.outcome === outcome);
    const ms = latenciesMs(of('ok'));
    const shares = [0.5, 0.99, 1].map((share) => percentile(ms, share));
    const counts = [of('ok'), of('fail'), of('info')].map((some) => count(some.length));
    return { cells: [f, ...counts, ...shares.map((s) => (s === null ? '–' : durationOfMs(s)))] };
  });
  return table(
    'Latency of successful operations',
    [{ title: 'Operation' }, ...LATENCY_COLUMNS.map((title) => ({ title, isNumber: true }))],
    rows,
  );
}
