/**
 * A list of runs that can be filtered: by verdict with the style sheet alone, and by text with the
 * script.
 */
import type { Verdict } from '../../run/records/results.ts';
import { count, countNoun } from '../format.ts';
import { type Html, h } from '../html.ts';
import { details, type HtmlColumn, table } from '../sections/parts.ts';
import type { NightPage, RunRow } from './night-page-data.ts';

/** A run in such a list. `night.css` has a rule for each kind. */
export interface ListedRow {
  readonly kind: Verdict | 'self-check' | 'unfinished';
  readonly cells: readonly Html[];
}

/** The kinds in the order of their buttons. */
const KINDS = ['violation', 'error', 'inconclusive', 'valid', 'self-check', 'unfinished'] as const;

const COLUMNS = [
  { title: 'Verdict' },
  { title: 'Seed' },
  { title: 'Claim' },
  { title: 'Operations', isNumber: true },
  { title: 'Faults', isNumber: true },
  { title: 'Result' },
];

/** A table below its filter. A page can have one. */
export function filteredTable(
  caption: string,
  columns: readonly HtmlColumn[],
  rows: readonly ListedRow[],
): Html {
  const choose = (value: string, size: number) =>
    h('label', null, [
      h('input', { type: 'radio', name: 'kind', value, checked: value === 'all' }),
      ` ${value} `,
      value !== 'all' && h('small', null, count(size)),
    ]);
  const choices = KINDS.flatMap((kind) => {
    const size = rows.filter((row) => row.kind === kind).length;
    return size === 0 ? [] : choose(kind, size);
  });
  return h('div', { class: 'filtered' }, [
    h('div', { class: 'filter', role: 'group', 'aria-label': 'Filter' }, [
      choose('all', rows.length),
      choices,
      h('input', {
        type: 'search',
        placeholder: 'Filter by text',
        'aria-label': 'Filter by text',
        autocomplete: 'off',
      }),
    ]),
    table(
      caption,
      columns,
      rows.map(({ kind, cells }) => ({ class: `is-${kind}`, cells })),
    ),
    h('p', { class: 'no-match', role: 'status' }),
  ]);
}

/** The runs of a night, oldest first. */
export function renderRuns({ runs = [], totals }: NightPage): Html {
  if (runs.length === 0) return h('p', null, 'This night did not record a list of its runs.');
  const checks = runs.filter(({ purpose }) => purpose === 'self-check').length;
  const own = runs.length - checks;
  const total = totals?.runs ?? own;
  const isWhole = own >= total;
  const isMixed = runs.some(({ cluster }) => cluster !== runs[0]?.cluster);
  const caption = [
    isWhole ? countNoun(own, 'run') : `${count(own)} of ${countNoun(total, 'run')}`,
    checks > 0 && `, and ${count(checks)} for the self-check`,
    !isWhole && '. Failed and recent runs take priority here; runs.jsonl lists all runs',
  ];
  const rows = runs.map((run) => makeRow(run, isMixed));
  return filteredTable(caption.filter(Boolean).join(''), COLUMNS, rows);
}

/** @param isMixed whether the night has used both the simulator and containers */
function makeRow(run: RunRow, isMixed: boolean): ListedRow {
  const { seed, claim, cluster, purpose, verdict, summary, command, href, bugs = [] } = run;
  // A self-check may also come across a real bug.
  const isCheck = verdict === 'caught' || (purpose === 'self-check' && verdict !== 'violation');
  const kind = isCheck ? 'self-check' : verdict;
  const remarks = [
    purpose === 'bug' && 'to repeat a bug',
    isMixed && cluster !== 'sim' && 'in containers',
  ];
  const outcome = verdict === 'caught' ? 'caught' : 'not caught';
  return {
    kind,
    cells: [
      h('span', { class: `state ${kind}` }, kind),
      href === null ? seed : h('a', { href }, seed),
      [claim, remarks.map((text) => text && [' ', h('span', { class: 'remark' }, `· ${text}`)])],
      count(run.operations),
      count(run.faults),
      isCheck || summary
        ? [
            [isCheck && outcome, summary].filter(Boolean).join(': '),
            bugs.map((name) => [' ', h('code', null, name)]),
            command && details('Command', h('code', null, command)),
          ]
        : '',
    ],
  };
}
