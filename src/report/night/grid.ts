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
import { bullets, details, section } from '../sections/parts.ts';
import type { ClaimRow } from './night-page-data.ts';
import { listPromises } from './tally.ts';

export const GRID_CAPTION =
  'Each fault was injected on its own while clients were writing. The time is the longest period in which the store accepted no writes.';
const MOMENTS_CAPTION =
  'Each row shows what the node was doing, and during which disk call the fault was injected.';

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
  return Object.values(tried?.cells ?? {}).filter((cell) => {
    const { misses = 0, isCovered } = tried?.moments[cell.row] ?? {};
    return cell.grid === grid && (cell.tries > 0 || (misses < MAX_MISSES && !isCovered));
  });
}

export function arrangeGrid(cells: readonly Cell[]): Grid {
  const last: readonly string[] = [ALL_NODES, ...TRAP_COLUMNS];
  const columns = [...new Set(cells.map(({ column }) => column))].sort(
    (a, b) => last.indexOf(a) - last.indexOf(b),
  );
  const rows = [...new Set(cells.map(({ row }) => row))].map((name) => ({
    name,
    cells: columns.map((column) =>
      cells.find((cell) => cell.row === name && cell.column === column),
    ),
  }));
  return { columns, rows };
}

/** The outcomes as users read them. */
const OUTCOME_WORDS = {
  passed: 'passed',
  failed: 'failed',
  'no effect': 'no effect',
  blind: 'played blind',
  'not tried': 'not yet',
} as const;

/** `passed, 1.5 s`. */
export function describeCell(cell: Cell): string {
  return [OUTCOME_WORDS[cell.outcome], formatPause(cell)].filter(Boolean).join(', ');
}

/** At a call to the disk, clients may pause on purpose, so it has no time. */
function formatPause(cell: Cell): string {
  const { grid, pauseMs = 0 } = cell;
  return grid === 'single' && hasTakenEffect(cell) ? `${(pauseMs / 1000).toFixed(1)}\u00a0s` : '';
}

/** The name of a claim, with the runs behind its grid if others were simulated. */
export function nameGrid({ name, runs, containerRuns }: ClaimRow): string {
  return containerRuns < runs ? `${name} (${countNoun(containerRuns, 'run')} in containers)` : name;
}

/** Each kind of fault at each target, for all claims. Nothing without chains. */
export function renderSingleFaults(claims: readonly ClaimRow[]): Html {
  return renderGrids(claims, 'single', 'What the store survives', GRID_CAPTION, (cells, name) => {
    const { columns, rows } = arrangeGrid(cells);
    const targets = columns.map((column, at) => ({
      name: column,
      cells: rows.map((row) => row.cells[at]),
    }));
    return gridTable({ columns: rows.map((row) => row.name), rows: targets }, 'Target', name);
  });
}

/** The faults that waited for a call to the disk, for all claims. */
export function renderMoments(claims: readonly ClaimRow[]): Html {
  const title = 'Faults during disk calls';
  return renderGrids(claims, 'moment', title, MOMENTS_CAPTION, (cells, name) => {
    const { columns, rows } = arrangeGrid(
      cells.toSorted((a, b) => a.row.localeCompare(b.row, 'en')),
    );
    // A store may have dozens of calls.
    const shown = rows.filter((row) => row.cells.some((cell) => cell?.tries));
    const waiting = rows.filter((row) => !shown.includes(row)).map((row) => row.name);
    return [
      shown.length > 0 && gridTable({ columns, rows: shown }, 'When', name),
      waiting.length > 0 &&
        details(`${countNoun(waiting.length, 'call')} not tried yet`, bullets(waiting)),
    ];
  });
}

function renderGrids(
  claims: readonly ClaimRow[],
  grid: Cell['grid'],
  title: string,
  caption: string,
  render: (cells: readonly Cell[], claim: string) => Html,
): Html {
  const grids = claims.flatMap((claim) => {
    const cells = listCells(claim, grid);
    if (cells.length === 0) return [];
    const misses = cells
      .filter(({ outcome }) => outcome === 'no effect')
      .map((cell) => `${nameCell(cell)}: ${cell.why}`);
    const name = nameGrid(claim);
    return h('div', { class: `grids ${grid}` }, [
      (listPromises(claims).length > 1 || name !== claim.name) && h('h3', null, name),
      render(cells, claim.name),
      misses.length > 0 &&
        details(`Why ${countNoun(misses.length, 'fault')} had no effect`, bullets(misses)),
    ]);
  });
  return (
    grids.length > 0 && section(`${grid}-grid`, title, h('p', { class: 'muted' }, caption), grids)
  );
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
  const word = OUTCOME_WORDS[outcome];
  const mark = outcome === 'passed' ? `✓\u00a0${formatPause(cell) || word}` : `✗\u00a0${word}`;
  const text = hasTakenEffect(cell) ? mark : word;
  const title = [describeCell(cell), why && capitalize(why)].filter(Boolean).join('. ');
  return h(
    'td',
    { class: outcome.replace(' ', '-'), title },
    run ? h('a', { href: run }, text) : text,
  );
}
