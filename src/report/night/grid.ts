/** What a store has survived, as the grids of a night's page and of `claims`. */
import {
  ALL_NODES,
  type Cell,
  hasTakenEffect,
  MAX_MISSES,
  nameCell,
  TRAP_COLUMNS,
} from '../../contract/tried.ts';
import { capitalize, countNoun } from '../format.ts';
import { type Html, h } from '../html.ts';
import { details, section } from '../sections/parts.ts';
import type { ClaimRow } from './night-page-data.ts';

export const GRID_CAPTION =
  'Each fault came alone, while clients wrote. The time is the longest in which the store took no write.';
const MOMENTS_CAPTION =
  'Each row is an occasion, and a call to the disk that it causes. A trap waited for that call.';

/** Cells in rows and columns. One that makes no sense for the store is undefined. */
export interface Grid {
  readonly columns: readonly string[];
  readonly rows: readonly {
    readonly name: string;
    readonly cells: readonly (Cell | undefined)[];
  }[];
}

/** Those that were tried, and those whose turn will come. */
export function listCells({ tried }: ClaimRow, grid: Cell['grid']): readonly Cell[] {
  return Object.values(tried?.cells ?? {}).filter((one) => {
    const { misses = 0, isCovered } = tried?.moments[one.row] ?? {};
    return one.grid === grid && (one.tries > 0 || (misses < MAX_MISSES && !isCovered));
  });
}

export function arrangeGrid(cells: readonly Cell[]): Grid {
  const last: readonly string[] = [ALL_NODES, ...TRAP_COLUMNS];
  const columns = [...new Set(cells.map(({ column }) => column))].sort(
    (a, b) => last.indexOf(a) - last.indexOf(b),
  );
  const rows = [...new Set(cells.map(({ row }) => row))].map((name) => ({
    name,
    cells: columns.map((column) => cells.find((one) => one.row === name && one.column === column)),
  }));
  return { columns, rows };
}

/** `passed, 1.5 s`. At a rare moment, clients may pause on purpose, so it has no time. */
export function describeCell(cell: Cell): string {
  const { grid, outcome, pauseMs = 0 } = cell;
  return grid === 'single' && hasTakenEffect(cell)
    ? `${outcome}, ${(pauseMs / 1000).toFixed(1)}\u00a0s`
    : outcome;
}

/** The name of a claim, with the runs behind its grid if others were simulated. */
export function nameGrid({ name, runs, containerRuns }: ClaimRow): string {
  return containerRuns < runs ? `${name} (${countNoun(containerRuns, 'run')} in containers)` : name;
}

/** The single faults of all claims, and then their rare moments. Nothing without chains. */
export function gridSections(claims: readonly ClaimRow[]): Html {
  const render = (grid: Cell['grid'], title: string, caption: string) => {
    const some = claims.filter((claim) => listCells(claim, grid).length > 0);
    return (
      some.length > 0 &&
      section(
        `${grid}-grid`,
        title,
        h('p', { class: 'sentence' }, caption),
        h(
          'div',
          { class: `grids ${grid}` },
          some.map((claim) => claimGrid(claim, grid)),
        ),
      )
    );
  };
  return [
    render('single', 'Single faults', GRID_CAPTION),
    render('moment', 'Rare moments', MOMENTS_CAPTION),
  ];
}

function claimGrid(claim: ClaimRow, grid: Cell['grid']): Html {
  const cells = listCells(claim, grid);
  const { columns, rows } = arrangeGrid(
    grid === 'single' ? cells : cells.toSorted((a, b) => a.row.localeCompare(b.row, 'en')),
  );
  // A store may have dozens of calls.
  const waiting = rows.filter((row) => grid === 'moment' && !row.cells.some((one) => one?.tries));
  const shown = rows.filter((row) => !waiting.includes(row));
  const misses = cells
    .filter(({ outcome }) => outcome === 'no effect')
    .map((one) => `${nameCell(one)}: ${one.why}`);
  const list = (items: readonly string[]) =>
    h(
      'ul',
      null,
      items.map((one) => h('li', null, one)),
    );
  return h('div', null, [
    h('h3', null, nameGrid(claim)),
    shown.length > 0 &&
      gridTable(
        { columns, rows: shown },
        grid === 'single' ? 'Fault' : 'Occasion and call',
        claim.name,
      ),
    misses.length > 0 &&
      details(`Why ${countNoun(misses.length, 'cell')} had no effect`, list(misses)),
    waiting.length > 0 &&
      details(
        `${countNoun(waiting.length, 'call')} not tried yet`,
        list(waiting.map(({ name }) => name)),
      ),
  ]);
}

function gridTable({ columns, rows }: Grid, corner: string, claim: string): Html {
  const head = [corner, ...columns].map((title) => h('th', { scope: 'col' }, title));
  const body = rows.map(({ name, cells }) =>
    h('tr', null, [h('th', { scope: 'row' }, name), ...cells.map(gridCell)]),
  );
  return h(
    'div',
    { class: 'grid', tabIndex: 0, role: 'region', 'aria-label': `${corner}: ${claim}` },
    h('table', null, [h('thead', null, h('tr', null, head)), h('tbody', null, body)]),
  );
}

function gridCell(cell: Cell | undefined): Html {
  if (cell === undefined) return h('td', null, '');
  const { outcome, why, run } = cell;
  const text = describeCell(cell);
  return h(
    'td',
    { class: outcome.replace(' ', '-'), title: why && capitalize(why) },
    run ? h('a', { href: run }, text) : text,
  );
}
