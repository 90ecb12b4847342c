import { operationName } from '../../../checker/history/text.ts';
import { latenciesMs, percentile } from '../data/buckets.ts';
import type { ReportedOperation, ReportedOutcome } from '../data/operations.ts';
import type { PageData } from '../data/page-data.ts';
import { count, durationOfMs } from '../format.ts';
import { type Html, h } from '../html.ts';
import { details, section, table } from './parts.ts';

function chart(id: string, title: string, note: string, legend: Html = null): Html {
  return h('figure', { class: 'chart' }, [
    h('figcaption', null, [h('strong', null, title), ` ${note}`]),
    h('div', { id }),
    legend,
  ]);
}

const LATENCY_COLUMNS = ['Ok', 'Fail', 'Info', 'Median', '99th percentile', 'Maximum'];

function latencyTable(operations: readonly ReportedOperation[]): Html {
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

function mark(name: string, sign: string, label: string): Html {
  return h('li', null, [h('span', { class: `mark ${name}`, 'aria-hidden': 'true' }, sign), label]);
}

/** The elements of the charts. The page's script draws into them. */
export function chartsSection(data: PageData, operations: readonly ReportedOperation[]): Html {
  const hasTerms = data.leaders.some(({ term }) => term !== null);
  return section(
    'charts',
    'Charts',
    h(
      'p',
      { class: 'note' },
      'Drag to zoom, double-click to show the whole run, and click to move the cursor. The stripes above each chart are the faults.',
    ),
    chart('chart-throughput', 'Throughput', 'completed operations a second'),
    chart(
      'chart-latency',
      'Latency',
      'in ms, at the time of the call; the lines show successful operations',
      h('ul', { class: 'legend' }, [
        mark('ok-read', '■', 'read ok'),
        mark('ok-write', '■', 'write ok'),
        mark('fail', '×', 'fail'),
        mark('info', '▲', 'info'),
        data.wrong.length > 0 && mark('violation', '▲', data.violationName),
      ]),
    ),
    data.leaders.length > 0 &&
      chart(
        'chart-leaders',
        'Leader',
        `${hasTerms ? 'with its term, ' : ''}seen every 0.25 s; shorter leaderships may be missing`,
      ),
    data.clocks !== null &&
      chart(
        'chart-offsets',
        'Clock offset',
        'difference between wall clock and real time, in seconds',
      ),
    data.clocks?.rate &&
      chart('chart-rates', 'Clock speed', 'of the monotonic clock; 1 is normal speed'),
    details('Latency by operation', latencyTable(operations)),
  );
}
