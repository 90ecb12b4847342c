import { SITUATION_NAMES } from '../../../src/contract/situations.ts';
import { MESSAGE_RULES } from '../../../src/invariants/rules.ts';
import { table } from '../../page.ts';
import type { Program, ProgramMutant } from './program.ts';
import type { PublicMutant } from './public-mutants.ts';
import type { ProgramSearch } from './search-program.ts';

type Row<T> = Omit<T, 'changes'> & ProgramSearch;

/** The rows of the page's three tables. */
interface Lists {
  readonly rows: readonly Row<ProgramMutant>[];
  readonly publicRows: readonly Row<PublicMutant>[];
  readonly controls: readonly Row<Program>[];
}

/** Returns a row for each program that has a result. */
export function joinResults<T extends Program>(
  programs: readonly T[],
  results: ReadonlyMap<string, ProgramSearch>,
): Row<T>[] {
  return programs.flatMap(({ changes: _, ...program }) => {
    const result = results.get(program.id);
    return result === undefined ? [] : [{ ...program, ...result }];
  });
}

/** Returns the total of each list that has rows. */
export function summarize({ rows, publicRows, controls }: Lists): string {
  const isFound = ({ evidence }: ProgramSearch) => evidence.length > 0;
  const isValid = ({ seeds, validSeeds }: ProgramSearch) => validSeeds === seeds;
  const count = (list: readonly ProgramSearch[], holds: typeof isFound, text: string) =>
    list.length === 0 ? [] : [`${list.filter(holds).length} of ${list.length} ${text}.`];
  return [
    ...count(publicRows, isFound, 'mistakes from public stores were found'),
    ...count(rows, isFound, 'mistakes of our own were found'),
    ...count(controls, isValid, 'controls were valid in every seed'),
  ].join('\n');
}

/** Writes the text of the page about mistakes in programs. */
export function formatBody(lists: Lists): string {
  const columns = ['id', 'program', 'mistake', 'shown by', 'seeds', 'CPU s'];
  const publicCells = lists.publicRows.map((row) => [...toCells(row), row.area, link(row.source)]);
  const controlCells = lists.controls.map(({ id, seeds, validSeeds }) => [id, seeds, validSeeds]);
  return [
    summarize(lists),
    '## Mistakes from public stores',
    'Each is adapted from a fix or an issue. The stores themselves did not run. We tuned the faults on this list and the next, so runs may find a smaller share of other bugs.',
    table([...columns, 'area', 'source'], publicCells),
    '## Mistakes of our own',
    'The authors of the checks chose these mistakes, so others may be found less often.',
    table(columns, lists.rows.map(toCells)),
    '## Controls',
    'These are the same programs without a mistake.',
    table(['id', 'seeds', 'valid'], controlCells),
    '## Rules',
    'The [cases](../../docs/check-raft-rules.md#what-was-checked) in which the seeds of each control decided a rule, and the share of all its cases in which it was blind.',
    formatRules(lists.controls),
    '## Situations',
    'The share of the seeds of each control that reached a [situation](../../docs/reference/situations.md). Only `full-raft` has snapshots.',
    formatSituations(lists.controls),
  ].join('\n\n');
}

function formatRules(controls: Lists['controls']): string {
  const rows = MESSAGE_RULES.map((rule) => [
    rule,
    ...controls.map(({ rules }) => {
      const { decided = 0, blind = 0 } = rules[rule] ?? {};
      return `${decided.toLocaleString('en')}; ${((100 * blind) / Math.max(1, decided + blind)).toFixed(1)} %`;
    }),
  ]);
  return table(['rule', ...controls.map(({ id }) => id)], rows);
}

function formatSituations(controls: Lists['controls']): string {
  const shares = SITUATION_NAMES.map((name) => [
    name,
    ...controls.map(({ situations: { [name]: runs }, seeds }) =>
      runs === undefined ? 'cannot see' : `${Math.round((100 * runs) / seeds)} %`,
    ),
  ]);
  const rates = controls.map(({ situations, cpuSeconds }) =>
    Math.round((60 * Object.values(situations).reduce((sum, runs) => sum + runs, 0)) / cpuSeconds),
  );
  return table(
    ['situation', ...controls.map(({ id }) => id)],
    [...shares, ['all, in a CPU minute', ...rates]],
  );
}

function toCells({ id, example, mistake, evidence, seeds, cpuSeconds }: Row<ProgramMutant>) {
  return [id, example, mistake, evidence[0] ?? '**not found**', seeds, cpuSeconds.toFixed(0)];
}

function link(source: string): string {
  const path = source.replace('#', '/issues/').replace('@', '/commit/');
  return `[${source}](https://github.com/${path})`;
}
