import { plural } from '../../../checker/plural.ts';
import { alignColumns } from '../terminal/table.ts';
import type { PathResult } from './path-result.ts';
import { describeDetails, formatName, indent, TRUNCATED } from './show.ts';

const COLUMNS = ['verdict', 'operations', 'objects', 'read ms', 'check ms', 'engine', 'file'];
/** These columns are right-aligned. */
const NUMERIC_COLUMNS: ReadonlySet<string> = new Set(COLUMNS.slice(1, 5));
/** The columns to keep if the terminal is too narrow for all. */
const NARROW_COLUMNS: ReadonlySet<string> = new Set(['verdict', 'operations', 'file']);

/**
 * Formats the results of several histories as a table, followed by the details of each.
 *
 * @param columns the width of the terminal
 */
export function formatTable(
  all: readonly PathResult[],
  columns: number = Number.POSITIVE_INFINITY,
): string[] {
  const rows = [COLUMNS, ...all.map(toRow)];
  const whole = align(rows, new Set(COLUMNS));
  const table = whole.every((line) => line.length <= columns) ? whole : align(rows, NARROW_COLUMNS);
  const details = all.flatMap((result) => {
    const cut = 'truncated' in result && result.truncated ? [TRUNCATED] : [];
    const lines = indent([...cut, ...describeDetails(result)]);
    return lines.length === 0 ? [] : [`${formatName(result)}:`, ...lines];
  });
  return [...table, ...details, ...describeReadings(all), formatTotals(all)];
}

function align(
  rows: readonly (readonly string[])[],
  shown: ReadonlySet<string>,
): readonly string[] {
  const titles = COLUMNS.filter((title) => shown.has(title));
  const cells = rows.map((row) => titles.map((title) => row[COLUMNS.indexOf(title)] ?? ''));
  const numeric = titles.flatMap((title, column) => (NUMERIC_COLUMNS.has(title) ? column : []));
  return alignColumns(cells, Number.POSITIVE_INFINITY, numeric);
}

function toRow(result: PathResult): string[] {
  const name = formatName(result);
  if ('run' in result) {
    const { operations = 0, partitions = 0, engine = '', durationMs = 0 } = result.run.check ?? {};
    return [result.verdict, `${operations}`, `${partitions}`, '', `${durationMs}`, engine, name];
  }
  if (!('result' in result)) return [result.verdict, '', '', '', '', '', name];
  const { operations, partitions, engine, durationMs } = result.result;
  const numbers = [operations, partitions, result.readMs.toFixed(0), durationMs.toFixed(0)];
  return [result.verdict, ...numbers.map(String), engine, name];
}

/** Says why files were merged or checked alone, with one line for each distinct reason. */
function describeReadings(all: readonly PathResult[]): string[] {
  const alike = new Map<string, PathResult[]>();
  for (const result of all) {
    if (result.reading !== undefined)
      alike.set(result.reading, [...(alike.get(result.reading) ?? []), result]);
  }
  return [...alike].map(([reading, some]) => {
    const files = some.flatMap(({ file, files = [file] }) => files);
    return `${some.length === all.length ? 'each file' : formatName({ file: '', files })}: ${reading}`;
  });
}

/** Formats a line such as `102 files: 79 violation, 22 valid, 1 refused`. */
function formatTotals(all: readonly PathResult[]): string {
  const counts = new Map<string, number>();
  for (const { verdict } of all) counts.set(verdict, (counts.get(verdict) ?? 0) + 1);
  const parts = [...counts].map(([verdict, count]) => `${count} ${verdict}`);
  const isMerged = all.some(({ files }) => files !== undefined);
  const count = isMerged ? plural(all.length, 'history', 'histories') : plural(all.length, 'file');
  return `${count}: ${parts.join(', ')}`;
}
