import { visible } from '../../../checker/core/history/visible.ts';
import { stringWidth } from './string-width.ts';
import { truncate } from './text.ts';

const GAP = '  ';

/**
 * Aligns the cells of a table. All rows have the same number of cells.
 *
 * @param columns the last cell of a row is truncated to fit into this width
 * @param rightAligned the indices of the columns that hold numbers
 */
export function alignColumns(
  rows: readonly (readonly string[])[],
  columns: number,
  rightAligned: readonly number[] = [],
): readonly string[] {
  const shown = rows.map((row) => row.map(visible));
  const widths = (shown[0] ?? [])
    .slice(0, -1)
    .map((_, column) => Math.max(...shown.map((row) => stringWidth(row[column] ?? ''))));
  const taken = widths.reduce((sum, width) => sum + width + GAP.length, 0);
  return shown.map((row) => {
    const cells = widths.map((width, column) => {
      const cell = row[column] ?? '';
      const padding = ' '.repeat(width - stringWidth(cell));
      return rightAligned.includes(column) ? padding + cell : cell + padding;
    });
    return [...cells, truncate(row.at(-1) ?? '', columns - taken)].join(GAP).trimEnd();
  });
}
