import type { Verdict } from '../../run/records/results.ts';
import { type Html, h } from '../html.ts';

/** A column of a table. Numbers are aligned to the right. */
export interface HtmlColumn {
  readonly title: string;
  readonly isNumber?: boolean;
}

/** A row of a table, with a CSS class if it is special. */
export interface HtmlRow {
  readonly cells: readonly Html[];
  readonly class?: string | undefined;
}

/**
 * A table that scrolls inside its own box, so that a narrow page never scrolls sideways. Columns
 * without any text are left out.
 */
export function table(
  caption: string,
  all: readonly HtmlColumn[],
  allRows: readonly HtmlRow[],
): Html {
  const isUsed = (column: number) => allRows.some(({ cells }) => cells[column] !== '');
  const columns = all.filter((_, column) => isUsed(column));
  const rows = allRows.map((row) => ({
    ...row,
    cells: row.cells.filter((_, column) => isUsed(column)),
  }));
  const head = columns.map(({ title, isNumber }) =>
    h('th', { scope: 'col', class: isNumber ? 'number' : undefined }, title),
  );
  const body = rows.map((row) =>
    h(
      'tr',
      { class: row.class },
      row.cells.map((cell, i) =>
        h(
          'td',
          // Narrow pages show the title beside each value.
          { class: columns[i]?.isNumber ? 'number' : undefined, 'data-title': columns[i]?.title },
          cell,
        ),
      ),
    ),
  );
  return h('div', { class: 'table' }, [
    h('p', { class: 'table-title' }, caption),
    // Focusable, so that the keyboard can scroll it.
    h(
      'div',
      { class: 'table-scroll', tabIndex: 0, role: 'region', 'aria-label': caption },
      h('table', null, [h('thead', null, h('tr', null, head)), h('tbody', null, body)]),
    ),
  ]);
}

/** A part of the page with a heading, which links can point to. */
export function section(id: string, title: string, ...children: Html[]): Html {
  return h('section', { id, 'aria-labelledby': `${id}-title` }, [
    h('h2', { id: `${id}-title` }, title),
    ...children,
  ]);
}

/** A command with a button that copies it. */
export function command(label: string, text: string): Html {
  return h('div', { class: 'command' }, [
    h('span', { class: 'command-label' }, label),
    h('code', null, text),
    h('button', { type: 'button', class: 'copy', 'aria-label': `Copy: ${label}` }, 'Copy'),
  ]);
}

/** Something that the reader opens if needed. */
export function details(summary: string, ...children: Html[]): Html {
  return h('details', null, [h('summary', null, summary), ...children]);
}

/** A plain list. */
export function bullets(items: readonly Html[]): Html {
  return h(
    'ul',
    null,
    items.map((item) => h('li', null, item)),
  );
}

/** A name and its value. */
export type Fact = readonly [name: string, value: Html];

export function facts(pairs: readonly Fact[]): Html {
  return h(
    'dl',
    { class: 'facts' },
    pairs.map(([name, value]) => h('div', null, [h('dt', null, name), h('dd', null, value)])),
  );
}

/** For values that the run did not get to measure. */
export const NOT_MEASURED = 'not measured';

/** Shows yes or no by a mark, a word and a colour; null means that it was not measured. */
export function yesNo(value: boolean | null, yes = 'yes', no = 'no'): Html {
  if (value === null) return NOT_MEASURED;
  return h('span', { class: value ? 'yes' : 'no' }, value ? `✓ ${yes}` : `✗ ${no}`);
}

const MARKS: Readonly<Record<Verdict, string>> = {
  valid: '✓',
  violation: '✗',
  inconclusive: '?',
  error: '!',
};

/** The verdict as a coloured word with a mark, because not everybody sees the colours. */
export function badge(verdict: Verdict, word: string = verdict): Html {
  return h('span', { class: `badge ${verdict}` }, [
    h('span', { 'aria-hidden': 'true' }, MARKS[verdict]),
    ` ${word}`,
  ]);
}
